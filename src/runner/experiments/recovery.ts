// After the faults end, every operation must work again, unless the scenario or the protocol says that it may stop.

import { groupBy } from '../../collections/maps.js';
import type { Microseconds } from '../../sim/message.js';
import { instant } from '../../text/quantities.js';
import { type FactKind, severityOf } from '../../verdicts/table.js';
import type { ClientOperation } from '../../workloads/history-recorder.js';
import type { Interruptible } from '../turns.js';
import { isExcused, kindOfStop } from '../verdict/stops.js';
import type { Continuation } from './continuation.js';
import { type Budget, budgetOf, furtherRetriesUs } from './goal.js';
import { includes, isSuccess, type OperationGroup, typesOf, widestOf } from './operation-groups.js';
import { extraTimeUs, type Question } from './question.js';
import { Retries } from './retries.js';
import { describeStopped, namesOf, type StoppedGroup } from './stop-wording.js';

/** Finds out whether the operations that had not succeeded at the end of a run ever do. */
export class Recovery {
  /** The groups that have stopped for good without an excuse. */
  readonly unexcused: OperationGroup[] = [];
  private readonly run: Continuation;
  private readonly question: Question;
  private readonly budget: Budget;
  /** The groups that do not work without the faults either. Null until the control has run. */
  private stoppedInControl: ReadonlySet<OperationGroup> | null = null;

  constructor(run: Continuation, question: Question) {
    this.run = run;
    this.question = question;
    this.budget = budgetOf(run.scenario);
  }

  /** Returns true if everything works that has to. */
  *check(groups: readonly OperationGroup[]): Interruptible<boolean> {
    const { run, budget } = this;
    const doubted = groups.filter((group) => this.isInDoubt(group, 0));
    const works = yield* this.checkRequired(doubted.filter((group) => !this.isDeclared(group)));
    // The declared groups come last, so that they cannot use up the time of the others.
    const declared = new Retries(
      run,
      doubted.filter((group) => this.isDeclared(group)),
    );
    yield* declared.untilStuck(budget.recoveryPeriodUs, budget.recoveryPeriodUs);
    this.report(widestOf(declared.open).map((group) => this.stopOf(group, declared.open)));
    return works;
  }

  private *checkRequired(groups: readonly OperationGroup[]): Interruptible<boolean> {
    const { run, question } = this;
    const { recoveryPeriodUs, waitUs } = this.budget;
    const retries = new Retries(run, groups);
    yield* retries.untilStuck(recoveryPeriodUs, waitUs);
    retries.open = retries.open.filter((group) => this.isInDoubt(group, recoveryPeriodUs));
    const slow = widestOf(retries.open);
    if (slow.length === 0) return true;

    const fails = (each: StoppedGroup) => severityOf(kindOfStop({ ...each.stop, implied: null })) === 'fail';
    const early = yield* this.stopsOf(retries);
    const furtherUs = Math.max(0, ...early.map(({ stop }) => furtherRetriesUs(stop, this.budget)));
    let isDecided = furtherUs === 0 || (yield* retries.untilStuck(furtherUs, waitUs));
    const failing = (yield* this.stopsOf(retries)).filter(fails);
    const extraUs = Math.max(0, ...failing.map(({ stop }) => extraTimeUs(question, stop, run.scenario)));
    if (isDecided && extraUs > 0) isDecided = yield* retries.untilStuck(extraUs, waitUs);

    const stops = yield* this.stopsOf(retries);
    const now = instant(run.simulation.now());
    if (!isDecided) {
      const message = `the retries of ${namesOf(widestOf(retries.open))} had not finished at ${now}`;
      this.say(
        question.isImplied ? 'not-covered' : 'undecided',
        `${message}. Use fewer keys, or increase 'run.settle'`,
      );
    } else if (retries.open.length === 0) {
      this.say(
        'needed-more-time',
        `the run was continued until ${now}, because ${namesOf(slow)} had not succeeded before`,
      );
    } else this.report(stops);
    return stops.length === 0;
  }

  private *stopsOf({ open }: Retries): Interruptible<readonly StoppedGroup[]> {
    if (open.length === 0 || !this.run.canContinue) return [];
    this.stoppedInControl ??= yield* this.tryWithoutFaults(open);
    const stops = widestOf(open).map((group) => this.stopOf(group, open));
    // A program may give up a process after an unknown outcome, as Jepsen does, and go on under another name.
    return stops.filter(({ group, stop }) => group.thread === undefined || !stop.isUnconfirmed);
  }

  /** Returns the groups that do not work in some control. */
  private *tryWithoutFaults(groups: readonly OperationGroup[]): Interruptible<ReadonlySet<OperationGroup>> {
    const { run, question } = this;
    const stopped = new Set<OperationGroup>();
    for (let offset = 0; offset < question.controls && stopped.size < groups.length; offset += 1) {
      const control = run.tolerance === 'exceeded' ? null : yield* run.control(offset);
      for (const group of control === null ? groups : yield* this.stoppedIn(control, groups)) stopped.add(group);
    }
    return stopped;
  }

  private *stoppedIn(
    control: Continuation,
    groups: readonly OperationGroup[],
  ): Interruptible<readonly OperationGroup[]> {
    const { history } = control.observers;
    const endedWell = (group: OperationGroup) =>
      !history.inFlight.some((each) => includes(control, group, each)) &&
      (history.findLast((each) => includes(control, group, each))?.outcome ?? 'ok') === 'ok';
    const retries = new Retries(control, control.canRetry ? groups : groups.filter((group) => !endedWell(group)));
    yield* retries.untilStuck(this.budget.controlUs, this.budget.waitUs);
    return retries.open;
  }

  private stopOf(group: OperationGroup, open: readonly OperationGroup[]): StoppedGroup {
    const { run, question, budget } = this;
    const { history } = run.observers;
    const recentlyUs = Math.max(run.endUs + 1, run.simulation.now() - budget.retriesUs / 2);
    const isRejection = (each: ClientOperation) => each.outcome === 'fail' && includes(run, group, each);
    const lastSuccess = history.findLast((each) => isSuccess(run, group, each));
    const stop = {
      isDeclared: this.isDeclared(group),
      tolerance: run.tolerance,
      hasDeadline: question.isUnconditional,
      implied: question.isImplied ? question.property : null,
      worksWithoutFaults: this.stoppedInControl?.has(group) === false,
      isRejected: history.findLast(isRejection, recentlyUs) !== undefined,
      hasNeverWorked: lastSuccess === undefined,
      isUnconfirmed: !this.wasTriedSince(group, run.canRetry ? run.endUs : recentlyUs),
      isDemanded: question.isListed && this.stopsReadsOrUpdates(group, open),
    };
    return { group, stop, lastSuccess };
  }

  /** Whether this group and other open ones amount to all reads or all updates. */
  private stopsReadsOrUpdates(group: OperationGroup, open: readonly OperationGroup[]): boolean {
    const { observers, outageRule } = this.run;
    const isWhole = ({ key, client }: OperationGroup) => key === undefined && client === undefined;
    if (!isWhole(group)) return false;
    const stopped = open.filter(isWhole).flatMap(({ types }) => types);
    const classes = groupBy(observers.history.latestOperations, outageRule.isWrite);
    return typesOf(classes.get(outageRule.isWrite(group.latest))!).every((f) => stopped.includes(f));
  }

  /** A group is also declared if all its operations are, as when the only key may stop. */
  private isDeclared(group: OperationGroup): boolean {
    const { run } = this;
    const isRequired = (each: ClientOperation) => includes(run, group, each) && !run.excuses.coversOperation(each);
    return !isRequired(group.latest) && run.observers.history.findLast(isRequired) === undefined;
  }

  /**
   * Clients that choose their own operations may never repeat one. Its failure then matters only if it came at least
   * `graceUs` after the faults had ended.
   */
  private isInDoubt(group: OperationGroup, graceUs: Microseconds): boolean {
    return this.run.canRetry || this.wasTriedSince(group, this.run.scenario.run.forUs + graceUs);
  }

  private wasTriedSince(group: OperationGroup, timeUs: Microseconds): boolean {
    const { run } = this;
    const { history, remaining } = run.observers;
    const isDeclared = this.isDeclared(group);
    const isAttempt = (each: ClientOperation) =>
      includes(run, group, each) &&
      remaining.clients.includes(each.client) &&
      run.excuses.coversOperation(each) === isDeclared;
    return history.findLast(isAttempt, timeUs) !== undefined || history.inFlight.some(isAttempt);
  }

  private report(stops: readonly StoppedGroup[]): void {
    const { run, question } = this;
    if (!run.canContinue) return;
    this.unexcused.push(...stops.filter(({ stop }) => !isExcused(stop)).map(({ group }) => group));
    const excuses = this.unexcused.map(({ excuse }) => excuse);
    for (const [kind, same] of groupBy(stops, ({ stop }) => kindOfStop(stop)))
      run.observers.judge.report({ kind, property: question.property, ...describeStopped(run, same, excuses) });
  }

  private say(kind: FactKind, message: string): void {
    if (this.run.canContinue) this.run.observers.judge.report({ kind, property: this.question.property, message });
  }
}
