import { plural } from '../../core/base/text/quantities.ts';
import type { Schedule } from '../../core/runner/steps/schedule.ts';
import type { Interruptible } from '../../core/runner/turns.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { randomStream } from '../../core/sim/random/random.ts';
import { exploredScenario, requestedScenario, scheduledScenario } from './explored-scenario.ts';
import { gapsWithoutFinalReads, needsFinalReads, withoutFinalReads } from './final-reads.ts';
import { type PlayedRun, playSchedule, ScheduleMismatch } from './replay/play.ts';
import { shortened } from './replay/shorten.ts';
import { mayNeedTimelyTimers, withTimelyTimers } from './replay/timely.ts';
import type { Coverage, FoundRun } from './result.ts';
import { PartitionWalk } from './search/partition-walk.ts';
import { RandomWalk } from './search/random-walk.ts';

/** Setting up a run costs about as much as this many steps. */
const SETUP_STEPS = 20;
const STEPS_A_TURN = 10_000;
/**
 * Sampling stops after this many violations that a replay could not reproduce, because the runs must then depend on
 * something other than their schedules.
 */
const MOST_UNCONFIRMED = 20;

const walks = {
  /** Short runs within the scenario's `explore` budgets, in which any message or timer may be late. */
  reorder: { Walk: RandomWalk, adapt: (scenario: Scenario) => exploredScenario(scenario, scenario.explore!) },
  /** Long runs with accurate timers, in which the network changes whenever a server makes progress. */
  partition: { Walk: PartitionWalk, adapt: requestedScenario },
};

export interface Sampling {
  readonly walk: keyof typeof walks;
  readonly seed: string;
  /** The total length of the walks. */
  readonly steps: number;
  /** Returns the schedule to report instead of one that fails, or null if its failure does not count. */
  readonly counted?: (schedule: Schedule) => Schedule | null;
}

/** What the walks have done so far. The walks update it, so that it is valid even if they are interrupted. */
export class WalkTally {
  steps = 0;
  /** The number of violations that a replay did not reproduce. */
  unconfirmed = 0;
  /** The properties that those violations name. */
  readonly properties = new Set<string>();
  /** True if such violations ended some walks before they had taken their steps. */
  hasGivenUp = false;
  /** What went unchecked, if a walk violated only properties that need final reads. A correct server can do that too. */
  gaps: readonly string[] = [];
  /** A schedule that a replay has confirmed to fail. It is kept before it is shortened, which can take long. */
  failing: Schedule | null = null;
}

/**
 * Takes random walks, and returns a short schedule that fails. Returns null if no walk found one, which does not prove
 * that the protocol is correct.
 *
 * @param fails plays a schedule and returns true if it fails
 */
export function* sampleSchedules(
  written: Scenario,
  { walk: kind, seed, steps, counted = (schedule) => schedule }: Sampling,
  fails: (schedule: Schedule) => boolean,
  tally: WalkTally = new WalkTally(),
): Interruptible<Schedule | null> {
  const { Walk, adapt } = walks[kind];
  const scenario = adapt(written);
  const searched = withoutFinalReads(written);
  let nextTurn = 0;
  for (let count = 0, taken = 0, unconfirmed = 0; taken < steps; count += 1) {
    if (unconfirmed >= MOST_UNCONFIRMED) {
      tally.hasGivenUp = true;
      break;
    }
    if (taken >= nextTurn) {
      nextTurn = taken + STEPS_A_TURN;
      yield 'events';
    }
    const randomOf = () => randomStream(seed, `walk ${count}`);
    const walkOf = (isRecorded: boolean) => new Walk(scenario, randomOf(), isRecorded);
    const walk = walkOf(false);
    const hasFailed = walk.fails();
    taken += SETUP_STEPS + walk.run.length;
    tally.steps += walk.run.length;
    const { violated } = walk.run;
    const isDoubtful = violated.length > 0 && violated.every((property) => needsFinalReads(property, written));
    if (isDoubtful) tally.gaps = gapsWithoutFinalReads(written);
    if (isDoubtful ? new Walk(adapt(searched), randomOf(), false).fails() : hasFailed) {
      const recorded = walkOf(true);
      recorded.fails();
      const schedule = [recorded.run.schedule(true), recorded.run.schedule(false)].find(fails);
      if (schedule !== undefined) {
        tally.failing = counted(schedule);
        if (tally.failing === null) continue;
        const shorter = yield* shortened(searched, tally.failing);
        if (fails(shorter)) tally.failing = counted(shorter) ?? tally.failing;
        return tally.failing;
      }
      unconfirmed += 1;
      tally.unconfirmed += 1;
      for (const property of violated) tally.properties.add(property);
    }
  }
  return null;
}

/** Returns the run of a schedule if it violates a property, and null if it passes or is no longer possible. */
export function failureOf(scenario: Scenario, schedule: Schedule): PlayedRun | null {
  try {
    const played = playSchedule(scheduledScenario(scenario, schedule), schedule);
    return played.result.violations.length > 0 ? played : null;
  } catch (error) {
    if (error instanceof ScheduleMismatch) return null;
    throw error;
  }
}

/**
 * Divides the steps between the kinds of walk, and stops at the first violation that the engine reproduces.
 * @param violatedWhenLate receives the properties whose violations do not count, because they need a late timer
 */
export function* takeWalks(
  scenario: Scenario,
  steps: number,
  tally: WalkTally,
  violatedWhenLate: Set<string>,
): Interruptible<void> {
  const kinds = Object.keys(walks) as Sampling['walk'][];
  const searched = withoutFinalReads(scenario);
  const fails = (schedule: Schedule) => failureOf(searched, schedule) !== null;
  const counted = (schedule: Schedule) => {
    const { overtaken, result } = failureOf(searched, schedule)!;
    const isTimely = overtaken === null && schedule.clocks === 'true';
    if (isTimely || !mayNeedTimelyTimers(scenario, scenario.explore!)) return schedule;
    const { property } = result.violations[0]!;
    const timely = withTimelyTimers(scheduledScenario(searched, schedule), schedule, property);
    if (timely === null) violatedWhenLate.add(property);
    return timely;
  };
  for (const walk of kinds) {
    const sampling = { walk, seed: 'explore', steps: steps / kinds.length, counted };
    if (tally.failing === null) yield* sampleSchedules(scenario, sampling, fails, tally);
  }
}

/** Returns the failing run that the walks have found, even if they were interrupted afterwards. */
export function foundByWalks(scenario: Scenario, { failing: schedule }: WalkTally): FoundRun | null {
  if (schedule === null) return null;
  const played = failureOf(scenario, schedule)!;
  const { property, message } = failureOf(withoutFinalReads(scenario), schedule)!.result.violations[0]!;
  return { finding: { property, message, path: [] }, schedule, played, deviations: null };
}

/** Adds the walks to the coverage of a search. Walks that gave up did not do what was asked, so they are a gap. */
export function withWalks(coverage: Coverage, tally: WalkTally): Coverage {
  const { steps, unconfirmed, properties, hasGivenUp, gaps } = tally;
  const unchecked = [...new Set([...coverage.unchecked, ...gaps])];
  const walked = { ...coverage, unchecked, walked: steps };
  if (unconfirmed === 0) return walked;
  const violations = `${plural(unconfirmed, 'violation')} that a replay did not reproduce (${[...properties].join(', ')})`;
  const cause = 'A node or a property may depend on a module variable or on Math.random()';
  if (!hasGivenUp)
    return { ...walked, warnings: [...(coverage.warnings ?? []), `the random walks saw ${violations}. ${cause}`] };
  const gap = `the rest of the random walks, which stopped after ${violations}. ${cause}`;
  return { ...walked, unchecked: [...unchecked, gap] };
}
