import { nodeEvent, type SimulationEvent, SYNC } from './events/event.ts';
import { type EventQueue, SortedList } from './events/event-queue.ts';
import { TimingWheel } from './events/timing-wheel.ts';
import { RollingHash } from './hash.ts';
import type { FeedTable } from './listening/feed-table.ts';
import type { FaultEffect } from './listening/listener.ts';
import type { Observation } from './listening/observation.ts';
import type { Message, Microseconds, NodeId } from './message.ts';
import type { Machine } from './process/machine.ts';
import type { ProcessHost } from './process/process-host.ts';

/** State shared by the components of a simulation: virtual time, the event queue, machines, feeds and hashes. */
export class Core {
  time: Microseconds = 0;
  /** The host whose handler is running, or null between handlers. */
  active: ProcessHost | null = null;
  /** The number of deliveries, timeouts, syncs and faults so far. */
  events = 0;
  queue: EventQueue = new SortedList();
  /** The trace hash, which covers every event and observation. Equal hashes indicate identical runs. */
  readonly hash = new RollingHash();
  /** The hash of payloads and effects. This hash is updated only if `hashPayloads` is set. */
  readonly payloads = new RollingHash();
  /** The messages, timers, writes and observations caused by the current event, in order. Requires `hashPayloads`. */
  readonly effects: unknown[] = [];
  /** Fault schedule entries that fire when the current handler returns. */
  readonly deferred: number[] = [];
  /** Freezes a message or a written value. This field is null if they are not frozen. */
  readonly freeze: ((value: unknown) => void) | null;
  readonly hashPayloads: boolean;
  /** True if messages and writes need extra processing: they are frozen or hashed, or a node is Byzantine. */
  inspects: boolean;
  machines: readonly Machine[] = [];
  /** The identity that each node presents to its peers, or null if every node uses its real identity. */
  identities: NodeId[] | null = null;
  feeds!: FeedTable;
  private sequence = 0;
  /**
   * The sequence counter for overdue events. The counter's values sort before every sequence number that `push`
   * assigns.
   */
  private earlySequence = -(2 ** 30);

  constructor(freeze: Core['freeze'], hashPayloads: boolean) {
    this.freeze = freeze;
    this.hashPayloads = hashPayloads;
    this.inspects = freeze !== null || hashPayloads;
  }

  /** Turns on inspection of outgoing messages while any node is Byzantine. */
  setByzantine(isByzantine: boolean): void {
    this.inspects = this.freeze !== null || this.hashPayloads || isByzantine;
  }

  /** Allocates the next event sequence number. */
  nextSequence(): number {
    this.sequence += 1;
    return this.sequence;
  }

  /** Queues an event after all other events that are due at the same time. */
  push(event: SimulationEvent): void {
    this.sequence += 1;
    event.sequence = this.sequence;
    this.enqueue(event);
  }

  /**
   * Schedules the completion of a sync. This is a separate function because V8 inlines allocations in small functions.
   */
  pushSync(duration: Microseconds, node: NodeId, incarnation: number): void {
    this.push(nodeEvent(this.time + duration, SYNC, node, incarnation));
  }

  /**
   * Queues an event ahead of the ordinary events due at the same time. Events queued this way keep their relative
   * order.
   */
  pushFirst(event: SimulationEvent): void {
    this.earlySequence += 1;
    event.sequence = this.earlySequence;
    this.enqueue(event);
  }

  /**
   * Queues an event that already has a sequence number, switching to a timing wheel if the queue is long. The switch
   * does not affect event order. The switch happens here rather than after the handler returns, because a single
   * handler can queue thousands of events.
   */
  enqueue(event: SimulationEvent): void {
    this.queue.push(event);
    if (this.queue.isCrowded) this.changeToWheel();
  }

  private changeToWheel(): void {
    const wheel = new TimingWheel();
    for (let event = this.queue.pop(); event !== undefined; event = this.queue.pop()) wheel.push(event);
    this.queue = wheel;
  }

  /** Counts the current event and adds it to the trace hash. */
  count(event: SimulationEvent, subject: number): void {
    this.events += 1;
    this.hash.foldEvent(event.time, event.kind + 8 * (event.from + 1) + 65536 * event.node, subject);
  }

  /** Adds an observation to the trace hash and notifies the listeners. */
  report(node: NodeId, observation: Observation): void {
    const { feeds } = this;
    const kind = feeds.kind(observation.kind);
    this.hash.fold(kind.hash + node);
    if (this.inspects && this.hashPayloads) this.note({ observe: observation, by: this.machines[node]!.name });
    feeds.onObservation(node, observation);
    kind.report(node, observation);
  }

  /** Notifies the listeners that a fault had an effect. */
  tookEffect(effect: FaultEffect, original?: Message): void {
    this.feeds.onFaultEffect(effect, original);
  }

  /** Records the identity under which a node's process has started. */
  identify(node: NodeId, identity: NodeId): void {
    if (this.identities === null && identity === node) return;
    this.identities ??= this.machines.map(({ id }) => id);
    this.identities[node] = identity;
  }

  /** Records and hashes an effect of the current event. Call this only if `hashPayloads` is set. */
  note(effect: object): void {
    this.effects.push(effect);
    this.payloads.foldValue(effect);
  }
}
