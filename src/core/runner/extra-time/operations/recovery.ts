// After the faults end, every operation must work again, unless the scenario or the protocol says that it may stop.

import { instant } from '../../../base/text/quantities.ts';
import type { Microseconds } from '../../../sim/message.ts';
import type { ClientOperation } from '../../../workloads/history-recorder.ts';
import type { Snapshot } from '../../checks/check-log.ts';
import { givesOnlyNote, isFailure, judge } from '../../liveness/judge.ts';
import type { Answer } from '../../liveness/ledger.ts';
import type { Obligation, ObligationEvidence, ObligationRecord, Stop } from '../../liveness/obligation.ts';
import type { Interruptible } from '../../turns.ts';
import type { ExtraTime } from '../extra-time.ts';
import { describeStopped, namesOf, type StoppedGroup } from '../stop-wording.ts';
import { extentOf, includes, isSuccess, type OperationGroup, typesOf, widestOf } from './groups.ts';
import { Retries } from './retries.ts';

/** Finds out whether the operations that had not succeeded at the end of a run ever do. */
export class Recovery {
  readonly answers: (Answer & ObligationRecord)[] = [];
  /** The groups that have stopped for good without a waiver. */
  readonly unwaived: OperationGroup[] = [];
  /** The groups that have stopped for good, because the permanent faults exceed what the protocol tolerates. */
  readonly beyondTolerance: OperationGroup[] = [];
  /** The groups that did not succeed within a recovery period, but did later. */
  slow: readonly OperationGroup[] = [];
  /** The groups that work neither in the run nor in the control. */
  unsupported: readonly OperationGroup[] = [];
  private readonly run: ExtraTime;
  private readonly obligation: Obligation;
  /** The groups that have stopped, and that the control does not serve either. */
  private stoppedAnyway: readonly OperationGroup[] = [];
  /** The groups that were open after the first recovery period, and the state at that time. */
  private first: { readonly groups: readonly OperationGroup[]; readonly seen: Snapshot } | null = null;

  constructor(run: ExtraTime, obligation: Obligation) {
    this.run = run;
    this.obligation = obligation;
  }

  /** Returns true if everything works that has to. */
  *check(groups: readonly OperationGroup[]): Interruptible<boolean> {
    const { run } = this;
    const doubted = groups.filter((group) => this.isInDoubt(group, 0));
    const stops = yield* this.checkRequired(doubted.filter((group) => !this.isDeclared(group)));
    if (stops.some(isFailure)) return false;
    // The declared groups come last, so that they cannot use up the time of the others.
    const declared = new Retries(
      run,
      doubted.filter((group) => this.isDeclared(group)),
    );
    yield* declared.untilStuck(run.limits.recoveryPeriodUs, run.limits.recoveryPeriodUs);
    this.answerStops(widestOf(declared.open).map((group) => this.stopOf(group, declared.open)));
    return stops.length === 0;
  }

  private *checkRequired(groups: readonly OperationGroup[]): Interruptible<readonly StoppedGroup[]> {
    const { run, obligation } = this;
    const { recoveryPeriodUs, giveUpUs, horizonUs } = run.limits;
    const retries = new Retries(run, groups);
    yield* retries.untilStuck(recoveryPeriodUs, horizonUs);
    retries.open = retries.open.filter((group) => this.isInDoubt(group, recoveryPeriodUs));
    const slow = widestOf(retries.open);
    if (slow.length === 0) return [];

    this.first = { groups: slow, seen: run.observers.checker.snapshot() };
    // Under load, some transactions always abort. One that is still rejected must therefore succeed alone.
    const isAlone = this.stopsOf(retries).every(({ stop }) => stop.isRejected);
    const retryFor = (lengthUs: Microseconds) =>
      isAlone ? run.quietly(retries.untilStuck(lengthUs, horizonUs)) : retries.untilStuck(lengthUs, horizonUs);
    const isInQuestion = this.stopsOf(retries).some((each) => !givesOnlyNote(each));
    let isDecided = !isInQuestion || (yield* retryFor(giveUpUs - recoveryPeriodUs));
    if (isInQuestion && run.canContinue) this.unsupported = yield* this.unsupportedAmong(retries.open);
    if (isInQuestion && run.canContinue) this.stoppedAnyway = yield* this.stoppedAnywayAmong(retries);
    // An unlisted property gets as long as a listed one, so that listing it turns each warning into a failure.
    const listed: Obligation = { ...obligation, source: 'listed' };
    const mayFail = this.stopsOf(retries).some(({ evidence }) => isFailure({ obligation: listed, evidence }));
    if (isDecided && mayFail && this.needsHorizon) isDecided = yield* retryFor(Math.max(0, run.horizonUs - giveUpUs));

    const stops = this.stopsOf(retries);
    if (!isDecided && run.canContinue) {
      const names = namesOf(widestOf(retries.open));
      const message = `the retries of ${names} had not finished at ${instant(run.simulation.now())}. Use fewer keys, or increase 'run.settle'`;
      this.answers.push({ obligation, evidence: [{ kind: 'unknown' }], report: { message } });
    } else if (retries.open.length === 0) this.slow = slow;
    else this.answerStops(stops);
    return stops;
  }

  /** A written limit says how fast the system should be, and a missed default limit has had its horizon. */
  private get needsHorizon(): boolean {
    const { scenario, ledger } = this.run;
    const entries = scenario.expect.eventually.filter(({ property }) => property === this.obligation.property);
    return ledger.overdue.length === 0 && !entries.some(({ hasWrittenLimit }) => hasWrittenLimit);
  }

  private stopsOf({ open }: Retries): readonly StoppedGroup[] {
    if (!this.run.canContinue) return [];
    const stops = widestOf(open).map((group) => this.stopOf(group, open));
    // A program may give up a process after an unknown outcome, as Jepsen does, and go on under another name.
    return stops.filter(({ group, stop }) => group.thread === undefined || !stop.isUnconfirmed);
  }

  /** If an operation has never worked, only the control can tell whether an early fault broke it. */
  private *unsupportedAmong(open: readonly OperationGroup[]): Interruptible<readonly OperationGroup[]> {
    const { run } = this;
    const neverWorkedIn = (one: ExtraTime) => (group: OperationGroup) =>
      one.observers.history.findLast((each) => isSuccess(one, group, each)) === undefined;
    const groups = open.filter(neverWorkedIn(run));
    const control = groups.length === 0 ? null : yield* run.control();
    if (control === null) return groups;
    const retries = new Retries(control, groups.filter(neverWorkedIn(control)));
    yield* retries.untilStuck(run.limits.giveUpUs, run.limits.horizonUs);
    return retries.open;
  }

  /** A quota may run out, and a request may wait by design. Only the control can show that the faults are to blame. */
  private *stoppedAnywayAmong(retries: Retries): Interruptible<readonly OperationGroup[]> {
    const { run } = this;
    const { source } = this.obligation;
    const needsControl = ({ tolerance, isRejected, isWhole }: Stop) =>
      tolerance === 'tolerated' && (source === 'implied' || (isRejected && !(source === 'listed' && isWhole)));
    const groups = this.stopsOf(retries)
      .filter(({ stop }) => needsControl(stop))
      .map(({ group }) => group);
    const control = groups.length === 0 ? null : yield* run.control();
    if (control === null) return groups;
    const again = new Retries(control, groups);
    yield* again.untilStuck(run.limits.giveUpUs, run.limits.horizonUs);
    return again.open;
  }

  private stopOf(group: OperationGroup, open: readonly OperationGroup[]): StoppedGroup {
    const { run } = this;
    const { history } = run.observers;
    const recentlyUs = Math.max(run.endUs + 1, run.simulation.now() - run.limits.giveUpUs / 2);
    const isRejection = (each: ClientOperation) => each.outcome === 'fail' && includes(run, group, each);
    const lastSuccess = history.findLast((each) => isSuccess(run, group, each));
    const isWhole = this.stopsReadsOrUpdates(group, open);
    const isRejected = history.findLast(isRejection, recentlyUs) !== undefined;
    const stop: Stop = {
      kind: 'stopped',
      isDeclared: this.isDeclared(group),
      tolerance: run.toleranceFor(this.obligation.property),
      isWhole,
      isTotal: extentOf(group) === 'everything',
      isRejected,
      // A full store rightly rejects a new key, and the faults may only have changed which keys came first.
      isGuessed: isRejected && group.key !== undefined && lastSuccess === undefined,
      isUnconfirmed: !this.wasTriedSince(group, run.canRetry ? run.endUs : recentlyUs),
    };
    const evidence: ObligationEvidence[] = [stop];
    if (this.unsupported.includes(group)) evidence.push({ kind: 'control-never-works' });
    if (this.stoppedAnyway.includes(group)) evidence.push({ kind: 'control-no-better' });
    const seen = this.first?.groups.includes(group) ? this.first.seen : undefined;
    return { obligation: this.obligation, evidence, group, stop, lastSuccess, seen };
  }

  /** Whether this group and other open ones amount to all reads or all updates. */
  private stopsReadsOrUpdates(group: OperationGroup, open: readonly OperationGroup[]): boolean {
    const { observers, outageRule } = this.run;
    const isWhole = (each: OperationGroup) => ['everything', 'type'].includes(extentOf(each));
    if (!isWhole(group)) return false;
    const stopped = open.filter(isWhole).flatMap(({ types }) => types);
    const classes = Map.groupBy([group.latest, ...observers.history.latestOperations], outageRule.isWrite);
    return typesOf(classes.get(outageRule.isWrite(group.latest))!).every((f) => stopped.includes(f));
  }

  /** A group is also declared if all its operations are, as when the only key may stop. */
  private isDeclared(group: OperationGroup): boolean {
    const { run } = this;
    const isRequired = (each: ClientOperation) => includes(run, group, each) && !run.waivers.coversOperation(each);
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
      run.waivers.coversOperation(each) === isDeclared;
    return history.findLast(isAttempt, timeUs) !== undefined || history.inFlight.some(isAttempt);
  }

  /** Gives one answer for all the stops that have the same result. */
  private answerStops(stops: readonly StoppedGroup[]): void {
    const { run } = this;
    if (!run.canContinue) return;
    this.unwaived.push(...stops.filter((each) => !givesOnlyNote(each)).map(({ group }) => group));
    this.beyondTolerance.push(...stops.filter(({ stop }) => stop.tolerance === 'exceeded').map(({ group }) => group));
    const waivers = this.unwaived.map(({ waiver }) => waiver);
    for (const same of Map.groupBy(stops, judge).values()) this.answers.push(describeStopped(run, same, waivers));
  }
}
