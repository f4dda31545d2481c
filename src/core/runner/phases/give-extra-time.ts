// A run ends at a fixed time, which may be just before something would have worked. It therefore goes on, without new
// faults or random loss, for as long as a question is open.

import { capabilitiesOf } from '../../plugin/capabilities-of.ts';
import { isWaivedByGap } from '../checks/failures.ts';
import { RunawayGuard } from '../checks/runaway-guard.ts';
import { ExtraTime, type ExtraTimeWatch } from '../extra-time/extra-time.ts';
import { propertiesHold } from '../extra-time/goals/properties.ts';
import { pursueGoals } from '../extra-time/goals.ts';
import type { LiveRun } from '../live-run.ts';
import type { Control } from '../reruns/control.ts';
import type { Interruptible } from '../turns.ts';

/** Continues a run whose figures are sealed. What the pursuit of its goals shows is entered in the ledger. */
export function* giveExtraTime(run: LiveRun, control: Control, watch: ExtraTimeWatch): Interruptible<void> {
  run.extraTime = new ExtraTime(run, control, watch);
  // The extra time has its own allowance of events.
  run.runawayGuard = new RunawayGuard(run.scenario.nodes.length);
  try {
    yield* pursueGoals(run.extraTime, run.pluginRun, run.options.awaitsRepairs ?? false);
  } finally {
    run.workOfControl = control.work;
    control.stop();
  }
  run.observers.programs?.onExtraTimeEnded();
}

/** Returns false if a finished run cannot be continued, or certainly need not be. */
export function mayNeedExtraTime({ scenario, observers }: LiveRun): boolean {
  const { protocol, options } = scenario;
  if (isWaivedByGap(observers.checker) || protocol.keepsRealTime?.(options)) return false;
  // Many runs of Paxos or a detector are so short that setting up the extra time would show in their cost.
  const hasOperationsOrTests = observers.history.length > 0 || capabilitiesOf(protocol).hasTests;
  return (
    hasOperationsOrTests ||
    observers.checker.ledger.overdue.length > 0 ||
    propertiesHold(observers.liveness.checks).length > 0
  );
}
