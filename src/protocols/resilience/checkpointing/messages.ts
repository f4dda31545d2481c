import type { Outline } from './checkpoint.ts';

/** A message in a FIFO channel. `number` is a per-channel sequence number shared by all message types. */
interface Numbered {
  readonly epoch: number;
  readonly number: number;
}

export interface Payment extends Numbered {
  readonly type: 'Payment';
  readonly amount: number;
}

/** Separates the messages in a channel that precede a checkpoint from those that follow it (Chandy & Lamport 1985). */
export interface Marker extends Numbered {
  readonly type: 'Marker';
  readonly checkpoint: number;
}

/** Announces that the sender has persisted its part of a checkpoint. */
export interface Saved extends Numbered {
  readonly type: 'Saved';
  readonly checkpoint: number;
}

export type ChannelMessage = Payment | Marker | Saved;

/** A cumulative acknowledgement. */
export interface Confirm {
  readonly type: 'Confirm';
  readonly epoch: number;
  readonly upTo: number;
}

/**
 * A restarted process sends this message to start a recovery. Each receiver stops working and reports its checkpoints.
 */
export interface Recover {
  readonly type: 'Recover';
  readonly epoch: number;
}

export interface Stopped {
  readonly type: 'Stopped';
  readonly epoch: number;
  readonly checkpoints: readonly Outline[];
}

/** Instructs each process to roll back to its checkpoint in `line`. */
export interface Restore {
  readonly type: 'Restore';
  readonly epoch: number;
  readonly line: readonly number[];
}

export interface Restored {
  readonly type: 'Restored';
  readonly epoch: number;
}

export type CheckpointingMessage = ChannelMessage | Confirm | Recover | Stopped | Restore | Restored;
