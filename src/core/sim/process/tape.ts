/**
 * The conversation between the simulator and the real processes of one incarnation of a node. A tape is either being
 * recorded or being played. A run that plays it needs no real processes for that incarnation.
 */
export interface Tape {
  /** Records a part of a request, or checks that it equals the recorded one. */
  request(value: string | number | bigint): void;
  /** Records what `ask` returns, or returns the recorded answer without calling `ask`. */
  answer<Answer>(ask: () => Answer): Answer;
  /** Notes that the processes do something that a tape cannot repeat. */
  abandon(): void;
}
