import { faultNamed, keepsDown } from '../../../faults/traits.ts';
import { deploy } from '../../../faults/verbs/deploy.ts';
import type { Microseconds } from '../../../sim/message.ts';
import type { Distribution } from '../../../sim/random/distribution.ts';
import { readLeaf } from '../../fields/leaf.ts';
import { Problems } from '../../text/problem.ts';
import { isNone, type Tree, textOf, valueAt } from '../../text/tree.ts';
import { TIMING_FIELDS } from './fault-table.ts';

/**
 * Returns the maximum of a distribution. For an unbounded distribution, the minimum is returned instead, because some
 * samples may still fall within the run.
 */
export function latest({ min, max }: Distribution): number {
  return Number.isFinite(max) ? max : min;
}

/** The times of a fault entry, which are needed before the entry can be read. */
export interface PlannedFault {
  /** The latest start that the entry names, or 0 if it names none. */
  readonly startUs: Microseconds;
  /** That start plus the longest duration that the entry names. */
  readonly endUs: Microseconds;
  /** The shortest fault phase in which the fault can run as written. */
  readonly neededUs: Microseconds;
  /** The latest time at which the fault starts or ends. It is infinite if only the settle phase limits that time. */
  readonly lastChangeUs: Microseconds;
  readonly isPermanent: boolean;
  /** The target as written, if the fault crashes or pauses it. It is empty unless it is a single name. */
  readonly stopped: string | null;
  readonly isCrash: boolean;
  /** Whether the entry has both a start and a duration. */
  readonly isScheduled: boolean;
}

/** Reads the times in `faults` and `nemesis`. Invalid values are skipped here, and reported when the faults are read. */
export function plannedFaults(lists: readonly (Tree | null)[], nodeCount: number): readonly PlannedFault[] {
  return lists
    .flatMap((list) => (list?.kind === 'list' ? list.items : (list ?? [])))
    .map((entry) => plannedFault(entry, nodeCount));
}

function plannedFault(entry: Tree, nodeCount: number): PlannedFault {
  const field = (key: string) => (entry.kind === 'map' ? valueAt(entry, key) : null);
  const at = durationsOf(field('at'));
  const between = field('between');
  const starts = between?.kind === 'list' ? between.items : [field('at')];
  const times = field('times');
  const repetitions = Number((times && readLeaf(times, TIMING_FIELDS.times, new Problems())) ?? 1);
  const repeatingUs = (repetitions - 1) * timeOf(field('repeatEvery'));
  const startUs = Math.max(0, ...starts.map(timeOf)) + repeatingUs;
  const lengthUs = timeOf(field('for'));
  const endUs = startUs + lengthUs;
  const isScheduled = at !== null && field('for') !== null && textOf(field('for')) !== 'settle';
  const repeatsUntilSettle = field('repeatEvery') !== null && times === null;
  const lastChangeUs = isScheduled && !repeatsUntilSettle ? endUs : Number.POSITIVE_INFINITY;
  // A repeated fault must fire at least twice, and a deployment must reach its last node unless `for` ends it.
  const secondUs = repeatsUntilSettle ? timeOf(field('repeatEvery')) : 0;
  const stepUs = deploy.rolloutStep!(field('every') === null ? {} : { every: timeOf(field('every')) });
  const rolloutUs = lengthUs > 0 ? 0 : (countOf(field(deploy.verb), nodeCount) - 1) * stepUs;
  const stop = entry.kind === 'map' ? entry.entries.find(({ key }) => faultNamed(key)?.disables) : undefined;
  return {
    startUs,
    endUs,
    // A fault that starts in the last instant of the phase would end at once.
    neededUs: at === null ? lengthUs : Math.max(endUs, at.min + repeatingUs + secondUs + rolloutUs + 1),
    lastChangeUs: isNone(entry) ? 0 : lastChangeUs,
    isPermanent: textOf(field('for')) === 'forever',
    stopped: stop === undefined ? null : (textOf(stop.value) ?? ''),
    isCrash: stop !== undefined && keepsDown({ verb: stop.key, modifiers: {} }),
    isScheduled,
  };
}

/** The number of nodes that a target names, or 1 if only a run can tell. */
function countOf(target: Tree | null, nodeCount: number): number {
  if (target?.kind === 'list') return target.items.length;
  return textOf(target) === 'all' ? nodeCount : 1;
}

/** Returns the longest time that a value names, or 0 if it is no time. */
export function timeOf(tree: Tree | null): Microseconds {
  const time = durationsOf(tree);
  return time === null ? 0 : latest(time);
}

function durationsOf(tree: Tree | null): Distribution | null {
  const time = tree && readLeaf(tree, { kind: 'durations', about: '', default: null }, new Problems());
  return (time as Distribution | undefined) ?? null;
}
