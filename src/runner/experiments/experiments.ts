import { progress } from '../../checkers/liveness/progress.js';
import { readsConverge } from '../../checkers/liveness/reads-converge.js';
import { hasDeadline } from '../../scenario/sections/eventually.js';
import { isExpected } from '../checks/findings.js';
import type { ProgramEnd } from '../run-result.js';
import type { Interruptible } from '../turns.js';
import { awaitCondition } from './conditions.js';
import type { Continuation } from './continuation.js';
import { awaitFinalReads, awaitRepairs } from './convergence.js';
import { awaitDeployments } from './deployments.js';
import { judgeMissedDeadline, setAsideMissedDeadline } from './missed-deadline.js';
import { MOST_UNTRIED, type OperationGroup, openGroups } from './operation-groups.js';
import { type Question, questionAbout } from './question.js';
import { Recovery } from './recovery.js';
import { awaitRestarts } from './restarts.js';
import { checkResults } from './retry-results.js';
import { checkSilentServers } from './silent-servers.js';
import { awaitTests, awaitTimers } from './unfinished-tests.js';

/**
 * Answers the questions that a run has left open, and reports the facts to its `PropertyChecker`. Retries come last,
 * because a new update would outdate the final reads.
 *
 * @param awaitsRepairs true if splitbrain chose the length of the settle phase, so that exceeding it is no failure
 */
export function* runExperiments(
  run: Continuation,
  programs: readonly ProgramEnd[],
  awaitsRepairs: boolean,
): Interruptible<void> {
  const { expect } = run.scenario;
  const { violations } = run.observers.judge;
  const isOpen = () => run.canContinue && violations.every((each) => isExpected(each, expect));
  if (awaitsRepairs && !isOpen()) yield* awaitRepairs(run);
  const missed = setAsideMissedDeadline(run);
  if (isOpen()) yield* awaitTests(run, programs);
  if (isOpen()) yield* awaitTimers(run);
  if (isOpen()) yield* awaitDeployments(run);
  if (isOpen()) yield* awaitRestarts(run);
  if (isOpen()) yield* awaitFinalReads(run);
  for (const entry of expect.eventually) {
    if (hasDeadline(entry) || entry.property === progress.name || !isOpen()) continue;
    yield* awaitCondition(run, questionAbout(entry.property, run.scenario)!);
  }

  const question = questionAbout(progress.name, run.scenario) ?? questionAbout(readsConverge.name, run.scenario);
  const isAsked = question !== null && violations.every(({ property }) => property !== question.property);
  const hasClients = run.observers.remaining.clients.length > 0;
  const stopped = isAsked && hasClients && isOpen() ? yield* retryOperations(run, question) : [];
  if (missed !== null) judgeMissedDeadline(run, missed, question!, stopped);
}

/** Checks that the operations work again, and that their results are correct. Returns those that have stopped. */
function* retryOperations(run: Continuation, question: Question): Interruptible<readonly OperationGroup[]> {
  const fromUs = run.simulation.now();
  const recovery = new Recovery(run, question);
  const isOnlyReads = question.property === readsConverge.name;
  const { open, omitted } = openGroups(run, isOnlyReads);
  const works = yield* recovery.check(open);
  if (works && omitted.length > 0) reportOmitted(run, question, omitted);
  if (works && !isOnlyReads) yield* checkSilentServers(run, question);
  if (run.simulation.now() > fromUs && run.canContinue) checkResults(run, open, fromUs);
  return recovery.unexcused;
}

function reportOmitted(run: Continuation, { property }: Question, omitted: readonly OperationGroup[]): void {
  const message =
    `${property} retries at most ${MOST_UNTRIED} groups of operations that no client has tried since the faults. ` +
    `It left out ${omitted.length}, such as ${omitted[0]!.name}. To check them, use fewer keys or increase 'run.settle'`;
  run.observers.judge.report({ kind: 'not-covered', property, message });
}
