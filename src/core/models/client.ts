import type { Json, Operation } from './model.ts';

/** A client's command. The pair of `session` and `sequence` identifies it and stays the same across retries. */
export interface Request {
  readonly type: 'Request';
  readonly session: number;
  readonly sequence: number;
  readonly operation: Operation;
  /**
   * The `seen` value from the last reply that the client received. A server may handle this request only if its state
   * is at least as recent as that value.
   */
  readonly seen?: Json;
  /**
   * The client's wall-clock time at the first attempt, for protocols that order updates by timestamp. Retries reuse it.
   */
  readonly time?: number;
}

/**
 * The result of a command. `fail` means that the state machine rejected it. `redirect` means that nothing happened, and
 * may include the ID of a better node to try. `unknown` means that the outcome cannot be determined and a retry would
 * not help.
 */
export type Result =
  | { readonly outcome: 'ok'; readonly value: unknown }
  | { readonly outcome: 'fail' }
  | { readonly outcome: 'unknown' }
  | { readonly outcome: 'redirect'; readonly hint: number | null };

/** The response to a command, with the same `session` and `sequence` as its `Request`. */
export interface Reply {
  readonly type: 'Reply';
  readonly session: number;
  readonly sequence: number;
  readonly result: Result;
  /**
   * A protocol-specific version of the server's state. The field is omitted if clients do not need to send the version
   * back.
   */
  readonly seen?: Json;
}
