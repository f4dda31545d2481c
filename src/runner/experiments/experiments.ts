// The driver of the continuation. An experiment lets time pass and reports facts. The driver decides whether the next
// one is needed, and repeats the final checks whenever time has passed, so that no experiment can leave them outdated.

import { NOT_SIMULATED } from '../../plugin/check-names.js';
import { hostOf } from '../../plugin/host-of.js';
import { allLiveness, hasDeadline } from '../../scenario/sections/eventually.js';
import type { ObservedRun } from '../result-of-run.js';
import type { Interruptible } from '../turns.js';
import { awaitConditions } from './conditions.js';
import type { Continuation } from './continuation.js';
import { awaitRepairs, hasNewFinalReads, missingFinalReads, OF_FINAL_READS } from './convergence.js';
import { awaitDefaultDeadlines, missedEarly } from './default-deadlines.js';
import { pendingDeployments } from './deployments.js';
import { pursue, type Wait } from './goal.js';
import { judgeMissedDeadline, setAsideMissedDeadline } from './missed-deadline.js';
import { questionAboutOperations, retryOperations } from './retry-operations.js';

export interface Experiment<Result = void> {
  perform(run: Continuation): Interruptible<Result>;
  /** True if it completes what the scenario describes, so that its last reads are final even if they follow updates. */
  readonly completesScenario?: boolean;
}

function waitsOf({ observers: { hosted } }: Continuation): readonly Experiment[] {
  return [
    ...(hosted?.experiments.first ?? []),
    { perform: waitFor(pendingDeployments), completesScenario: true },
    ...(hosted?.experiments.afterDeployments ?? []),
    { perform: waitFor(missingFinalReads), completesScenario: true },
    { perform: awaitConditions },
  ];
}

/** Returns false if a finished run cannot be continued, or certainly need not be. */
export function mayLeaveQuestions({ scenario, observers }: ObservedRun, awaitsRepairs: boolean): boolean {
  const { protocol, options, expect } = scenario;
  const isExcused = observers.judge.inconclusive.some(({ property }) => property === NOT_SIMULATED);
  if (isExcused || protocol.keepsRealTime?.(options)) return false;
  // Many runs of Paxos or a detector are so short that setting up a continuation would show in their cost.
  const isIdle = observers.history.length === 0 && !hostOf(protocol).hasTests;
  return (
    !isIdle ||
    awaitsRepairs ||
    missedEarly({ scenario, observers }).length > 0 ||
    !allLiveness(expect).every(hasDeadline)
  );
}

/**
 * Answers the questions that a run has left open, and reports the facts to its `PropertyChecker`. Retries come last,
 * because a new update would outdate the final reads.
 *
 * @param awaitsRepairs true if splitbrain chose the length of the settle phase, so that exceeding it is no failure
 */
export function* runExperiments(run: Continuation, awaitsRepairs: boolean): Interruptible<void> {
  if (awaitsRepairs && !run.isOpen) yield* conduct(run, { perform: awaitRepairs, completesScenario: true });
  if (missedEarly(run).length > 0) yield* conduct(run, { perform: awaitDefaultDeadlines });
  const missed = setAsideMissedDeadline(run);
  for (const experiment of waitsOf(run)) {
    if (run.isOpen) yield* conduct(run, experiment);
  }
  const stopped = run.isOpen ? yield* conduct(run, { perform: retryOperations }) : [];
  if (missed !== null) judgeMissedDeadline(run, missed, questionAboutOperations(run)!, stopped);
}

function* conduct<Result>(run: Continuation, experiment: Experiment<Result>): Interruptible<Result> {
  const { simulation } = run;
  const fromUs = simulation.now();
  const result = yield* experiment.perform(run);
  if (simulation.now() === fromUs) return result;
  const hasFinalReads = experiment.completesScenario || hasNewFinalReads(run);
  run.checkAgain(hasFinalReads ? [] : OF_FINAL_READS);
  if (hasFinalReads) run.finalReadsUs = simulation.now();
  return result;
}

/** @param waitOf returns null if there is nothing to wait for */
export function waitFor(waitOf: (run: Continuation) => Wait | null): Experiment['perform'] {
  return function* (run) {
    const wait = waitOf(run);
    if (wait === null) return;
    const isReached = yield* pursue(run, wait, wait.limitUs);
    const atUs = run.simulation.now();
    if (isReached && run.canContinue && wait.afterwardsUs !== undefined) yield* run.continueFor(wait.afterwardsUs);
    if (!run.canContinue) return;
    for (const fact of wait.facts?.(isReached, atUs) ?? []) run.observers.judge.report(fact);
  };
}
