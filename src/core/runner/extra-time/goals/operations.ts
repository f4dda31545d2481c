// Every client is served again, for each kind of operation and on each key.

import { beyondTolerance } from '../../../checkers/liveness/not-checked.ts';
import { Progress, progress } from '../../../checkers/liveness/progress.ts';
import { readsConverge } from '../../../checkers/liveness/reads-converge.ts';
import { hasDeadline } from '../../../scenario/sections/eventually.ts';
import type { ClientOperation } from '../../../workloads/history-recorder.ts';
import type { SeedFact } from '../../facts/seed-facts.ts';
import { isFailure } from '../../liveness/judge.ts';
import type { Answer, Overdue } from '../../liveness/ledger.ts';
import { type Obligation, obligationOf } from '../../liveness/obligation.ts';
import { excessOf } from '../../liveness/tolerance.ts';
import type { Interruptible } from '../../turns.ts';
import type { ExtraTime } from '../extra-time.ts';
import type { Goal } from '../goal.ts';
import { extentOf, includes, MOST_UNTRIED, type OperationGroup, openGroups } from '../operations/groups.ts';
import { Recovery } from '../operations/recovery.ts';
import { uncheckedResults } from '../operations/unchecked-results.ts';
import { continuedUntil, namesOf, slowRecovery } from '../stop-wording.ts';
import { answerMiss, checkOf, longestWaitUs } from './missed-limits.ts';
import { checkSilentServers } from './silent-servers.ts';

/** `progress` asks about every operation, and `reads-converge` only about reads. */
export function operationsWork({ scenario }: ExtraTime): readonly Goal[] {
  const [ofAll, ofReads] = [progress, readsConverge].map(({ name }) => obligationOf(name, scenario));
  // A stop counts for more if its property is declared.
  const addsNothing = ofAll != null && (ofAll.source !== 'implied' || ofReads?.source === 'implied');
  const obligations = [addsNothing ? null : ofReads, ofAll].filter((each) => each != null);
  return obligations.map((each) => ({ property: each.property, pursue: (run) => retryOperations(run, each) }));
}

function* retryOperations(run: ExtraTime, obligation: Obligation): Interruptible<readonly Answer[]> {
  const { checker, remaining } = run.observers;
  if (remaining.clients.length === 0) return [];
  if (checker.violations.some(({ property }) => property === obligation.property)) return [];
  const fromUs = run.simulation.now();
  const recovery = new Recovery(run, obligation);
  const isOnlyReads = obligation.property === readsConverge.name;
  const { open, omitted } = openGroups(run, isOnlyReads);
  const answerIfSlow = timeRetries(run, obligation);
  const works = yield* recovery.check(open);
  if (!run.canContinue) return [];
  const slow = answerIfSlow(recovery.slow);
  const waiver = isOnlyReads ? null : whyAllAreWaived(run, recovery.beyondTolerance);
  if (waiver !== null) run.observers.liveness.checks.waive(progress.name, waiver);
  if (works && omitted.length > 0) checker.report(omittedFact(obligation, omitted));
  const silent = works && !isOnlyReads ? yield* checkSilentServers(run, obligation) : [];
  const hasNewResults = run.simulation.now() > fromUs && run.canContinue && !recovery.answers.some(isFailure);
  for (const fact of hasNewResults ? uncheckedResults(run, open, fromUs) : []) checker.report(fact);
  const missed = run.ledger.overdue.map((overdue) => explainMiss(run, overdue, recovery));
  // After a missed deadline, the other answers would describe the same stop again.
  if (missed.some(({ evidence }) => evidence[0]!.kind === 'confirmed')) return missed;
  const held = works && waiver === null ? answerIfImplied(run, obligation) : [];
  return [...missed, ...slow, ...recovery.answers, ...silent, ...held];
}

/** No deadline shows that an implied `progress` has held. Without any response, there was nothing to check. */
function answerIfImplied(run: ExtraTime, { property, source }: Obligation): readonly Answer[] {
  const hasResponse = run.observers.history.findLast(({ outcome }) => outcome === 'ok', run.faultsEndUs) !== undefined;
  if (property !== progress.name || source !== 'implied' || !hasResponse) return [];
  const { obligation } = run.checks.find(({ entry }) => entry.property === property)!;
  return [{ obligation, evidence: [{ kind: 'met', tookUs: run.simulation.now() - run.scenario.run.forUs }] }];
}

/**
 * The deadlines of the run may have seen no operation of some kind, so the retries are timed too. No written limit covers
 * them, and they cannot fail the seed by being late.
 */
function timeRetries(run: ExtraTime, obligation: Obligation): (slow: readonly OperationGroup[]) => readonly Answer[] {
  const { recoveryPeriodUs } = run.limits;
  const limitUs = recoveryPeriodUs + run.scenario.clients.timeoutUs + (run.scenario.slowestAllowanceUs ?? 0);
  const check = run.checks.find(({ entry, monitor }) => monitor instanceof Progress && hasDeadline(entry));
  const window = run.observers.liveness.extra.newWindow(run.simulation.now(), recoveryPeriodUs);
  check?.monitor.begin(window);
  return (slow) => {
    if (slow.length === 0) return [];
    const tookUs = check === undefined ? 0 : (check.monitor as Progress).waitsIn(window.id).slowestUs;
    const isLate = tookUs > limitUs && run.ledger.overdue.length === 0;
    const report = isLate
      ? slowRecovery(run, check!.entry, `${namesOf(slow)} got no response when the run had ended.`, tookUs)
      : { message: `the run was ${continuedUntil(run)}, because ${namesOf(slow)} had not succeeded again by its end` };
    return [{ obligation, evidence: [{ kind: 'recovered', isLate }], report }];
  };
}

/** Returns null if `progress` demands something of at least one operation. */
function whyAllAreWaived(run: ExtraTime, stopped: readonly OperationGroup[]): string | null {
  const { scenario, waivers, observers } = run;
  const lastWhere = (matches: (operation: ClientOperation) => boolean) => observers.history.findLast(matches);
  if (lastWhere(() => true) === undefined) return null;
  if (lastWhere((each) => !waivers.coversOperation(each)) === undefined)
    return "'expect.mayStop' covers every operation";
  // A stop at the end of the run does not waive an earlier deadline.
  const deadlines = scenario.expect.eventually.filter(({ property }) => property === progress.name);
  if (deadlines.some(({ after }) => after.kind !== 'settle')) return null;
  const isRequired = (each: ClientOperation) =>
    !waivers.coversOperation(each) && !stopped.some((group) => includes(run, group, each));
  return lastWhere(isRequired) === undefined ? beyondTolerance(excessOf(run)) : null;
}

/** Answers a missed deadline of `progress` with what the retries have shown. */
function explainMiss(run: ExtraTime, overdue: Overdue, { unwaived, unsupported }: Recovery): Answer {
  const { entry, monitor, obligation } = checkOf(run, overdue);
  const isPartial = (group: OperationGroup) =>
    extentOf(group) === 'key' || (unsupported.includes(group) && extentOf(group) !== 'everything');
  // The lost keys are reported as a stop, which says more than a missed default deadline.
  if (unwaived.length > 0 && unwaived.every(isPartial) && obligation.source !== 'listed')
    return { overdue, evidence: [{ kind: 'idle' }] };
  const hasRecovered = !entry.hasWrittenLimit && unwaived.length === 0;
  const tookUs = hasRecovered ? longestWaitUs(monitor as Progress, overdue.window!.id) : null;
  return answerMiss(run, overdue, tookUs, run.waivers.suggest(unwaived.map(({ waiver }) => waiver)));
}

function omittedFact(obligation: Obligation, omitted: readonly OperationGroup[]): SeedFact {
  const message =
    `${obligation.property} retries at most ${MOST_UNTRIED} groups of operations that no client has tried since the faults. ` +
    `It left out ${omitted.length}, such as ${omitted[0]!.name}. To check them, use fewer keys or increase 'run.settle'`;
  return { kind: 'not-covered', property: obligation.property, message, hasTooManyKeys: true };
}
