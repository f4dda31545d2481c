// A run ends at a fixed time, which may be just before something would have worked. It therefore goes on, without new
// faults or random loss, for as long as a question is open.

import { hostOf } from '../../plugin/host-of.js';
import { isExcusedByGap } from '../checks/failures.js';
import { RunawayGuard } from '../checks/runaway-guard.js';
import { conditionsOf } from '../extra-time/conditions.js';
import { runExperiments } from '../extra-time/experiments.js';
import { Continuation, type ContinuationWatch } from '../extra-time/extra-time.js';
import type { LiveRun } from '../live-run.js';
import type { Control } from '../reruns/control.js';
import type { Interruptible } from '../turns.js';

/** Continues a run whose figures are sealed. The experiments report what they find to `run.observers.judge`. */
export function* continueCalmly(run: LiveRun, control: Control, watch: ContinuationWatch): Interruptible<void> {
  run.continuation = new Continuation(run, control, watch);
  // The continuation has its own allowance of events.
  run.runawayGuard = new RunawayGuard(run.scenario.nodes.length);
  try {
    yield* runExperiments(run.continuation, run.options.awaitsRepairs ?? false);
  } finally {
    run.workOfControl = control.work;
    control.stop();
  }
  run.observers.hosted?.onExperimentsEnded();
}

/** Returns false if a finished run cannot be continued, or certainly need not be. */
export function mayLeaveQuestions({ scenario, observers }: LiveRun): boolean {
  const { protocol, options } = scenario;
  if (isExcusedByGap(observers.judge) || protocol.keepsRealTime?.(options)) return false;
  // Many runs of Paxos or a detector are so short that setting up a continuation would show in their cost.
  const hasOperationsOrTests = observers.history.length > 0 || hostOf(protocol).hasTests;
  return hasOperationsOrTests || observers.judge.overdue.length > 0 || conditionsOf(scenario).length > 0;
}
