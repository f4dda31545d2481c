import { NOT_SYNCED_LEGEND } from '../../../src/core/protocol/picture-labels.ts';
import { progressAt } from '../../../src/report/player/tracks.ts';
import { type Actor, type Animation, valueAt } from '../../animation.ts';

/** The three fills of a replicated entry, and what each of them means. */
export const COMMITMENTS = {
  known: 'known to be committed',
  committed: 'committed, not known here',
  open: 'no commit seen',
} as const;

export type Commitment = keyof typeof COMMITMENTS;

/** Returns the leader whose `nextIndex` and `matchIndex` are drawn, which is the one with the highest epoch. */
export function markedLeader({ actors }: Animation, row: number): Actor | undefined {
  const epochOf = ({ epoch }: Actor) => valueAt(epoch, row) ?? 0;
  return actors.filter((actor) => progressAt(actor, row).length > 0).sort((a, b) => epochOf(b) - epochOf(a))[0];
}

/** Explains the marks in the logs, other than the fills, after the first `row` trace rows. */
export function logLegendOf(shown: Animation, row: number): readonly string[] {
  const { actors, picture } = shown;
  const isAnyDown = actors.some(({ log, up }) => log !== null && valueAt(up, row) === 'down');
  const isEverUnsynced = actors.some(({ atRisk }) => atRisk.values.length > 1);
  const leader = markedLeader(shown, row);
  const parts = [
    picture?.logLegend,
    isEverUnsynced && NOT_SYNCED_LEGEND,
    leader && `● matchIndex and ▲ nextIndex at ${leader.name}`,
    isAnyDown && 'red dashes: node is down',
  ];
  return parts.flatMap((part) => part || []);
}
