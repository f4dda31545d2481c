import { hashName } from '../hash.ts';
import type { DropReason } from '../listening/listener.ts';
import type { Message, Microseconds } from '../message.ts';
import type { MessageType } from '../network/message-types.ts';
import type { Handler } from '../node.ts';

/** A message reaches its receiver. */
export const DELIVERY = 1;
/** A timer expires. */
export const TIMEOUT = 2;
/** A disk sync completes, making the writes issued before it durable. */
export const SYNC = 3;
/** A scheduled fault action is due. */
export const FAULT = 4;
/** A node starts after a delay. */
export const START = 5;

/** A node finishes a job. */
export const WORK = 6;

/** A node detects that a connection has broken. */
export const DISCONNECT = 7;

/** A node learns that a peer's process has ended, or that the peer's host refused a connection. */
export const RESET = 8;
/** A process receives a graceful shutdown signal. */
export const SHUTDOWN = 9;
/** A process that is shutting down checks whether it can exit. */
export const EXIT = 10;
/** An arrival that has been replaced by one at another time. It is skipped. */
export const MOVED = 11;

export type EventKind =
  | typeof DELIVERY
  | typeof TIMEOUT
  | typeof SYNC
  | typeof FAULT
  | typeof START
  | typeof WORK
  | typeof DISCONNECT
  | typeof RESET
  | typeof SHUTDOWN
  | typeof EXIT
  | typeof MOVED;

/**
 * A queued event. Events are data rather than closures, so that a run can be stepped, snapshotted and explored. All
 * kinds share one shape to keep the hot loop monomorphic.
 */
export class SimulationEvent {
  time: Microseconds;
  /** The tiebreaker for events that are due at the same time. */
  sequence: number;
  kind: EventKind;
  /** The node on which the event occurs. A fault event has `scheduleIndex` instead. */
  readonly node: number;
  /** The sender of a delivery, the peer of a disconnect, or -1 for other events. */
  readonly from: number;
  /**
   * The node's incarnation when the message was sent, or when the sync or the job started. A delivery on a connection
   * and a disconnect have `connectionBreaks` instead.
   */
  incarnation: number;
  /** The incarnation of the paused receiver whose inbox holds this message, or 0 while the message is in flight. */
  receivedBy = 0;
  /** Why the packet was damaged in transit, or false if it is intact. */
  lost: DropReason | false;
  /** The time between the arrivals of the packet's first and last bytes. */
  wireUs: Microseconds = 0;
  /** True if the message has already been passed to the arrival interceptor. */
  shown = false;
  /** The message for a delivery, or the job for a work event. */
  readonly message: Message | null;
  readonly type: MessageType | null;
  readonly timer: Timer | null;
  /** The next event in the queue's linked list. */
  next: SimulationEvent | null = null;

  constructor(
    time: Microseconds,
    sequence: number,
    kind: EventKind,
    node: number,
    from: number,
    incarnation: number,
    lost: DropReason | false,
    message: Message | null,
    type: MessageType | null,
    timer: Timer | null,
  ) {
    this.time = time;
    this.sequence = sequence;
    this.kind = kind;
    this.node = node;
    this.from = from;
    this.incarnation = incarnation;
    this.lost = lost;
    this.message = message;
    this.type = type;
    this.timer = timer;
  }

  // The next two properties are stored in fields that their events do not need, which keeps every event small.

  /** @internal For a fault event, the position of its action in the injector's schedule. */
  get scheduleIndex(): number {
    return this.node;
  }

  /** @internal For a delivery on a connection, or a disconnect, how often the connection had broken when it was queued. */
  get connectionBreaks(): number {
    return this.incarnation;
  }

  /** @internal */
  set connectionBreaks(breaks: number) {
    this.incarnation = breaks;
  }

  /** Cancels a queued packet, and returns its replacement, which the caller must queue. */
  replacement(): SimulationEvent {
    const { time, sequence, kind, node, from, incarnation, lost, message, type } = this;
    this.kind = MOVED;
    const copy = new SimulationEvent(time, sequence, kind, node, from, incarnation, lost, message, type, null);
    copy.receivedBy = this.receivedBy;
    copy.shown = this.shown;
    return copy;
  }
}

/** Returns an event without a sender, a message or a timer. The queue assigns its sequence number. */
export function nodeEvent(time: Microseconds, kind: EventKind, node: number, incarnation = 0): SimulationEvent {
  return new SimulationEvent(time, 0, kind, node, -1, incarnation, false, null, null, null);
}

/**
 * A node's timer. Protocols reset timers far more often than timers expire, so resetting a timer to a later time leaves
 * its queued event in place. When that event is dequeued, it is requeued with the deadline and sequence number that the
 * reset assigned. A timer and its event therefore refer to each other.
 */
export class Timer {
  readonly name: string;
  /** The key that distinguishes this timer from others with the same name, if any. */
  readonly about: string | number | undefined;
  /** The name of the handler method, and the method itself once it has been looked up. */
  readonly method: string;
  handler: Handler | null = null;
  /** The value that represents this timer in the trace hash. */
  readonly hash: number;
  active = false;
  /** When the timer was last set, in virtual time. */
  setUs: Microseconds = 0;
  /** The expiry time, in virtual time and in the node's local time. */
  deadline: Microseconds = 0;
  localDeadline: Microseconds = 0;
  sequence = 0;
  /** The queued event that represents this timer. */
  queued: SimulationEvent | null = null;
  /** A queued event that was superseded when the timer was reset to an earlier time. This event can be reused. */
  spare: SimulationEvent | null = null;

  constructor(name: string, about?: string | number) {
    this.name = name;
    this.about = about;
    this.method = `on${name}Timeout`;
    this.hash = hashName(name);
  }
}
