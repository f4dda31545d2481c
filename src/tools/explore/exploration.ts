import type { Operation } from '../../core/models/model.ts';
import type { Interruptible } from '../../core/runner/turns.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { coverageOf } from './coverage/coverage.ts';
import { nondeterministic } from './errors.ts';
import { crossCheck } from './passes/cross-check.ts';
import { playExample } from './passes/example.ts';
import { withoutSnapshots } from './passes/fallback.ts';
import { confirmFinding, confirmOutcomes } from './passes/found-runs.ts';
import { searchLevels } from './passes/levels.ts';
import { checkOrder, unorderedProperties } from './passes/order-check.ts';
import { searchOtherStarts } from './passes/other-starts.ts';
import { findingOf, initialProgress, type Pass, type Progress } from './passes/progress.ts';
import { withFinalReplays } from './passes/sampled-replays.ts';
import { type Setup, setupOf } from './passes/setup.ts';
import { Divergence } from './replay/replay.ts';
import type { Coverage, ExplorationResult, Standing } from './result.ts';
import { resultOf } from './result-of.ts';
import { answeredCommands } from './search/observations.ts';
import type { Question } from './search/search-goal.ts';
import { Unexplorable } from './unexplorable.ts';

/**
 * Runs bounded model checking on one scenario, as a sequence of passes. The search uses snapshots of the nodes, and
 * validates the snapshots by replaying sampled paths. If a replay diverges, the search restarts using re-execution
 * instead of snapshots.
 *
 * A pass takes the shared `Setup` and the `Progress` so far, and returns a new `Progress`. A search can be stopped at any
 * `yield`, so a long pass also hands over interim results. The passes contain no sentences: `coverage/` words what was
 * assumed or not checked, and `errors.ts` words their errors.
 */
export class Exploration {
  private readonly setup: Setup;
  private readonly changedVariables: () => readonly string[];
  private progress: Progress;

  /**
   * @param changedVariables lists the user's module variables that have changed, if the platform can read them
   * @param inTurn the commands of a single client, which make this the short search that precedes the main one
   * @throws Unexplorable if the protocol depends on more than the order of events
   */
  constructor(
    scenario: Scenario,
    question: Question,
    changedVariables: () => readonly string[] = () => [],
    inTurn?: readonly Operation[],
  ) {
    this.setup = setupOf(scenario, question, inTurn);
    this.changedVariables = changedVariables;
    this.progress = initialProgress(this.setup);
  }

  /** @throws Unexplorable */
  *run(): Interruptible<void> {
    this.progress = playExample(this.setup, this.progress);
    if (findingOf(this.progress) !== null) return;
    try {
      yield* this.searchWithSnapshots();
    } catch (error) {
      if (error instanceof Unexplorable) throw error;
      this.progress = withoutSnapshots(this.setup, this.progress, error);
      yield* this.searchByReExecution();
    }
  }

  private *searchWithSnapshots(): Interruptible<void> {
    const { setup } = this;
    const isMainSearch = setup.inTurn === undefined;
    if (isMainSearch && setup.scenario.steps === undefined) yield* this.runPass(searchOtherStarts);
    if (findingOf(this.progress) === null) yield* this.runPass(searchLevels);
    confirmOutcomes(setup, this.progress);
    if (isMainSearch && findingOf(this.progress) === null) {
      if (setup.plan.builtIn?.nodes !== 'all') yield* this.runPass(crossCheck);
      if (unorderedProperties(this.progress).length > 0) yield* this.runPass(checkOrder);
    }
    confirmFinding(setup, this.progress);
  }

  private *searchByReExecution(): Interruptible<void> {
    try {
      yield* this.runPass(searchLevels);
    } catch (error) {
      throw error instanceof Divergence ? nondeterministic(error) : error;
    }
  }

  private *runPass(pass: Pass): Interruptible<void> {
    this.progress = yield* pass(this.setup, this.progress, (interim) => {
      this.progress = interim;
    });
  }

  /** Returns the result so far, including its verdict. Call this method after `run` has ended or has been abandoned. */
  result(): ExplorationResult {
    this.progress = withFinalReplays(this.setup, this.progress);
    return resultOf(this.setup, this.progress, this.coverage);
  }

  get plan(): Setup['plan'] {
    return this.setup.plan;
  }

  /** The properties that were violated only in runs with a late timer. Other searches of the scenario may add to it. */
  get violatedWhenLate(): Set<string> {
    return this.setup.violatedWhenLate;
  }

  get standing(): Standing {
    const { states, depth } = this.progress.main.search;
    return { states, depth };
  }

  get coverage(): Coverage {
    return coverageOf(this.setup, this.progress, this.changedVariables());
  }

  /** The commands that have received a response in some run, in the order of the plan. */
  get answered(): readonly Operation[] {
    return answeredCommands(this.setup.scenario, this.progress.main, ['ok', 'fail']);
  }
}
