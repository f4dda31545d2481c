import type { Core } from '../core.ts';
import { EXIT, nodeEvent, RESET, SHUTDOWN, SimulationEvent } from '../events/event.ts';
import type { Message, Microseconds, NodeId } from '../message.ts';
import type { Connections } from '../network/connections.ts';
import { PASS } from '../network/message-types.ts';
import type { Network } from '../network/network.ts';
import type { Transport } from '../network/transport.ts';
import type { Handler, ResetNotice } from '../node.ts';
import type { Executor } from './executor.ts';
import type { Lifecycle } from './lifecycle.ts';
import type { Machine, Shutdown } from './machine.ts';
import type { OrphanedSockets } from './operating-system.ts';

/** How long a process may take to stop gracefully. */
export const DEFAULT_GRACE_US: Microseconds = 30_000_000;

/** How often an exiting process checks whether its last writes are durable. */
const FLUSH_POLL: Microseconds = 1000;

/** Linux retransmits the FIN of a closed socket with a timeout that doubles, as often as tcp_orphan_retries says. */
const FIN = { firstWaitUs: 200_000, retries: 8 };

/**
 * Ends a process while its host stays up. The host closes the process's connections and refuses new connections until
 * the process restarts, so other nodes detect the failure after one network delay. In a crash, by contrast, other nodes
 * receive no notification.
 */
export class Termination {
  private readonly core: Core;
  private readonly executor: Executor;
  private readonly lifecycle: Lifecycle;
  private readonly network: Network;
  private readonly connections: Connections | null;
  /** The resets that may still be sent again. A crash of the sender replaces its `system`, which ends the attempts. */
  private readonly unacknowledged = new WeakMap<Message, { system: Machine['system']; retries: number }>();

  constructor(core: Core, executor: Executor, lifecycle: Lifecycle, network: Network, connections: Connections | null) {
    this.core = core;
    this.executor = executor;
    this.lifecycle = lifecycle;
    this.network = network;
    this.connections = connections;
  }

  /** Simulates SIGKILL. The node stays down until a matching call to `release`. */
  kill(node: NodeId): void {
    const machine = this.core.machines[node]!;
    this.closeSockets(machine);
    this.lifecycle.crash(node, 'killed');
  }

  /** Ends a `kill` or a `stop`. */
  release(node: NodeId): void {
    this.lifecycle.release(node);
  }

  /** Simulates SIGKILL for those processes of a node that have this name. The node itself stays up. */
  killProcesses(node: NodeId, name: string): void {
    const machine = this.core.machines[node]!;
    if (machine.process?.queueKill?.(name) !== true) return;
    this.core.tookEffect('process-killed');
    this.lifecycle.wake(machine);
  }

  /**
   * Simulates SIGTERM, followed by SIGKILL after the grace period. The node stays down until a matching call to
   * `release`.
   */
  stop(node: NodeId, graceUs: Microseconds): void {
    const machine = this.core.machines[node]!;
    machine.downHolds += 1;
    const deadline = this.core.time + graceUs;
    if (machine.process === null) this.closeSockets(machine);
    else if (machine.shutdown === null) this.beginShutdown(machine, deadline);
    else if (deadline < machine.shutdown.deadline && !machine.hasQuit) this.limitShutdown(machine, deadline);
  }

  private beginShutdown(machine: Machine, deadline: Microseconds): void {
    this.schedule(SHUTDOWN, machine, this.core.time);
    this.limitShutdown(machine, deadline);
  }

  private limitShutdown(machine: Machine, deadline: Microseconds): void {
    machine.shutdown = { deadline, barrier: machine.shutdown?.barrier ?? null };
    this.schedule(EXIT, machine, deadline);
  }

  /** Called when the process has finished its graceful shutdown. The process ends once all its writes are durable. */
  exit(machine: Machine): void {
    if (machine.shutdown?.barrier !== null) return;
    // The host of a program ends the program itself, and its handlers go on serving the operating system.
    machine.hasExited = machine.system === null && !machine.hasQuit;
    this.schedule(EXIT, machine, this.core.time);
  }

  /** Called when a process ends on its own. The node stays down until a fault restarts it. */
  quit(machine: Machine): void {
    if (machine.shutdown === null) {
      machine.hasQuit = true;
      machine.downHolds += 1;
      machine.shutdown = { deadline: Number.POSITIVE_INFINITY, barrier: null };
    }
    this.exit(machine);
  }

  /** Sends a connection reset to every other node after the process has ended. */
  closeConnections(machine: Machine, transport: Transport): void {
    // On a limited link, the send buffers are transmitted first. The reset, which repeats them, then queues behind them.
    for (const { to, message } of (machine.orphanedSockets as OrphanedSockets | null)?.unsent ?? [])
      if (this.network.touched(machine.id, to)?.queue.isLimited) transport.send(machine, to, message, PASS);
    for (const peer of this.core.machines) this.sendReset(machine, peer.id);
  }

  /**
   * Sends a connection reset. The reset is lost only if the link carries nothing, because TCP retransmission hides
   * other packet loss. If the reset closes a TCP connection, it is then sent again.
   *
   * @param refused the message to which the reset responds, if any
   */
  sendReset(from: Machine, to: NodeId, refused?: Message): void {
    const { process, incarnation, system } = this.core.machines[to]!;
    const isRetried = refused === undefined && system?.isConnectedTo?.(from.id) === true;
    if (process === null) return;
    const link = this.network.link(from.id, to);
    if (link.isDead) this.core.tookEffect('message-cut');
    else if ((link.trouble?.leastDelay ?? 0) > 0) this.core.tookEffect('message-delayed');
    if (link.isDead && !isRetried) return;
    const notice = from.orphanedSockets && { ...from.orphanedSockets, refused, incarnation: from.incarnation };
    const event = new SimulationEvent(0, 0, RESET, to, from.id, incarnation, false, notice, null, null);
    link.queue.load(null);
    link.follow(event, link.latency.quantile(from.faultRandom()));
    if (isRetried && notice !== null) this.unacknowledged.set(notice, { system: from.system, retries: 0 });
    if (link.isDead) this.retransmit(event);
    else this.core.push(event);
  }

  private retransmit(event: SimulationEvent): void {
    const attempts = this.unacknowledged.get(event.message!);
    if (attempts === undefined || attempts.retries === FIN.retries) return;
    this.core.tookEffect('message-cut');
    event.time += FIN.firstWaitUs << attempts.retries;
    attempts.retries += 1;
    this.core.push(event);
  }

  deliver(event: SimulationEvent): void {
    const machine = this.core.machines[event.node]!;
    if (machine.process === null || machine.incarnation !== event.incarnation) return;
    if (event.kind === EXIT) this.tryExit(event, machine, machine.shutdown!);
    else if (machine.hasExited) return;
    else if (machine.pauseHolds > 0 && !(event.kind === RESET && machine.system?.isConnectedTo?.(event.from as NodeId)))
      machine.backlog.push(event);
    else if (event.kind === SHUTDOWN) this.signal(event, machine);
    else if (machine.eventLoop?.queueIfBusy(event) !== true) this.reset(event, machine);
  }

  private signal(event: SimulationEvent, machine: Machine): void {
    this.core.count(event, 0);
    if (machine.process!.onShutdownSignal === undefined) this.exit(machine);
    else this.executor.handle(machine, 'onShutdownSignal');
  }

  private tryExit(event: SimulationEvent, machine: Machine, shutdown: Shutdown): void {
    const { core } = this;
    if (shutdown.barrier === null && core.time < shutdown.deadline) this.flush(machine);
    // A broken disk may have ended the process.
    if (machine.shutdown === null) return;
    const { forced, durable } = machine.disk.journal;
    shutdown.barrier ??= forced;
    if (core.time < shutdown.deadline && (durable < shutdown.barrier || machine.pauseHolds > 0)) {
      this.schedule(EXIT, machine, core.time + FLUSH_POLL);
      return;
    }
    core.count(event, 0);
    this.closeSockets(machine);
    machine.ending = machine.hasQuit ? 'exited' : 'stopped';
    this.executor.kill(machine, machine.hasQuit);
  }

  /** Syncs the unforced writes of a process that was asked to stop, unless an operating system keeps them anyway. */
  private flush(machine: Machine): void {
    if (machine.hasQuit || machine.system?.keepsWrites === true) return;
    machine.disk.journal.force();
    this.executor.afterWrites(machine);
  }

  private closeSockets(machine: Machine): void {
    machine.hasClosedPorts = true;
    if (machine.process !== null) machine.orphanedSockets = machine.process.orphanedSockets?.() ?? null;
  }

  private reset(event: SimulationEvent, machine: Machine): void {
    const peer = event.from as NodeId;
    const attempts = this.unacknowledged.get(event.message!);
    const isRetry = attempts !== undefined && attempts.retries > 0;
    if (isRetry && attempts.system !== this.core.machines[peer]!.system) return;
    const link = this.network.link(peer, machine.id);
    if (isRetry ? link.isDead : link.blocks > 0 || event.lost) {
      this.retransmit(event);
      return;
    }
    this.core.count(event, 0);
    const handler = machine.process!.onConnectionReset as Handler | undefined;
    const sent = event.message as (Message & { readonly incarnation: number }) | null;
    const notice: ResetNotice | undefined = sent
      ? { ...sent, hasRestarted: this.core.machines[peer]!.incarnation !== sent.incarnation }
      : undefined;
    if (handler !== undefined) this.executor.run(machine, handler, 'onConnectionReset', peer, notice);
    if (machine.isUp) this.connections?.notify(machine.id, peer, this.connections.breaks(machine.id, peer));
  }

  private schedule(kind: typeof SHUTDOWN | typeof EXIT, { id, incarnation }: Machine, at: Microseconds): void {
    this.core.push(nodeEvent(at, kind, id, incarnation));
  }
}
