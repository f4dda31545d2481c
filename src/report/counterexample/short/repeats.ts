import { instant } from '../../../core/base/text/quantities.ts';
import type { SliceRow } from '../../diagnosis/slice-row.ts';
import { LATE_US } from '../../diagnosis/space-time.ts';

export interface ToldRow {
  readonly row: SliceRow;
  /** An event that the violation names keeps its own row and time. */
  readonly isNamed: boolean;
}

/** Tells once what several nodes do at about the same time, as in `n1 appends log entry 7; so do n2 n3`. */
export function withoutRepeats(told: readonly ToldRow[]): readonly SliceRow[] {
  const groups: ToldRow[][] = [];
  for (const each of told) {
    const group = groups.at(-1);
    if (group !== undefined && repeats(each, group)) group.push(each);
    else groups.push([each]);
  }
  return groups.map(([first, ...others]) => {
    if (others.length === 0) return first!.row;
    const hits = others.map(({ row }) => row.node!).toSorted();
    const text = `${first!.row.text}; so ${hits.length === 1 ? 'does' : 'do'} ${hits.join(' ')}`;
    const { down, paused } = others.at(-1)!.row;
    return { ...first!.row, text, hits, arrow: null, down, paused };
  });
}

function repeats({ row, isNamed }: ToldRow, group: readonly ToldRow[]): boolean {
  // The joined row shows only the first time, so a delay that may matter needs a row of its own.
  if (isNamed || row.node === null || row.timeUs - group[0]!.row.timeUs >= LATE_US) return false;
  // A lane must not end or begin before its node does.
  if (row.life !== null && instant(row.timeUs) !== instant(group[0]!.row.timeUs)) return false;
  return group.every((other) => other.row.text === row.text && other.row.node !== row.node);
}
