// The faults that are tried at a crash point.

import { asDuration } from '../../../core/base/text/written-durations.ts';
import { crash } from '../../../core/faults/verbs/crash.ts';
import { disk } from '../../../core/faults/verbs/disk.ts';
import { kill } from '../../../core/faults/verbs/terminate.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { CrashState } from '../../../core/sim/disk/disk-health.ts';
import type { CrashPoint } from './points.ts';
import type { Remains } from './state-keys.ts';

export const DOWNTIME_US = 20_000;

/**
 * When the node restarts once more. Later writes can repair damage, as when they rewrite a page whose sync has failed.
 * They can also be needed to cause it, as when a compaction appends to a leftover file.
 */
export type LastRestart = 'at-once' | 'soon' | 'late' | 'none';

/** What remains of the files after the node has stopped. After a disk error, the node keeps running. */
export type PointEffect = Remains | 'disk-error';

export interface PointFault {
  readonly verb: string;
  readonly name: string;
  /** `number` differs between all runs of a hunt. */
  modifiers(number: number): Document;
  effect(number: number): PointEffect;
  /** At the first point of each call and file. See `lastRestartOf` for the others. */
  readonly lastRestart: LastRestart;
  /** Faults with a lower rank are tried earlier. */
  readonly rank: number;
  appliesTo(point: CrashPoint): boolean;
}

type UnrankedFault = Omit<PointFault, 'rank' | 'lastRestart'>;

const killed: UnrankedFault = {
  verb: kill.verb,
  name: kill.verb,
  modifiers: () => ({}),
  effect: () => 'killed',
  appliesTo: () => true,
};

function powerFailure(unsynced: CrashState, appliesTo: UnrankedFault['appliesTo']): UnrankedFault {
  return { verb: crash.verb, name: crash.verb, modifiers: () => ({ unsynced }), effect: () => unsynced, appliesTo };
}

function failedCall(error: 'EIO' | 'ENOSPC'): UnrankedFault {
  return {
    verb: disk.verb,
    name: error,
    modifiers: () => ({ error, once: true, 'may-exit': true }),
    effect: () => 'disk-error',
    appliesTo: (point) => point.error === error,
  };
}

const allLost = powerFailure('lost', () => true);
const allKept = powerFailure('kept', ({ unsynced }) => unsynced > 0);
const latestKept = powerFailure('latest', ({ unsynced, call }) => unsynced > 1 && call !== 'sync');
const partlyWritten = powerFailure('partial', ({ canTear }) => canTear);
const subsetKept: UnrankedFault = { ...allKept, modifiers: (subset) => ({ subset }), effect: (subset) => subset };

export const POINT_FAULTS: readonly PointFault[] = [
  { ...killed, lastRestart: 'soon', rank: 0 },
  { ...failedCall('EIO'), lastRestart: 'soon', rank: 0 },
  { ...allLost, lastRestart: 'soon', rank: 1 },
  { ...failedCall('ENOSPC'), lastRestart: 'soon', rank: 1 },
  { ...latestKept, lastRestart: 'soon', rank: 1 },
  { ...partlyWritten, lastRestart: 'soon', rank: 1 },
  { ...failedCall('EIO'), lastRestart: 'at-once', rank: 2 },
  { ...failedCall('ENOSPC'), lastRestart: 'at-once', rank: 2 },
  { ...subsetKept, lastRestart: 'soon', rank: 2 },
  { ...killed, lastRestart: 'late', rank: 3 },
  { ...failedCall('ENOSPC'), lastRestart: 'late', rank: 3 },
  { ...failedCall('EIO'), lastRestart: 'late', rank: 3 },
  { ...allKept, lastRestart: 'soon', rank: 4 },
];

/** What is new about a point for a fault: its call and file, only its neighbours, or nothing. */
export type Novelty = 'operation' | 'kind' | 'none';

/** Returns the last restart of an attempt, or null if the fault is left out at such a point. */
export function lastRestartOf(
  { verb, lastRestart }: PointFault,
  novelty: Novelty,
  isExhaustive: boolean,
): LastRestart | null {
  if (novelty === 'operation' || (novelty === 'kind' && isExhaustive)) return lastRestart;
  if (lastRestart === 'late') return null;
  // A disk error does not restart the node by itself.
  if (isExhaustive || verb === disk.verb) return lastRestart;
  return novelty === 'kind' && verb === kill.verb ? lastRestart : 'none';
}

/** Returns the entry of `faults` that injects a fault at a point. */
export function entryFor({ verb, modifiers }: PointFault, point: CrashPoint, number: number): Document {
  const fault = { [verb]: point.node, ...modifiers(number) };
  return verb === disk.verb
    ? { ...point.before, ...fault }
    : { ...point.after, ...fault, for: asDuration(DOWNTIME_US) };
}
