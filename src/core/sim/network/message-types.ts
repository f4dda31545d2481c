import { hashName } from '../hash.ts';
import type { Message, NodeId } from '../message.ts';

/** An interceptor's decision about a message. A dropped message is neither delayed nor duplicated. */
export interface Interception {
  readonly isDropped: boolean;
  readonly isDuplicated: boolean;
  /** The extra delay in microseconds, which also applies to a duplicate. */
  readonly extraDelay: number;
  /**
   * If set, an arriving message waits in `HeldMessages`. This field is ignored on connections, which must deliver
   * messages in order.
   */
  readonly isHeld?: true;
}

export const PASS: Interception = { isDropped: false, isDuplicated: false, extraDelay: 0 };

/**
 * Inspects a message before it is sent or handled, and may inject a fault into the sender or receiver at that moment.
 */
export type Interceptor = (from: NodeId, to: NodeId, message: Message) => Interception;

/** The engine's data for a message type, which is looked up once when a message is sent. */
export class MessageType {
  readonly name: string;
  /** A zero-based index among the run's message types, used for table lookups. */
  readonly index: number;
  /** The name of the handler method. */
  readonly handler: string;
  /** The value that represents this type in the trace hash. */
  readonly hash: number;
  /** The number of messages of this type sent so far. */
  sent = 0;
  /** The interceptors for outgoing and incoming messages of this type, if any. */
  onLeaving: Interceptor | null = null;
  onArriving: Interceptor | null = null;
  /** Sees a message that has just left. It can no longer change the message's fate. */
  onLeft: Interceptor | null = null;

  constructor(name: string, index: number) {
    if (typeof name !== 'string') throw new Error("a message must be an object with a type, such as { type: 'Ping' }");
    this.name = name;
    this.index = index;
    this.handler = `on${name}`;
    this.hash = hashName(name);
  }
}

/** The fate of a message whose connection was replaced while the message waited for a sync. */
export const ORPHANED: Interception = { ...PASS, isDropped: true };
