import { progress } from '../../../checkers/liveness/progress.ts';
import type { Microseconds, NodeId } from '../../../sim/message.ts';
import type { ClientCommand } from '../../../workloads/client.ts';
import type { ClientOperation } from '../../../workloads/history-recorder.ts';
import { obligationOf } from '../../liveness/obligation.ts';
import type { Interruptible } from '../../turns.ts';
import type { ExtraTime } from '../extra-time.ts';
import { continueUntil } from '../goal.ts';
import { includes, isSuccess, type OperationGroup, widestOf } from './groups.ts';

/** Makes the clients try some groups of operations, and tracks which of them have succeeded. */
export class Retries {
  /** The groups that have not succeeded yet. */
  open: readonly OperationGroup[];
  private untried: readonly OperationGroup[];
  private readonly run: ExtraTime;
  private seenUntilUs: Microseconds;

  constructor(run: ExtraTime, groups: readonly OperationGroup[]) {
    this.run = run;
    this.open = groups;
    this.untried = groups;
    this.seenUntilUs = run.endUs + 1;
    this.update();
  }

  /**
   * Retries until nothing new has happened for `quietUs`, so that many groups get more time than a few.
   * Returns false if `mostUs` was too short for that.
   */
  *untilStuck(quietUs: Microseconds, mostUs: Microseconds): Interruptible<boolean> {
    const { run } = this;
    const limitUs = run.simulation.now() + mostUs;
    while (this.open.length > 0) {
      if (run.simulation.now() >= limitUs) return false;
      const before = this.work;
      const isReached = () => {
        this.update();
        return this.open.length === 0 || (run.canRetry && this.work < before);
      };
      if (!(yield* continueUntil(run, { isReached, retry: () => this.retry() }, quietUs))) break;
    }
    return true;
  }

  private get work(): number {
    return this.open.length + this.pending.length;
  }

  /** The groups that should be tried next, because no attempt at them has ended. */
  private get pending(): readonly OperationGroup[] {
    const widest = new Set(widestOf(this.open));
    return this.untried.filter((group) => widest.has(group));
  }

  private update(): void {
    const { run } = this;
    const ended = run.observers.history.endedSince(this.seenUntilUs);
    this.seenUntilUs = Math.max(this.seenUntilUs, run.simulation.now());
    this.open = this.open.filter((group) => !ended.some((each) => isSuccess(run, group, each)));
    this.untried = this.untried.filter((group) => !ended.some((each) => includes(run, group, each)));
  }

  /** Gives each group to at most one client, because contention could make all attempts fail. */
  private retry(): void {
    const { run, pending } = this;
    if (!run.canRetry) return;
    const unassigned = new Set(widestOf(this.open));
    const { clients } = run.observers.remaining;
    const first = Math.floor(run.draws.between(0, clients.length));
    for (const client of [...clients.slice(first), ...clients.slice(0, first)]) {
      const suits = (group: OperationGroup) => unassigned.has(group) && (group.client ?? client) === client;
      const others = [...unassigned].filter(suits);
      if (others.length === 0) continue;
      const group = pending.find(suits) ?? run.draws.pick(others);
      unassigned.delete(group);
      retry(run, client, {
        f: run.draws.pick(group.types),
        key: group.key,
        item: group.item,
        server: this.firstServer(),
      });
      // While the other clients are quiet, each operation runs alone.
      if (run.contacts.isQuiet) return;
    }
  }

  /** A client that always asks its nearest server would never find a new leader, which says nothing about the servers. */
  private firstServer(): NodeId | undefined {
    const { scenario, contacts, draws } = this.run;
    const isTied = scenario.clients.ask === 'nearest' && obligationOf(progress.name, scenario)?.hasDeadline === false;
    return isTied ? draws.pick([...contacts.servers]) : undefined;
  }
}

/** Makes a client try an operation as soon as it is free. */
export function retry(run: ExtraTime, client: NodeId, command: ClientCommand): void {
  const { simulation, scenario, observers, waivers } = run;
  const { recoveryPeriodUs } = run.limits;
  // An operation of the run itself must complete, unless it may rightly have stopped. No other may hold up its client.
  const isAnyOwed = run.tolerance !== 'unknown' && obligationOf(progress.name, scenario) !== null;
  const isInTheWay = (operation: ClientOperation) =>
    operation.client === client &&
    operation.invokedUs + recoveryPeriodUs < simulation.now() &&
    (operation.invokedUs > run.endUs || waivers.coversOperation(operation) || !isAnyOwed);
  const interrupts = !scenario.clients.isOpen && observers.history.inFlight.some(isInTheWay);
  run.tell(client, interrupts ? 'onCommand' : 'onRetry', command);
}
