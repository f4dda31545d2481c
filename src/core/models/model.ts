/** Plain JSON data, used for the states, arguments and results of a state machine. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** An operation that a client submits to the replicated state machine. */
export interface Operation {
  /** The operation name, such as `read`, `write` or `cas`. */
  readonly f: string;
  /** The key to operate on. Keys are independent, and single-object models use ''. */
  readonly key: string;
  readonly value: unknown;
}

/**
 * The next state and the result of an operation. `ok: false` means that the operation was rejected and changed nothing.
 */
export interface Effect<State> {
  readonly state: State;
  readonly ok: boolean;
  readonly value: Json;
}

/** The description of one of a model's operations. */
export interface OperationDefinition {
  readonly about: string;
  /** True if the operation never changes the state and never fails. */
  readonly readOnly: boolean;
  /** True if the operation never fails and replaces the whole state. The default is false. */
  readonly overwrites?: boolean;
  /**
   * True if the operation never fails and returns nothing, so its success reveals nothing about the state. The default
   * is false.
   */
  readonly saysNothing?: boolean;
  /** Aliases for the operation in imported histories. */
  readonly alsoCalled?: readonly string[];
}

/** Describes the operations that only add data to an object, and the states to which those operations can lead. */
export interface Growth<State> {
  /** Returns true if a write operation preserves the existing contents. Such an operation must never fail. */
  grows(operation: Operation): boolean;
  /**
   * Returns true if this state could grow into a state in which a read returns `returned`. An implementation can always
   * safely return true.
   */
  mayBecome(state: State, returned: Json): boolean;
  /**
   * Returns the set of states that could grow into any of these read results. The checker uses this set for objects
   * that can also be overwritten, because states outside the set cannot affect any read.
   */
  originsOf?(returned: readonly Json[]): { has(state: State): boolean };
}

/** The operation names of a FIFO queue. */
export interface FirstInFirstOut {
  /** The operation that enqueues its argument. */
  readonly puts: string;
  /** The operation that removes and returns the first value, or returns null if the queue is empty. */
  readonly takes: string;
  /** The operation that removes and returns all values. It appears only in imported histories. */
  readonly drains?: string;
}

/**
 * The sequential specification of an object, which defines its behavior when operations run one at a time. Replicas
 * execute the same model that histories are checked against, so the implementation and the specification cannot
 * disagree. States are immutable JSON data.
 */
export interface Model<State extends Json = Json> {
  readonly name: string;
  readonly about: string;
  readonly initial: State;
  /** The supported operations, by name. */
  readonly operations: Readonly<Record<string, OperationDefinition>>;
  /** True if each key is an independent object, such as one register per key. Otherwise there is a single object. */
  readonly perKey: boolean;
  /** True if the value of every operation identifies the calling client. The default is false. */
  readonly valuesNameClients?: boolean;
  /** @internal True if a server may abort any update, so that a failure says nothing about the state. */
  readonly mayAbort?: boolean;
  apply(state: State, operation: Operation): Effect<State>;
  /** @internal Whether an operation that is not `readOnly` writes, if that depends on its argument. */
  writes?(operation: Pick<Operation, 'f' | 'value'>): boolean;
  /**
   * This field is set if some of the object's operations only add data. The checker then uses later reads to rule out
   * impossible operation orders early.
   */
  readonly growth?: Growth<State>;
  /**
   * This field is set if the state is a collection: all values in order (`log`), distinct sorted values (`set`) or the
   * values not yet removed (`queue`).
   */
  readonly collection?: 'log' | 'set' | 'queue';
  /** This field is set only for queue models. The checker uses the dequeue order to infer the enqueue order. */
  readonly firstInFirstOut?: FirstInFirstOut;
  /** Returns a short description of the problem if an operation is malformed, or null if it is valid. */
  problemWith?(operation: Operation): string | null;
  /**
   * Normalizes a result reported by a client into the form that `apply` returns, or returns undefined if there is
   * nothing to compare. Without this method, the results of read-only operations are compared unchanged and all other
   * results are ignored.
   */
  observed?(f: string, value: Json): Json | undefined;
}

/** @internal Whether an operation may change the state. */
export function isUpdate(model: Model, operation: Pick<Operation, 'f' | 'value'>): boolean {
  return model.operations[operation.f]?.readOnly !== true && (model.writes?.(operation) ?? true);
}
