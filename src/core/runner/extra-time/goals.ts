// The goals of the extra time, and the loop that pursues them, as TigerBeetle's VOPR does after it has healed its cluster.
// A goal that the run has already reached takes no time.

import { instant } from '../../base/text/quantities.ts';
import { waiveStall } from '../checks/failures.ts';
import { isFailure } from '../liveness/judge.ts';
import type { Answer } from '../liveness/ledger.ts';
import type { PluginRun } from '../plugin.ts';
import type { Interruptible } from '../turns.ts';
import type { ExtraTime } from './extra-time.ts';
import type { Goal } from './goal.ts';
import { deploymentsFinish } from './goals/deployments.ts';
import { finalReadsComplete, hasNewFinalReads, OF_FINAL_READS, replicasRepair } from './goals/final-reads.ts';
import { missedLimitsRecover } from './goals/missed-limits.ts';
import { operationsWork } from './goals/operations.ts';
import { propertiesHold } from './goals/properties.ts';
import { readsAreFresh } from './goals/stale-reads.ts';
import { crashIsNoticed } from './goals/unnoticed-crash.ts';

function goalsOf(run: ExtraTime, pluginRun: PluginRun | null): readonly Goal[] {
  return [
    ...(pluginRun?.goals.first ?? []),
    deploymentsFinish,
    ...(pluginRun?.goals.afterDeployments ?? []),
    finalReadsComplete,
    ...propertiesHold(run.observers.liveness.checks),
    // These come late, because a new update would outdate the final reads.
    ...operationsWork(run),
    readsAreFresh,
    // This comes last, because its node stays down.
    crashIsNoticed,
  ];
}

/** @param awaitsRepairs true if splitbrain chose the length of the settle phase, so that exceeding it is no failure */
export function* pursueGoals(run: ExtraTime, pluginRun: PluginRun | null, awaitsRepairs: boolean): Interruptible<void> {
  // These answer the checks that are overdue, so they can save a seed from failing.
  for (const goal of [...(awaitsRepairs ? [replicasRepair] : []), missedLimitsRecover]) {
    if (run.isUndecided) yield* pursue(run, goal);
  }
  for (const goal of goalsOf(run, pluginRun)) {
    if (run.canStillPass) yield* pursue(run, goal);
  }
  // The earlier final reads cannot contain the latest updates, which would therefore seem to be lost.
  if (run.simulation.now() > run.checkedUs) run.checkHistoryAgain(OF_FINAL_READS);
}

function* pursue(run: ExtraTime, goal: Goal): Interruptible<void> {
  const fromUs = run.simulation.now();
  const answers = yield* goal.pursue(run);
  for (const answer of answers) run.ledger.enter(withGap(run, answer));
  if (run.isExhausted) reportExhaustion(run, goal);
  if (run.simulation.now() === fromUs) return;
  if (goal.completesScenario || hasNewFinalReads(run)) run.checkHistoryAgain([]);
  run.checkProgramsAgain();
}

function reportExhaustion({ simulation, ledger, observers }: ExtraTime, { property }: Goal): void {
  // A missed limit says more.
  if (ledger.guesses.length > 0) return;
  const message = `it had not recovered at ${instant(simulation.now())}, when the extra time had used up its budget of work`;
  observers.checker.report({ kind: 'undecided', property, message });
}

/** A real program is not to blame for a stop if it needed something that is not simulated. */
function withGap({ observers }: ExtraTime, answer: Answer): Answer {
  if ('overdue' in answer || !isFailure(answer)) return answer;
  const hasGap = waiveStall(observers, { nodes: [], ...answer.report! });
  return hasGap ? { ...answer, evidence: [...answer.evidence, { kind: 'not-simulated' }] } : answer;
}
