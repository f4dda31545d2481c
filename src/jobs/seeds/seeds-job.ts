import { runShifted, SHIFTS } from '../../runner/experiments/shift.js';
import { runSeedInterruptibly } from '../../runner/run.js';
import type { Interruptible } from '../../runner/turns.js';
import { seedVerdict } from '../../runner/verdict/verdicts.js';
import type { Isolation, Job } from '../job.js';
import { runOne, type SeedOptions, type SeedOutcome } from './run-one.js';

export interface SeedsInput extends SeedOptions {
  readonly seeds: readonly number[];
  /** A seed that is run repeatedly, to detect state that a user's protocol keeps between runs. */
  readonly sample: number | null;
  /** The first seed of the sweep. */
  readonly first?: number | undefined;
  /** The seeds that are run again with shifted faults, one for each of `SHIFTS`. */
  readonly shifted?: readonly number[];
  /** If true, the job also sends updates of the type `EarlyWarning`. */
  readonly warnsEarly?: boolean;
}

/** A warning about a seed that is still running. */
export interface EarlyWarning {
  readonly warning: string;
}

/** Evaluating a protocol file for every node is slow, so only this many seeds of a sweep are repeated. */
const ISOLATED_SEEDS = 5;

/**
 * Runs seeds in order and yields the outcome of each.
 *
 * @param isolation if given, the first seeds are also run with it, to detect nodes that share variables
 */
export const seedsJob = (isolation: Isolation | null): Job<SeedsInput, SeedOutcome, void> =>
  function* ({ scenario }, input, { report }) {
    const warn = input.warnsEarly ? (warning: string) => report?.({ warning } satisfies EarlyWarning) : undefined;
    for (const seed of input.seeds) {
      yield 'events';
      const ran = yield* runOne(scenario, seed, input, seed === input.sample, warn);
      const fraction = SHIFTS[input.shifted?.indexOf(seed) ?? -1];
      const outcome =
        fraction === undefined ? ran : { ...ran, result: yield* runShifted(scenario, ran.result, fraction) };
      const isRepeated = isolation !== null && seed < (input.first ?? seed) + ISOLATED_SEEDS;
      yield isRepeated ? yield* withSharingChecked(outcome, isolation) : outcome;
    }
  };

/**
 * Reruns a seed with separate variables for every node, and marks the seed as inconclusive if the run changes. The
 * original run then relied on shared memory, and could not happen on separate machines.
 */
function* withSharingChecked(outcome: SeedOutcome, isolation: Isolation): Interruptible<SeedOutcome> {
  const { result } = outcome;
  const options = { strict: true, hashPayloads: true, withoutMetrics: true };
  const alone = (yield* runSeedInterruptibly(isolation.scenario, result.seed, options)).result;
  if (alone.hash === result.hash && alone.payloadHash === result.payloadHash) return outcome;
  const again = (yield* runSeedInterruptibly(isolation.scenario, result.seed, options)).result;
  // If two isolated runs also differ, the cause is nondeterminism instead of shared variables. `--check-determinism`
  // reports that case.
  if (again.payloadHash !== alone.payloadHash) return outcome;
  const names = isolation.changedVariables();
  const why =
    `the run changes if each node has its own top-level variables and static fields${names.length === 0 ? '' : ` (${names.join(', ')})`}. ` +
    'Keep state in the node or on its disk, and use messages to share state between nodes';
  const inconclusive = [...result.inconclusive, { property: 'shared-memory', why }];
  return { ...outcome, result: { ...result, inconclusive, verdict: seedVerdict({ ...result, inconclusive }) } };
}
