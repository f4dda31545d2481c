import type { Core } from '../core.ts';
import { DISCONNECT, SimulationEvent } from '../events/event.ts';
import type { Listener } from '../listening/listener.ts';
import type { Message, Microseconds, NodeId } from '../message.ts';
import type { Executor } from '../process/executor.ts';

/** The delay before a node detects that a connection has broken (200 ms). */
export const DISCONNECT_TIMEOUT: Microseconds = 200_000;

/** The state of a bidirectional connection between two nodes. */
class Connection {
  /** The number of times the connection has broken. Messages sent before a break are never delivered after it. */
  breaks = 0;
  /** True if a message has been sent since the last break. */
  isOpen = false;
  /**
   * The number of connection failures that each endpoint has detected. Messages from an endpoint are lost until that
   * endpoint has detected every failure.
   */
  readonly known = new Map<NodeId, number>();
}

/**
 * Models TCP-like connections for protocols that request them. A connection delivers messages once and in order until
 * it breaks. A connection breaks when a message is lost or an endpoint crashes, and all messages in flight are then
 * dropped. Each live endpoint is notified after a delay, and its later messages use a new connection.
 */
export class Connections implements Listener {
  private readonly core: Core;
  private readonly executor: Executor;
  /** Connections indexed by the lower node ID and then by the higher one. */
  private readonly all = new Map<NodeId, Map<NodeId, Connection>>();

  constructor(core: Core, executor: Executor) {
    this.core = core;
    this.executor = executor;
  }

  private between(one: NodeId, other: NodeId): Connection {
    const [low, high] = one < other ? [one, other] : [other, one];
    const ofLow = this.all.get(low) ?? new Map<NodeId, Connection>();
    this.all.set(low, ofLow);
    const connection = ofLow.get(high) ?? new Connection();
    ofLow.set(high, connection);
    return connection;
  }

  /** Opens the connection for a send. Returns false if it is broken and the sender has not yet detected it. */
  tryOpen(from: NodeId, to: NodeId): boolean {
    const connection = this.between(from, to);
    if ((connection.known.get(from) ?? 0) < connection.breaks) return false;
    connection.isOpen = true;
    return true;
  }

  /** Returns the connection's break count, which each message records when it is sent. */
  breaks(from: NodeId, to: NodeId): number {
    return this.between(from, to).breaks;
  }

  /** Breaks the connection when a message is lost, which also drops all later messages. */
  onDrop(from: NodeId, to: NodeId, _message: Message, reason: string): void {
    if (from !== to && reason !== 'connection-lost') this.break(from, to);
  }

  /** Breaks all connections of a crashed process. */
  onCrash(node: NodeId): void {
    for (const peer of this.core.machines) {
      if (peer.id === node) continue;
      const connection = this.between(node, peer.id);
      this.break(node, peer.id);
      connection.known.set(node, connection.breaks);
    }
  }

  private break(one: NodeId, other: NodeId): void {
    const connection = this.between(one, other);
    if (!connection.isOpen) return;
    connection.isOpen = false;
    connection.breaks += 1;
    const ends = [
      [one, other],
      [other, one],
    ] as const;
    for (const [end, peer] of ends) {
      const { breaks } = connection;
      if (this.core.machines[end]!.process === null) {
        // The next process on that node starts with a new connection.
        connection.known.set(end, breaks);
        continue;
      }
      const at = this.core.time + DISCONNECT_TIMEOUT;
      this.core.push(new SimulationEvent(at, 0, DISCONNECT, end, peer, breaks, false, null, null, null));
    }
  }

  /** Handles the timeout after which an endpoint detects that its connection has broken. */
  expire(event: SimulationEvent): void {
    const machine = this.core.machines[event.node]!;
    if (machine.pauseHolds > 0) machine.backlog.push(event);
    else this.notify(machine.id, event.from as NodeId, event.connectionBreaks);
  }

  /**
   * Notifies an endpoint that its connection has broken, unless the endpoint already knows. An endpoint detects a
   * broken connection through a timeout, or when it receives the first message on the next connection.
   */
  notify(node: NodeId, peer: NodeId, breaks: number): void {
    const { known } = this.between(node, peer);
    if (breaks <= (known.get(node) ?? 0)) return;
    known.set(node, breaks);
    const machine = this.core.machines[node]!;
    for (let held = machine.outbox.first; held !== null; held = held.next) held.isOrphaned ||= held.to === peer;
    if (machine.hasExited) return;
    this.core.report(node, { kind: 'disconnect', disconnected: peer });
    if (machine.process?.onDisconnect !== undefined) this.executor.handle(machine, 'onDisconnect', peer);
  }
}
