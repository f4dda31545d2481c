// The driver of the continuation. An experiment lets time pass and returns answers. The driver has them judged, decides
// whether the next experiment is needed, and repeats the final checks whenever time has passed.

import { hostOf } from '../../plugin/host-of.js';
import { severityOf } from '../../verdicts/table.js';
import { excuseStall, isExcusedByGap } from '../checks/failures.js';
import type { ObservedRun } from '../result-of-run.js';
import type { Interruptible } from '../turns.js';
import { judge } from '../verdict/judge.js';
import type { Answer } from './answer.js';
import { awaitCondition, conditionsOf } from './conditions.js';
import type { Continuation } from './continuation.js';
import { awaitRepairs, hasNewFinalReads, missingFinalReads, OF_FINAL_READS } from './convergence.js';
import { awaitDeadlines } from './deadlines.js';
import { pendingDeployments } from './deployments.js';
import { pursue, type Wait } from './goal.js';
import { retryOperations } from './retry-operations.js';

export interface Experiment {
  perform(run: Continuation): Interruptible<readonly Answer[]>;
  /** True if it completes what the scenario describes, so that its last reads are final even if they follow updates. */
  readonly completesScenario?: boolean;
}

/** Retries come last, because a new update would outdate the final reads. */
function experimentsOf({ scenario, observers: { hosted } }: Continuation): readonly Experiment[] {
  return [
    ...(hosted?.experiments.first ?? []),
    { perform: waitFor(pendingDeployments), completesScenario: true },
    ...(hosted?.experiments.afterDeployments ?? []),
    { perform: waitFor(missingFinalReads), completesScenario: true },
    ...conditionsOf(scenario).map((index) => ({ perform: (run: Continuation) => awaitCondition(run, index) })),
    { perform: retryOperations },
  ];
}

/** Returns false if a finished run cannot be continued, or certainly need not be. */
export function mayLeaveQuestions({ scenario, observers }: ObservedRun): boolean {
  const { protocol, options } = scenario;
  if (isExcusedByGap(observers.judge) || protocol.keepsRealTime?.(options)) return false;
  // Many runs of Paxos or a detector are so short that setting up a continuation would show in their cost.
  const isIdle = observers.history.length === 0 && !hostOf(protocol).hasTests;
  return !isIdle || observers.judge.overdue.length > 0 || conditionsOf(scenario).length > 0;
}

/**
 * Answers the questions that a run has left open. A check that is still overdue afterwards is a violation.
 *
 * @param awaitsRepairs true if splitbrain chose the length of the settle phase, so that exceeding it is no failure
 */
export function* runExperiments(run: Continuation, awaitsRepairs: boolean): Interruptible<void> {
  if (awaitsRepairs && run.isUndecided) yield* conduct(run, { perform: awaitRepairs, completesScenario: true });
  if (run.isUndecided) yield* conduct(run, { perform: awaitDeadlines });
  for (const experiment of experimentsOf(run)) {
    if (run.isOpen) yield* conduct(run, experiment);
  }
}

function* conduct(run: Continuation, experiment: Experiment): Interruptible<void> {
  const { simulation } = run;
  const fromUs = simulation.now();
  record(run, yield* experiment.perform(run));
  if (simulation.now() === fromUs) return;
  const hasFinalReads = experiment.completesScenario || hasNewFinalReads(run);
  run.checkAgain(hasFinalReads ? [] : OF_FINAL_READS);
  if (hasFinalReads) run.finalReadsUs = simulation.now();
}

function record({ observers }: Continuation, answers: readonly Answer[]): void {
  const checker = observers.judge;
  for (const { obligation, outcome, overdue, ...account } of answers) {
    const kind = judge(obligation, outcome);
    if (overdue !== undefined) checker.close(overdue);
    if (kind === 'late') {
      checker.confirm(overdue!, account.message);
      // The other answers would describe the same stop again.
      return;
    }
    if (kind === null) continue;
    const isExcused = severityOf(kind) === 'fail' && excuseStall(observers, { nodes: [], ...account });
    if (!isExcused) checker.report({ kind, property: obligation.property, ...account });
  }
}

/** @param waitOf returns null if there is nothing to wait for */
export function waitFor(waitOf: (run: Continuation) => Wait | null): Experiment['perform'] {
  return function* (run) {
    const wait = waitOf(run);
    if (wait === null) return [];
    const isReached = yield* pursue(run, wait, wait.limitUs);
    const atUs = run.simulation.now();
    if (isReached && run.canContinue && wait.afterwardsUs !== undefined) yield* run.continueFor(wait.afterwardsUs);
    const facts = run.canContinue ? (wait.facts?.(isReached, atUs) ?? []) : [];
    for (const fact of facts) run.observers.judge.report(fact);
    return [];
  };
}
