// A release starts only when the old process has ended, and a graceful shutdown may outlast the run.
import { seconds } from '../../checkers/wording.js';
import { isOnlyShown } from '../../metrics/statistics/bounds.js';
import type { Interruptible } from '../turns.js';
import type { Continuation } from './continuation.js';
import { budgetOf, pursue } from './goal.js';

const DEPLOYMENT = 'deployment';

/** Waits for the releases that had not started when the run ended, so that the later experiments test them. */
export function* awaitDeployments(run: Continuation): Interruptible<void> {
  const { scenario, simulation, observers } = run;
  const { deployments } = simulation;
  const waiting = deployments.waiting;
  if (waiting.length === 0) return;
  const { waitUs, deadlineUs } = budgetOf(scenario);
  const hasStarted = yield* pursue(run, { isReached: () => deployments.waiting.length === 0 }, waitUs);
  const now = seconds(simulation.now());
  if (hasStarted && run.canContinue) yield* run.continueFor(deadlineUs);
  if (!run.canContinue) return;
  run.checkAgain();

  if (!hasStarted) {
    const message = `the release had not started on ${deployments.waiting.join(', ')} by ${now}. End the fault that keeps the node from restarting`;
    observers.judge.report({ kind: 'undecided', property: DEPLOYMENT, message });
    return;
  }
  const message =
    `the release started on ${waiting.join(', ')} only at about ${now}, after the run had ended, so the metrics ` +
    "do not cover it. Increase 'run.for', or make the old process stop sooner";
  const kind = scenario.expect.metrics.every(isOnlyShown) ? 'needed-more-time' : 'bound-in-doubt';
  observers.judge.report({ kind, property: DEPLOYMENT, message });
}
