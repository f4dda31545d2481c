import { progress } from '../../checkers/liveness/progress.js';
import { readsConverge } from '../../checkers/liveness/reads-converge.js';
import { isExpected } from '../checks/findings.js';
import type { ProgramEnd } from '../run-result.js';
import type { Interruptible } from '../turns.js';
import type { Continuation } from './continuation.js';
import { Controls } from './control.js';
import { awaitFinalReads, awaitRepairs } from './convergence.js';
import { openGroups } from './operation-groups.js';
import { Recovery } from './recovery.js';
import { checkSilentServers } from './silent-servers.js';
import { awaitTests } from './unfinished-tests.js';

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
  const controls = new Controls(run);
  if (awaitsRepairs && !isOpen()) yield* awaitRepairs(run);
  if (isOpen()) yield* awaitTests(run, controls, programs);
  if (isOpen()) yield* awaitFinalReads(run);

  const property = [progress, readsConverge].find(({ name }) =>
    expect.eventually.some((each) => each.property === name),
  );
  if (property === undefined || !isOpen() || violations.some((each) => each.property === property.name)) return;
  if (run.observers.remaining.clients.length === 0) return;
  const works = yield* new Recovery(run, controls).check(openGroups(run, property !== progress), property.name);
  if (works && property === progress) yield* checkSilentServers(run, controls, property.name);
}
