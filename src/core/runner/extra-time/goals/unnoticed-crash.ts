// The settle phase restarts a crashed node, so its deadline has nothing to check. If a crash has outlasted the detector's
// timeouts and some node has missed it, that node crashes again. Neither a guess nor another fault then decides the seed.

import { duration, instant } from '../../../base/text/quantities.ts';
import { StrongCompleteness, strongCompleteness } from '../../../checkers/liveness/strong-completeness.ts';
import { crash } from '../../../faults/verbs/crash.ts';
import { hasDefaultLimit } from '../../../scenario/sections/eventually.ts';
import { hasPermanentFault } from '../../liveness/permanent-faults.ts';
import type { Goal } from '../goal.ts';
import { awaitState, outcomeNow } from '../holding.ts';
import { describeStop, recordOfStop } from '../property-stops.ts';
import { slowRecovery } from '../stop-wording.ts';

export const crashIsNoticed: Goal = {
  property: strongCompleteness.name,
  *pursue(run) {
    const { scenario, simulation, limits } = run;
    const check = run.checks.find(({ monitor }) => monitor instanceof StrongCompleteness);
    const unnoticed = (check?.monitor as StrongCompleteness | undefined)?.unnoticed ?? null;
    if (check === undefined || unnoticed === null) return [];
    const { entry, obligation } = check;
    const { subject, fromUs, lengthUs } = unnoticed;
    // A further crash may exceed what the protocol tolerates.
    const mayExceed = scenario.protocol.tolerates !== undefined && hasPermanentFault(scenario);
    if (lengthUs <= limits.allowanceUs || mayExceed || !simulation.isUp(subject)) return [];

    const crashUs = simulation.now();
    run.guarded(() => simulation.crash(subject));
    const suspicions = () => outcomeNow(run, check);
    let outcome = yield* awaitState(run, suspicions, limits.recoveryPeriodUs);
    const seen = run.observers.checker.snapshot();
    if (outcome.kind === 'late') outcome = yield* awaitState(run, suspicions, run.horizonUs);
    if (!run.canContinue) return [];
    const earlier = `the crash of ${simulation.nameOf(subject)} at ${instant(fromUs)} lasted ${duration(lengthUs)}`;
    const missed = `${earlier}, and not every node suspected it. The extra time crashed it again at ${instant(crashUs)}.`;
    if (outcome.kind === 'late') {
      const late = { ...outcome, message: `${missed} ${outcome.message}` };
      return [describeStop(run, check, recordOfStop(run, check, late.nodes), late, seen)];
    }
    const tookUs = run.observers.liveness.extra.reachedAt(check, crashUs) - crashUs;
    if (!hasDefaultLimit(entry) || tookUs <= entry.withinUs) return [];
    const report = slowRecovery(
      run,
      { ...entry, after: { kind: 'fault', verb: crash.verb, edge: 'start' } },
      missed,
      tookUs,
    );
    return [{ obligation, evidence: [{ kind: 'recovered', tookUs, isLate: true }], report }];
  },
};
