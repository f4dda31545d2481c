/**
 * A node's integer ID. Servers are numbered first, then clients, then services. Names (`n1`, `c1`) are used only for
 * input and output.
 */
export type NodeId = number & { readonly __node: true };

/** A message between nodes: data that is discriminated by `type`. */
export interface Message {
  readonly type: string;
}

/** Declares a handler for each message type. For example, `onRequestVote` handles `{ type: 'RequestVote' }`. */
export type Handlers<Received extends Message> = {
  [M in Received as `on${M['type']}`]: (from: NodeId, message: M) => void;
};

/**
 * Declares a handler for each timer name. For example, `onElectionTimeout` handles `Election` and receives its `about`
 * key.
 */
export type Timeouts<Name extends string, Argument = never> = {
  [K in Name as `on${K}Timeout`]: (argument: Argument) => void;
};

/** Virtual time in microseconds. */
export type Microseconds = number;
