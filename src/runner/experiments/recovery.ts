// After the faults end, every operation that works without them must work again.
import { seconds } from '../../checkers/wording.js';
import type { Microseconds } from '../../sim/message.js';
import type { ClientOperation } from '../../workloads/history-recorder.js';
import type { SeedFact } from '../checks/violations.js';
import type { Interruptible } from '../turns.js';
import type { Continuation } from './continuation.js';
import type { Controls } from './control.js';
import { type Budget, budgetOf, type Goal, pursue } from './goal.js';
import { ALL_OPERATIONS, includes, type OperationGroup, successOf } from './operation-groups.js';
import { canRetry, retrying } from './retries.js';

type Outcome = Omit<SeedFact, 'property'>;

/** Finds out whether the operations that had not succeeded at the end of a run ever do. */
export class Recovery {
  private readonly run: Continuation;
  private readonly controls: Controls;
  private readonly budget: Budget;
  private readonly fromUs: Microseconds;

  constructor(run: Continuation, controls: Controls) {
    this.run = run;
    this.controls = controls;
    this.budget = budgetOf(run.scenario);
    this.fromUs = run.simulation.now();
  }

  /** Tries one group at a time, so that each gets enough attempts to rule out chance. Returns true if all work. */
  *check(groups: readonly OperationGroup[], property: string): Interruptible<boolean> {
    const { run } = this;
    const failing: OperationGroup[] = [];
    // The time spent on a failing group does not count, because an excused group must not hide another.
    let untilUs = this.fromUs + this.budget.retriesUs;
    for (const group of groups) {
      const goal = goalOf(run, group, this.fromUs);
      if (goal.isReached() || failing.some((wider) => includes(wider, group.latest))) continue;
      const startUs = run.simulation.now();
      if (startUs >= untilUs) {
        const message = `${property} had no time to retry every operation that had failed, such as ${group.name}`;
        run.observers.judge.report({ kind: 'not-covered', property, message });
        return false;
      }
      const outcome = yield* this.examine(group, goal);
      if (outcome !== null && run.canContinue) run.observers.judge.report({ ...outcome, property });
      if (!run.canContinue) return false;
      if (outcome === null || goal.isReached()) continue;
      if (failing.length === 0) untilUs += run.simulation.now() - startUs;
      failing.push(group);
    }
    return failing.length === 0;
  }

  /** The controls come before the long wait, which is then needed only if the seed is about to fail. */
  private *examine(group: OperationGroup, goal: Goal): Interruptible<Outcome | null> {
    const { run, controls } = this;
    const { deadlineUs, retriesUs } = this.budget;
    if (!this.isInDoubt(group, 0)) return null;
    const waitedUs = canRetry(run) ? 0 : run.simulation.now() - this.fromUs;
    if (yield* pursue(run, goal, deadlineUs - waitedUs)) return null;
    if (!run.canContinue || !this.isInDoubt(group, deadlineUs)) return null;
    const worksInControl = yield* this.worksIn(yield* controls.withPermanentFaults(), group);
    if (!worksInControl && (yield* this.worksIn(yield* controls.withoutFaults(), group)))
      return { kind: 'same-in-control', message: `${group.name} no longer succeed, because of the permanent faults` };
    // A correct system may reject most operations, for example under contention.
    if (!worksInControl && this.isRejected(group))
      return {
        kind: 'same-in-control',
        message: `${group.name} were rejected for at least ${seconds(deadlineUs)} after the run had ended, but no fault is the cause`,
      };
    if (yield* pursue(run, goal, retriesUs - deadlineUs)) {
      const message = `${group.name} worked again only at about ${seconds(run.simulation.now())}, after the run had ended`;
      return { kind: 'needed-more-time', message };
    }
    return this.describeFailure(group, worksInControl);
  }

  /**
   * Clients that choose their own operations may never repeat one. Its failure then matters only if it came at least
   * `graceUs` after the faults had ended.
   */
  private isInDoubt(group: OperationGroup, graceUs: Microseconds): boolean {
    return canRetry(this.run) || this.wasTriedSince(group, this.run.scenario.run.forUs + graceUs);
  }

  private wasTriedSince(group: OperationGroup, timeUs: Microseconds): boolean {
    const { history } = this.run.observers;
    const isWaiting = (each: ClientOperation) => each.outcome === null && includes(group, each);
    return history.findLast((each) => includes(group, each), timeUs) !== undefined || history.inFlight.some(isWaiting);
  }

  private isRejected(group: OperationGroup): boolean {
    const isRejection = (each: ClientOperation) => each.outcome === 'fail' && includes(group, each);
    return this.run.observers.history.findLast(isRejection, this.fromUs + 1) !== undefined;
  }

  private *worksIn(control: Continuation | null, group: OperationGroup): Interruptible<boolean> {
    if (control === null) return false;
    const { history } = control.observers;
    const latest = canRetry(control) ? undefined : history.findLast((each) => includes(group, each));
    if (latest?.outcome === 'ok') return true;
    return yield* pursue(control, goalOf(control, group, control.simulation.now()), this.budget.deadlineUs);
  }

  private describeFailure(group: OperationGroup, worksInControl: boolean): Outcome {
    const { run, controls, budget } = this;
    const nowUs = run.simulation.now();
    const last = run.observers.history.findLast(successOf(run, group));
    const later = run.observers.history.operations.filter(
      (each) => includes(group, each) && (each.endedUs ?? nowUs) > (last?.endedUs ?? -1),
    );
    const past = last === undefined ? 'They never worked' : `They last worked at ${seconds(last.endedUs!)}`;
    const comparison = worksInControl ? `They work in the same seed ${controls.name}` : 'No fault is the cause';
    const account = `${past}, although the run was continued until ${seconds(nowUs)}. ${comparison}`;
    if (!this.wasTriedSince(group, nowUs - budget.retriesUs / 2)) {
      const message = `${group.name} may have stopped working, but the clients did not keep trying them. ${past}`;
      return { kind: 'not-retried', message };
    }
    if (this.isRejected(group))
      return { kind: 'always-rejected', message: `${group.name} are all rejected. ${account}` };
    if (last === undefined && !worksInControl)
      return { kind: 'never-worked', message: `${group.name} get no result. ${account}` };
    const first = later.find(({ outcome }) => outcome !== 'fail') ?? group.latest;
    const retried = later.find(({ invokedUs }) => invokedUs >= run.scenario.run.forUs) ?? first;
    const cited = [...new Set([last ?? first, first, retried])];
    return {
      kind: 'stopped-working',
      message: `${group.name} ${last === undefined ? 'get no result' : 'stopped working'}. ${account}.`,
      nodes: [retried.client],
      // If nothing works, the report shows what the servers repeat instead of single operations.
      evidence: () =>
        group.name === ALL_OPERATIONS
          ? []
          : cited.map(({ client, endedUs, invokedUs }) => ({ node: client, atUs: endedUs ?? invokedUs })),
    };
  }
}

function goalOf(run: Continuation, group: OperationGroup, afterUs: Microseconds): Goal {
  const isSuccess = successOf(run, group);
  return {
    isReached: () => run.observers.history.findLast(isSuccess, afterUs + 1) !== undefined,
    retry: retrying(run, group),
  };
}
