/** How a TCP connection talks to the application above it and to the stack below it. */
import type { Microseconds } from '../../../core/sim/message.ts';
import type { BlockingSync } from './blocked-writes.ts';
import type { Occupation } from './lingering.ts';
import type { Segment } from './segment.ts';
import type { Connection } from './tcp.ts';

/** A reset that follows the peer's end of stream is EPIPE, which Linux reports to the next write. */
export type TcpErrorCode = 'ECONNREFUSED' | 'ECONNRESET' | 'EPIPE' | 'ETIMEDOUT';

/** The application's end of a connection. */
export interface ConnectionListener {
  onOpen?(): void;
  /** Called when bytes or the end of the stream have arrived. */
  onReadable?(): void;
  /** Receives a value that the peer passed to `send`. The listener must copy it with `copyToProgram`. */
  onValue?(value: unknown): void;
  /** Called when the peer has acknowledged a segment or has reopened its window. */
  onWritable?(): void;
  onError(code: TcpErrorCode): void;
}

/** Names the segments of an application protocol in traces and triggers. */
export interface Labeller {
  /** Called with the data of each incoming segment, in order. */
  received(bytes: Uint8Array): void;
  /** Called with the data of each new outgoing segment, in order. Returns null for a segment that starts no message. */
  label(bytes: Uint8Array): { readonly type: string; readonly summary: string } | null;
}

/** What a connection needs from its stack. */
export interface ConnectionOwner {
  readonly segmentBytes: number;
  readonly sendBufferBytes: number;
  now(): Microseconds;
  send(to: number, segment: Segment): void;
  /** See `Host.departureTime`. */
  departureTime(to: number): Microseconds | null;
  /** Returns the sync for which the program is blocked, if there is one. */
  blockingSync(): BlockingSync | null;
  /** Starts a timer and returns its ID. */
  startTimer(delayUs: Microseconds, callback: () => void): number;
  stopTimer(id: number): void;
  /** Calls a function that calls the listener: at once, or when a paused program has resumed. */
  notify(callListener: () => void): void;
  accept(connection: Connection): void;
  hasConnection(id: number): boolean;
  forget(connection: Connection, peerId: number | undefined): void;
  linger(occupation: Occupation | null): void;
}
