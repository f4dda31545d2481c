import { beyondTolerance } from '../../checkers/liveness/not-checked.js';
import { progress } from '../../checkers/liveness/progress.js';
import { readsConverge } from '../../checkers/liveness/reads-converge.js';
import type { ClientOperation } from '../../workloads/history-recorder.js';
import { isFailure } from '../liveness/judge.js';
import type { Answer, Overdue } from '../liveness/ledger.js';
import { type Obligation, obligationOf } from '../liveness/obligation.js';
import { excessOf } from '../liveness/tolerance.js';
import type { Interruptible } from '../turns.js';
import type { ExtraTime } from './extra-time.js';
import { extentOf, includes, MOST_UNTRIED, type OperationGroup, openGroups } from './operation-groups.js';
import { Recovery } from './recovery.js';
import { uncheckedResults } from './retry-results.js';
import { checkSilentServers } from './silent-servers.js';

/** The property that asks whether operations work again, if the scenario has one. */
function obligationOfOperations({ scenario }: ExtraTime): Obligation | null {
  const obligations = [progress, readsConverge].flatMap(({ name }) => obligationOf(name, scenario) ?? []);
  return obligations.find(({ source }) => source !== 'implied') ?? obligations[0] ?? null;
}

/** Checks that the operations work again. */
export function* retryOperations(run: ExtraTime): Interruptible<readonly Answer[]> {
  const { checker, remaining } = run.observers;
  const obligation = obligationOfOperations(run);
  if (obligation === null || remaining.clients.length === 0) return [];
  if (checker.violations.some(({ property }) => property === obligation.property)) return [];
  const fromUs = run.simulation.now();
  const recovery = new Recovery(run, obligation);
  const isOnlyReads = obligation.property === readsConverge.name;
  const { open, omitted } = openGroups(run, isOnlyReads);
  const works = yield* recovery.check(open);
  const waiver = isOnlyReads ? null : whyAllAreWaived(run, recovery.beyondTolerance);
  if (waiver !== null) run.observers.liveness.checks.waive(progress.name, waiver);
  const untried = works && omitted.length > 0 ? [answerOmitted(obligation, omitted)] : [];
  const silent = works && !isOnlyReads ? yield* checkSilentServers(run, obligation) : [];
  const hasNewResults = run.simulation.now() > fromUs && run.canContinue && !recovery.answers.some(isFailure);
  const unchecked = hasNewResults ? uncheckedResults(run, open, fromUs) : [];
  const missed = run.ledger.overdue.map((overdue) => explainMiss(run, overdue, recovery.unwaived));
  return [...untried, ...unchecked, ...missed, ...recovery.answers, ...silent];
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
function explainMiss({ waivers }: ExtraTime, overdue: Overdue, stopped: readonly OperationGroup[]): Answer {
  const hasLostOnlyKeys = stopped.length > 0 && stopped.every((group) => extentOf(group) === 'key');
  const remedy = waivers.suggest(stopped.map(({ waiver }) => waiver));
  const message = [overdue.violation.message, remedy ?? []].flat().join(' ');
  return { overdue, evidence: [{ kind: 'retried', hasLostOnlyKeys }], report: { message } };
}

function answerOmitted(obligation: Obligation, omitted: readonly OperationGroup[]): Answer {
  const message =
    `${obligation.property} retries at most ${MOST_UNTRIED} groups of operations that no client has tried since the faults. ` +
    `It left out ${omitted.length}, such as ${omitted[0]!.name}. To check them, use fewer keys or increase 'run.settle'`;
  return { obligation, evidence: [{ kind: 'left-out' }], report: { message, hasTooManyKeys: true } };
}
