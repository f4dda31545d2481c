// The final reads of a run may come too early, before a server is back or before the replicas have been repaired.

import { instant } from '../../../base/text/quantities.ts';
import { converged } from '../../../checkers/liveness/converged.ts';
import { readsConverge } from '../../../checkers/liveness/reads-converge.ts';
import { nothingLost } from '../../../checkers/nothing-lost.ts';
import { nothingSkipped } from '../../../checkers/nothing-skipped.ts';
import type { Answer } from '../../liveness/ledger.ts';
import type { Interruptible } from '../../turns.ts';
import type { ExtraTime } from '../extra-time.ts';
import { type Goal, type Wait, waitFor } from '../goal.ts';

export const OF_FINAL_READS = [nothingLost.name, nothingSkipped.name];
/** The properties that a late repair satisfies. For the others, such as a detector's completeness, the delay is the bug. */
export const CURABLE = [nothingLost.name, converged.name, readsConverge.name];

export const finalReadsComplete: Goal = {
  property: nothingLost.name,
  pursue: waitFor(missingFinalReads),
  completesScenario: true,
};

export const replicasRepair: Goal = { property: converged.name, pursue: awaitRepairs, completesScenario: true };

/** Lets the clients go on with their final reads if a property still lacks one. */
function missingFinalReads({ scenario, observers, limits }: ExtraTime): Wait | null {
  const { finaleUs, maelstrom } = scenario.clients;
  const open = OF_FINAL_READS.filter((name) =>
    observers.checker.inconclusive.some(({ property }) => property === name),
  );
  if (open.length === 0 || (finaleUs == null && maelstrom === undefined)) return null;
  return { limitUs: limits.giveUpUs, isReached: () => observers.checker.wouldHold(open) };
}

/** Whether an update has followed the final reads. A later read may miss it without showing a loss. */
export function hasLaterUpdates({ observers: { history }, outageRule, finalReadsUs }: ExtraTime): boolean {
  return [...history.endedSince(finalReadsUs), ...history.inFlight].some(outageRule.isWrite);
}

/** Whether reads have succeeded since the final reads were checked, and no update has outdated them. */
export function hasNewFinalReads(run: ExtraTime): boolean {
  if (!run.observers.checker.properties.some(({ name }) => OF_FINAL_READS.includes(name))) return false;
  const ended = run.observers.history.endedSince(run.finalReadsUs);
  return !hasLaterUpdates(run) && ended.some(({ outcome }) => outcome === 'ok');
}

/** Answers the overdue checks of a run if they all hold after a long wait. */
function* awaitRepairs(run: ExtraTime): Interruptible<readonly Answer[]> {
  const { scenario, simulation, endUs } = run;
  const { checker, liveness } = run.observers;
  const names = run.ledger.overdue.map(({ violation }) => violation.property);
  if (names.length === 0 || !names.every((name) => CURABLE.includes(name))) return [];
  const { recoveryPeriodUs, horizonUs } = run.limits;
  yield* run.continueFor(horizonUs);
  // Other clients read until the run ends.
  if (scenario.clients.maelstrom !== undefined) {
    for (const client of simulation.clients) run.tell(client, 'onRepeatFinalReads');
  }
  const lengthUs = Math.max(recoveryPeriodUs, scenario.run.settleUs);
  const endWindows = liveness.extra.openTrialWindows(names, lengthUs);
  yield* run.continueFor(lengthUs);
  if (!run.canContinue || endWindows().some(({ kind }) => kind !== 'met') || !checker.wouldHold(names)) return [];
  return run.ledger.overdue.map((overdue) => {
    const { property } = overdue.violation;
    const message =
      `slow convergence: ${property} did not hold when the run ended at ${instant(endUs)}, but held at ` +
      `${instant(simulation.now())}. To make such a delay fail, set run.settle`;
    return { overdue, evidence: [{ kind: 'recovered' }], report: { message } };
  });
}
