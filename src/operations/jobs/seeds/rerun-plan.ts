// Some checks repeat a seed. They are too slow for every seed, so they cover the first positions of a sweep.
import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import { needsShifts, SHIFTS, shiftsOfOneSeed } from '../../../core/runner/reruns/shift.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { countSeeds } from '../../../core/scenario/sections/seeds.ts';
import { eachSeed, type SeedSelection } from './seeds.ts';

export type Rerun =
  /** Compares two further runs. A difference fails the seed if determinism is required, and is otherwise a warning. */
  | { readonly kind: 'determinism'; readonly isRequired: boolean }
  /** Gives every node its own copy of the protocol's variables. */
  | { readonly kind: 'isolation' }
  /** Starts the scripted faults later. */
  | { readonly kind: 'shift'; readonly fraction: number };

/** The reruns of some seeds, by seed. */
export type RerunPlan = Readonly<Record<number, readonly Rerun[]>>;

export interface PlannedSweep {
  readonly scenario: Scenario;
  readonly seeds: SeedSelection;
  readonly isUserCode: boolean;
  readonly strict: boolean;
  readonly checkDeterminism: boolean;
}

/** Evaluating a protocol file for every node is slow, so only this many seeds are isolated. */
const ISOLATED_SEEDS = 5;
/** In a sweep of this many seeds, running one of them three times adds little cost. */
const SEEDS_FOR_A_SPOT_CHECK = 10;
/** All later positions have the same reruns as this one. */
const LAST_DISTINCT_POSITION = Math.max(ISOLATED_SEEDS, SHIFTS.length);

/** Plans the reruns of a batch. Positions refer to the whole sweep, so batches and shards do not affect the plan. */
export function planReruns(batch: readonly number[], sweep: PlannedSweep): RerunPlan {
  return Object.fromEntries(batch.map((seed) => [seed, rerunsAt(positionOf(seed, sweep.seeds), sweep)]));
}

function positionOf(seed: number, { ranges, whole = ranges }: SeedSelection): number {
  let position = 0;
  for (const each of eachSeed(whole)) {
    if (each === seed || position === LAST_DISTINCT_POSITION) break;
    position += 1;
  }
  return position;
}

function rerunsAt(position: number, sweep: PlannedSweep): readonly Rerun[] {
  const reruns: Rerun[] = [];
  if (sweep.checkDeterminism) reruns.push({ kind: 'determinism', isRequired: true });
  else if (position === 0) reruns.push(...defaultDeterminismCheck(sweep));
  for (const fraction of shiftsAt(position, sweep)) reruns.push({ kind: 'shift', fraction });
  if (sweep.strict && position < ISOLATED_SEEDS) reruns.push({ kind: 'isolation' });
  return reruns;
}

function shiftsAt(position: number, { scenario, seeds }: PlannedSweep): readonly number[] {
  if (!needsShifts(scenario)) return [];
  return seeds.isOneSeed ? shiftsOfOneSeed(scenario) : SHIFTS.slice(position, position + 1);
}

function defaultDeterminismCheck({ scenario, seeds, isUserCode }: PlannedSweep): readonly Rerun[] {
  const { protocol, options } = scenario;
  // Runs in real time are not expected to be deterministic, and confined programs always are.
  if (protocol.keepsRealTime?.(options) || protocol.confinesPrograms?.()) return [];
  // External programs often depend on the wall clock, threads or hash order. Other code rarely diverges.
  if (capabilitiesOf(protocol).reachesRealWorld) return [{ kind: 'determinism', isRequired: true }];
  const isLong = countSeeds(seeds.whole ?? seeds.ranges) >= SEEDS_FOR_A_SPOT_CHECK;
  return isUserCode && isLong ? [{ kind: 'determinism', isRequired: false }] : [];
}
