// A program that fails after every start is running for most of the time, so its state at the end shows nothing.
import { seconds } from '../../checkers/wording.js';
import type { LastFailure } from '../../sim/process/service-manager.js';
import type { Interruptible } from '../turns.js';
import type { Continuation } from './continuation.js';
import { OF_FINAL_READS } from './convergence.js';
import { budgetOf, pursue } from './goal.js';

/** A program has recovered once it has run this many times as long as the process that failed. */
const LIFETIMES = 2;

/** Waits until the programs that their restart policy has started again stop failing. */
export function* awaitRestarts(run: Continuation): Interruptible<void> {
  const { scenario, simulation, observers } = run;
  const { lastFailures } = simulation.serviceManager;
  const { deadlineUs, retriesUs } = budgetOf(scenario);
  const timeOf = ({ atUs }: LastFailure) => atUs - simulation.originUs;
  const isRecent = (failure: LastFailure) =>
    simulation.now() < timeOf(failure) + failure.delayUs + Math.max(deadlineUs, LIFETIMES * failure.lifetimeUs);
  const failing = () => [...lastFailures].filter(([, failure]) => isRecent(failure));
  if (failing().length === 0) return;
  const fromUs = simulation.now();
  yield* pursue(run, { isReached: () => failing().length === 0 }, retriesUs);
  if (!run.canContinue) return;
  run.checkAgain(OF_FINAL_READS);

  for (const [name, failure] of failing()) {
    // A program that has not failed in the whole continuation has recovered, however long it ran before.
    if (timeOf(failure) <= fromUs) continue;
    const message =
      `${name} keeps restarting: it failed again at ${seconds(timeOf(failure))}, after the run had ended. ` +
      `If this exit is intended, list its code in 'exitCodes'. ${failure.message}`;
    observers.judge.report({ kind: 'undecided', property: `restart of ${name}`, message });
  }
}
