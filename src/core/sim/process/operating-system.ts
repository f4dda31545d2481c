import type { Message, NodeId } from '../message.ts';

/** How a process ended. Only a crash also ends the node's operating system. */
export type ProcessEnd = 'crash' | 'killed' | 'stopped' | 'exited';

export interface SystemTimer {
  readonly name: string;
  readonly id: number;
}

/** @internal What an ended process has left in its sockets. Its peers receive all of it with the connection reset. */
export interface OrphanedSockets extends Message {
  /** The packets that were still in the send buffers. */
  readonly unsent?: readonly { readonly to: NodeId; readonly message: Message }[];
}

/** The state of a node that outlives its processes, such as the page cache. A crash discards it. */
export interface OperatingSystem {
  /** If true, unsynced disk writes stay pending when a process ends, so that only a crash loses them. */
  readonly keepsWrites: boolean;
  /** Whether a message, or the timer of this name, reaches the node's handler even while the process is paused. */
  handlesWhilePaused?(input: Message | string): boolean;
  /** Whether the node has a TCP connection to a peer. */
  isConnectedTo?(peer: NodeId): boolean;
  /**
   * @internal Notes that the packets queued for a peer now need `factor` times as long to leave. Returns the timers that
   * were set for the old departures, which then expire at once.
   */
  rescaleQueue?(peer: NodeId, factor: number): readonly SystemTimer[];
  /** If true when the process resumes, its timer `Resume` expires after the events that the pause has delayed. */
  readonly hasMissedInput?: boolean;
}
