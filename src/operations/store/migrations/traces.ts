import { isStored, type Stored } from './stored.ts';

/** Up to 0.5.0, a trace had no decoded messages, but a segment that started an HTTP message had a summary of it. */
export function migrateTrace<Row extends Stored>(rows: readonly Row[]): readonly Row[] {
  const delivered = new Set<string>();
  return rows.map((row) => {
    const { kind, from, message, decoded } = row;
    if (kind !== 'deliver' || decoded !== undefined || !isStored(message)) return row;
    const { $from, $seq, summary } = message;
    if ($from === undefined || typeof summary !== 'string') return row;
    // A retransmitted segment completes no further message.
    const id = `${from}/${$from}/${$seq}`;
    const isFirst = !delivered.has(id);
    delivered.add(id);
    return { ...row, decoded: isFirst ? [{ kind: 'message', text: summary }] : [] };
  });
}
