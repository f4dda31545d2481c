import type { Message, NodeId } from '../sim/message.ts';

/** Finds the applications' messages in the packets of a run. */
export interface WireDecoder {
  /**
   * Returns the messages that a packet completes, or nothing if it is not part of a byte stream.
   *
   * @param event `send`, `deliver` or `drop`
   */
  follow(event: string, from: NodeId, to: NodeId, message: Message): readonly Decoded[] | undefined;
}

/** An application's message, as a timeline shows it. */
export interface Decoded {
  readonly text: string;
  /** A `result` repeats its `command`, so a timeline shows the command itself only if no result follows. */
  readonly kind: 'message' | 'command' | 'result';
  readonly isError?: true;
  /** Set on a command when its result is sent. */
  isAnswered?: true;
}
