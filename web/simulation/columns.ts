import type { TraceRow } from '../../src/core/runner/scenario-result.ts';

/** Converts trace rows to columns, and pairs each sent message with its delivery or drop. */
export function columnsOf(rows: readonly TraceRow[], numberOf: ReadonlyMap<string, number>) {
  const kinds = new Map<string, number>();
  const types = new Map<string, number>();
  const fates = new Map<string, number>([
    ['in flight', 0],
    ['delivered', 1],
  ]);
  const number = (names: Map<string, number>, name: string) => {
    const known = names.get(name);
    if (known !== undefined) return known;
    names.set(name, names.size);
    return names.size - 1;
  };
  const time = new Float64Array(rows.length);
  const node = new Int16Array(rows.length);
  const kind = new Uint8Array(rows.length);
  const passage = new Int32Array(rows.length).fill(-1);
  const all: number[][] = [];
  const byId = new Map<unknown, number>();
  rows.forEach((row, index) => {
    time[index] = row.timeUs;
    node[index] = row.node === null ? -1 : (numberOf.get(row.node) ?? -1);
    kind[index] = number(kinds, row.kind);
    if (row.kind !== 'send' && row.kind !== 'deliver' && row.kind !== 'drop') return;
    const message = row.message as Record<string, unknown>;
    if (row.kind === 'send') {
      const ends = [numberOf.get(String(row.from)) ?? -1, numberOf.get(String(row.to)) ?? -1];
      const type = number(types, String(message.type));
      passage[index] = all.push([...ends, type, row.timeUs, row.timeUs, index, -1, 0]) - 1;
      byId.set(row.id, passage[index]!);
      return;
    }
    let found = byId.get(row.id);
    if (found === undefined) return;
    // A second delivery of a message is a duplicate.
    if (all[found]![6] !== -1) found = all.push([...all[found]!]) - 1;
    const sent = all[found]!;
    sent[4] = row.timeUs;
    sent[6] = index;
    sent[7] = row.kind === 'deliver' ? 1 : number(fates, String(row.reason));
    passage[index] = found;
  });
  all.forEach((sent) => {
    if (sent[6] === -1) sent[4] = Number.POSITIVE_INFINITY;
  });
  // Segments between the programs of one node arrive at once, and would leave the diagram with no time to show.
  const travelled = all
    .filter((sent) => sent[7] === 1 && (sent[0] !== sent[1] || sent[4] !== sent[3]))
    .map((sent) => sent[4]! - sent[3]!);
  const latencyUs = travelled.sort((a, b) => a - b)[travelled.length >> 1] ?? 1_000;
  const column = (place: number) => all.map((sent) => sent[place]!);
  const messages = {
    from: Int16Array.from(column(0)),
    to: Int16Array.from(column(1)),
    type: Uint16Array.from(column(2)),
    types: [...types.keys()],
    sentUs: Float64Array.from(column(3)),
    endUs: Float64Array.from(column(4)),
    sentRow: Int32Array.from(column(5)),
    endRow: Int32Array.from(column(6)),
    fate: Uint8Array.from(column(7)),
    fates: [...fates.keys()],
  };
  return { time, node, kind, kinds: [...kinds.keys()], passage, messages, latencyUs };
}
