import { assert } from '../../base/assert.ts';
import type { Core } from '../core.ts';
import { nodeEvent, type SimulationEvent, START } from '../events/event.ts';
import type { Microseconds, NodeId } from '../message.ts';
import type { Network } from '../network/network.ts';
import type { Outbox } from '../network/outbox.ts';
import type { TimerService } from '../time/timer-service.ts';
import type { DeployedVersion } from './deployed-version.ts';
import { Deployments } from './deployments.ts';
import type { Executor } from './executor.ts';
import type { Machine } from './machine.ts';

/** Marks a `START` event that also restores the power of its node. */
const ENDS_CRASH = 1;

/**
 * Crashes, restarts, pauses and resumes processes. Faults are reference-counted: each fault places a hold on the node,
 * and the process restarts or resumes when the last hold is released.
 */
export class Lifecycle {
  readonly deployments = new Deployments();
  private readonly core: Core;
  private readonly executor: Executor;
  private readonly network: Network;
  private readonly outbox: Outbox;
  private readonly timers: TimerService;

  constructor(core: Core, executor: Executor, network: Network, outbox: Outbox, timers: TimerService) {
    this.core = core;
    this.executor = executor;
    this.network = network;
    this.outbox = outbox;
    this.timers = timers;
  }

  /**
   * Increments the number of faults that keep the node down. If the node is running a handler, the handler's remaining
   * effects are discarded and the node crashes when the handler returns.
   */
  crash(node: NodeId, ending: 'crash' | 'killed' = 'crash'): void {
    const machine = this.core.machines[node]!;
    machine.downHolds += 1;
    if (ending === 'crash') this.cutPower(machine);
    if (machine.process === null) {
      if (ending === 'crash') this.executor.crashIdleSystem(machine);
      return;
    }
    if (!machine.doomed || ending === 'crash') machine.ending = ending;
    if (this.core.active !== null && this.core.active === machine.host) {
      machine.doomed = true;
      machine.host!.isOpen = false;
      // The page cache cannot undo the writes that the rest of the handler makes.
      if (ending === 'crash' || machine.system?.keepsWrites !== true) machine.disk.journal.keepBack();
    } else {
      this.executor.kill(machine);
    }
  }

  private cutPower(machine: Machine): void {
    machine.powerCuts += 1;
    // The host may refuse connections again later, but the data that it had left to deliver is gone.
    machine.orphanedSockets &&= { type: machine.orphanedSockets.type };
    this.network.cutPower(machine.id);
  }

  /**
   * Crashes the node like `crash`, and replaces its disk. If the process is already down, the replacement counts as
   * another crash.
   */
  crashWithDisk(node: NodeId, exchange: 'empty' | 'backup'): void {
    const machine = this.core.machines[node]!;
    machine.exchange = exchange;
    const wasDown = machine.process === null;
    this.crash(node);
    if (wasDown) this.executor.kill(machine);
  }

  /** Ends a crash. The host gets its power back even if another fault keeps the process down. */
  restart(node: NodeId): void {
    const machine = this.core.machines[node]!;
    machine.powerCuts = Math.max(0, machine.powerCuts - 1);
    this.release(node);
  }

  /** Handles a `START` event. */
  start({ node, incarnation }: SimulationEvent): void {
    if (incarnation === ENDS_CRASH) this.restart(node as NodeId);
    else this.release(node as NodeId);
  }

  /** Releases one hold on a process, and starts the process if that was the last. */
  release(node: NodeId): void {
    const machine = this.core.machines[node]!;
    machine.downHolds -= machine.hasQuit ? 2 : 1;
    machine.hasQuit = false;
    this.startIfFree(machine);
  }

  withoutStarting(nodes: readonly NodeId[], action: () => void): void {
    const machines = nodes.map((node) => this.core.machines[node]!);
    for (const machine of machines) machine.downHolds += 1;
    action();
    for (const machine of machines) {
      machine.downHolds -= 1;
      this.startIfFree(machine);
    }
  }

  private startIfFree(machine: Machine): void {
    if (machine.process === null && machine.downHolds === 0 && machine.pauseHolds === 0) this.executor.boot(machine);
  }

  /** Installs a version, which takes effect at the next process start. */
  deploy(node: NodeId, version: DeployedVersion): void {
    const machine = this.core.machines[node]!;
    machine.versions.push(version);
    this.deployments.installed(version.deployment, machine);
    this.core.tookEffect('release-installed');
  }

  /** Rolls back a version. Returns false if it is not installed on the node. */
  withdraw(node: NodeId, deployment: number): boolean {
    const { versions } = this.core.machines[node]!;
    const index = versions.findIndex((version) => version.deployment === deployment);
    if (index < 0) return false;
    versions.splice(index, 1);
    this.deployments.withdrawn(deployment, this.core.machines[node]!);
    this.core.tookEffect('release-rolled-back');
    return true;
  }

  /** Crashes the process and restarts it after a delay. */
  restartAfter(node: NodeId, delay: Microseconds): void {
    this.crash(node);
    if (delay === 0) this.restart(node);
    else this.core.push(nodeEvent(this.core.time + delay, START, node, ENDS_CRASH));
  }

  /** Lets a process act on a signal or a clock jump, as soon as no handler is running and it is not paused. */
  wake(machine: Machine): void {
    this.timers.set(machine, 'Signal', 0);
  }

  /** Pauses the process. Its disk and its operating system keep working, and other events wait until it resumes. */
  pause(node: NodeId): void {
    const machine = this.core.machines[node]!;
    machine.pauseHolds += 1;
    if (machine.pauseHolds > 1) return;
    this.core.report(node, { kind: 'pause' });
    machine.process?.onPause?.();
  }

  /**
   * Decrements the number of faults that keep the node paused. On resuming, the node handles completed syncs, sends its
   * held messages and then processes its backlog.
   */
  resume(node: NodeId): void {
    const machine = this.core.machines[node]!;
    assert(machine.pauseHolds > 0, 'only a paused node is resumed');
    machine.pauseHolds -= 1;
    if (machine.pauseHolds > 0) return;
    machine.process?.onResume?.();
    this.core.report(node, { kind: 'resume' });
    this.outbox.resume(machine);
    // The resume may have triggered a fault that paused the node again.
    if (machine.pauseHolds > 0) return;
    if (machine.process === null) {
      this.startIfFree(machine);
      return;
    }
    const { backlog } = machine;
    machine.backlog = [];
    const hasMissedInput = machine.system?.hasMissedInput === true;
    if (hasMissedInput) this.timers.set(machine, 'Resume', 0);
    if (hasMissedInput || backlog.some(({ type }) => type !== null)) this.core.tookEffect('inbox-filled');
    if (machine.missedSync) {
      machine.missedSync = false;
      this.outbox.release(machine);
    }
    // What the process had already begun comes first, and is not processed a second time.
    const { eventLoop } = machine;
    const begun = new Set(backlog.filter((event) => eventLoop?.hasQueued(event)));
    for (const event of new Set([...begun, ...backlog])) {
      if (event.timer !== null) {
        this.timers.requeue(event);
      } else {
        event.time = this.core.time;
        this.core.pushFirst(event);
      }
      if (begun.has(event)) eventLoop!.keep(event);
    }
  }
}
