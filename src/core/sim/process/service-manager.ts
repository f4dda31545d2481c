import type { Core } from '../core.ts';
import { nodeEvent, START } from '../events/event.ts';
import type { Listener } from '../listening/listener.ts';
import type { Microseconds, NodeId } from '../message.ts';
import type { ServicePlan } from '../node-plan.ts';
import type { Machine } from './machine.ts';

/** The mark with which a node reports that it is ready. */
export const READY = 'ready';

/** The time from an exit that a disk error has caused to the restart. */
export const RESTART_DELAY_US = 100_000;

/** The latest failure after which a restart policy has started a program again. */
export interface LastFailure {
  readonly message: string;
  /** The engine's time, which includes the start-up. */
  readonly atUs: Microseconds;
  /** How long the process had run. */
  readonly lifetimeUs: Microseconds;
  readonly delayUs: Microseconds;
}

/** Starts programs in the order of their dependencies, and restarts them after an exit, as systemd does. */
export class ServiceManager {
  /** By the name of the node. An exit without a failure removes the entry. */
  readonly lastFailures = new Map<string, LastFailure>();
  private readonly startedUs = new Map<NodeId, Microseconds>();
  private readonly core: Core;
  private readonly waiting = new Set<Machine>();
  private readonly ready = new Set<NodeId>();
  private readonly finished = new Set<NodeId>();
  /** The last failure of each node that has not become ready since. */
  private readonly failures = new Map<Machine, string>();
  /** The restarts that follow the end of the running process. Each of them releases one hold on its node. */
  private restarts: { readonly machine: Machine; readonly delayUs: Microseconds }[] = [];
  private isSettling = false;

  constructor(core: Core) {
    this.core = core;
  }

  listener(): Listener {
    return {
      onMark: (node, { name }) => {
        if (name === READY) this.reach(node, 'mark');
      },
      onRestart: (node) => this.startedUs.set(node, this.core.time),
      onCrash: (node) => this.onEnded(this.core.machines[node]!),
    };
  }

  /** Keeps a node that is about to start down until its dependencies are ready. */
  admit(machine: Machine): void {
    if (this.mayStart(machine)) return;
    machine.downHolds += 1;
    this.waiting.add(machine);
  }

  /** Notes how far a node's program has got. */
  reach(node: NodeId, stage: ServicePlan['readyAt']): void {
    const machine = this.core.machines[node]!;
    const readyAt = machine.plan.service?.readyAt;
    if (stage === 'finish') this.lastFailures.delete(machine.name);
    if (stage === 'finish' && (readyAt !== 'mark' || this.ready.has(node))) this.finished.add(node);
    else if (stage === readyAt) this.ready.add(node);
    else return;
    this.failures.delete(machine);
    this.startWaiting();
  }

  /** Notes that a program has survived its disk errors, so that they no longer explain an exit. */
  endExitWaiver(node: NodeId): void {
    this.core.machines[node]!.disk.health.waivesExit = false;
  }

  /** Notes that a program may have survived its disk errors. */
  doubtExitWaiver(node: NodeId): void {
    const { health } = this.core.machines[node]!.disk;
    if (health.waivesExit) health.waivesExit = 'in doubt';
  }

  onSettle(): void {
    this.isSettling = true;
    this.startWaiting();
  }

  /**
   * Starts a node again after its process has ended. The caller has placed a hold on the node.
   *
   * @param failure describes the exit, if the program has failed
   */
  restartAfterEnd(machine: Machine, delayUs: Microseconds, failure: string | null = null): void {
    if (failure !== null) this.noteFailure(machine, failure, delayUs);
    if (machine.process === null) this.release(machine, delayUs);
    else this.restarts.push({ machine, delayUs });
  }

  /** Describes each node that has not recovered from a failure, has never started, or is in a command or a record. */
  describeStuck(): readonly string[] {
    const failing = [...this.failures]
      .filter(([{ process, plan }]) => process === null || plan.service!.readyAt === 'mark')
      .map(([{ name }, failure]) => `${name} was still restarting after a failure: ${failure}`);
    const waiting = [...this.waiting].map((machine) => {
      const names = this.awaitedBy(machine).map(({ name }) => name);
      return `${machine.name} never started, because it was waiting for ${names.join(', ') || 'the settle phase'}. Check the 'ready' and 'after' of these roles, or increase 'run.settle'.`;
    });
    const commands = this.core.machines.flatMap(({ name, host }) =>
      (host?.programs[0]?.runningCommands?.() ?? []).map(
        (command) =>
          `${name} was still running '${command}' when the run ended. Increase 'run.settle', or end the command with & if it need not finish.`,
      ),
    );
    const lines = this.core.machines.flatMap(({ host }) => host?.programs[0]?.unreadLine?.() ?? []);
    return [...failing, ...waiting, ...commands, ...lines];
  }

  private noteFailure(machine: Machine, message: string, delayUs: Microseconds): void {
    const atUs = this.core.time;
    const lifetimeUs = atUs - (this.startedUs.get(machine.id) ?? 0);
    this.failures.set(machine, message);
    this.lastFailures.set(machine.name, { message, atUs, lifetimeUs, delayUs });
  }

  private onEnded(machine: Machine): void {
    this.ready.delete(machine.id);
    for (const { delayUs } of this.restarts.filter((each) => each.machine === machine)) this.release(machine, delayUs);
    this.restarts = this.restarts.filter((each) => each.machine !== machine);
  }

  private awaitedBy({ plan: { service } }: Machine): readonly Machine[] {
    const isStarting = (other: Machine) =>
      other.plan.service?.readyAt === 'mark' && (other.isUp || this.failures.has(other));
    return this.core.machines
      .filter((other) => service!.after.includes(other.id) || (service!.isFinalCheck && isStarting(other)))
      .filter(({ id }) => !this.ready.has(id) && !this.finished.has(id));
  }

  private mayStart(machine: Machine): boolean {
    const { service } = machine.plan;
    if (service === undefined) return true;
    return (this.isSettling || !service.isFinalCheck) && this.awaitedBy(machine).length === 0;
  }

  private startWaiting(): void {
    for (const machine of this.waiting) {
      if (!this.mayStart(machine)) continue;
      this.waiting.delete(machine);
      this.release(machine, 0);
    }
  }

  private release({ id }: Machine, delayUs: Microseconds): void {
    this.core.push(nodeEvent(this.core.time + delayUs, START, id));
  }
}
