// The goals of the extra time, and the loop that pursues them, as TigerBeetle's VOPR does after it has healed its cluster.
// A goal that the run has already reached takes no time.

import { instant } from '../../base/text/quantities.js';
import { waiveStall } from '../checks/failures.js';
import { isFailure } from '../liveness/judge.js';
import type { Answer } from '../liveness/ledger.js';
import type { PluginRun } from '../plugin.js';
import type { Interruptible } from '../turns.js';
import type { ExtraTime } from './extra-time.js';
import type { Goal } from './goal.js';
import { deploymentsFinish } from './goals/deployments.js';
import { finalReadsComplete, hasNewFinalReads, OF_FINAL_READS, replicasRepair } from './goals/final-reads.js';
import { missedLimitsRecover } from './goals/missed-limits.js';
import { operationsWork } from './goals/operations.js';
import { propertiesHold } from './goals/properties.js';
import { readsAreFresh } from './goals/stale-reads.js';
import { crashIsNoticed } from './goals/unnoticed-crash.js';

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
