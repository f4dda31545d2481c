import type { Json } from '../../models/model.ts';
import type { HistoryEvent } from '../../workloads/history.ts';

export interface LinearizabilityOptions {
  /**
   * The maximum number of steps over all keys and searches, after which the verdict is inconclusive. The default is 20
   * million. A step is one attempt to apply an operation and takes 20 to 200 ns, and slower work counts as several
   * steps.
   */
  readonly budget?: number;
  /** The approximate memory limit in bytes, above which the verdict is inconclusive. The default is 160 MB. */
  readonly memory?: number;
  /**
   * The meaning of `fail`. With `dropped`, the default, the operation had no effect for an unknown reason. With
   * `observed`, the object rejected it, so a failed cas proves `state ≠ from`. Use `observed` only if every `fail` in
   * the history is such a rejection.
   */
  readonly refusals?: 'dropped' | 'observed';
  /** True if each key is an independent object. The default comes from the model. */
  readonly perKey?: boolean;
  /** If true, the result includes a valid linearization. */
  readonly witness?: boolean;
  /** If true, the result includes a counterexample. */
  readonly core?: boolean;
  /** A callback that receives the overall progress each time a search finishes its turn. */
  readonly onTurn?: (standing: Standing) => void;
  /** Returns the name of a process for messages. By default, the history's names are used. */
  readonly nameOf?: (process: number) => string;
}

/** The progress of a check. */
export interface Standing {
  readonly keys: number;
  /** The number of keys for which the check has finished. */
  readonly decided: number;
  readonly steps: number;
  readonly budget: number;
}

export interface LinearizabilityResult {
  readonly verdict: 'linearizable' | 'not-linearizable' | 'inconclusive';
  readonly steps: number;
  /**
   * The earliest response that cannot be linearized, given the eventual results of all operations invoked before it.
   * This field is null unless the verdict is `not-linearizable`. If several keys fail, the first failure found is
   * reported.
   */
  readonly violation: LinearizabilityViolation | null;
  /** The undecided keys and the limit that each reached. The list is empty unless the verdict is `inconclusive`. */
  readonly undecided: readonly { readonly key: string; readonly why: 'steps' | 'memory' }[];
  /** A linearization of each key, if requested. A key is omitted if its order did not fit in memory. */
  readonly witness: readonly Witness[] | null;
  /**
   * A counterexample, if one was requested. It consists of the events of operations that conflict regardless of what
   * all other operations did, but it need not be the shortest such list. It may start at a write that shares a value
   * with the failing operation. The operations that returned before that write's call are then assumed to precede it.
   */
  readonly core: readonly HistoryEvent[] | null;
  /** The indexes of the `core` events in the history. */
  readonly coreEvents: readonly number[] | null;
  /** Present if the history has results that a custom model does not compare. A pass does not cover those. */
  readonly warnings?: readonly string[];
}

/** A valid linearization of the operations on one key, given as the indexes of their `invoke` events. */
export interface Witness {
  readonly key: string;
  readonly order: readonly number[];
}

export interface LinearizabilityViolation {
  /** The index of the return event in the history. */
  readonly event: number;
  readonly process: number;
  readonly f: string;
  readonly key: string;
  /** The operation's argument. */
  readonly asked: unknown;
  /** The operation's result. */
  readonly value: unknown;
  readonly timeUs: number;
  readonly invokedUs: number;
  /** Up to 16 states that the object could have been in when this operation should have taken effect. */
  readonly states: readonly Json[];
  /** True if there may be more possible states than those listed. */
  readonly moreStates: boolean;
  /**
   * The return event of the operation that produced the only possible state, or null if the violation message does not
   * mention such an operation.
   */
  readonly leftBy: number | null;
  /**
   * The `invoke` event indexes of the other operations that were in flight when the failing operation returned, or that
   * never completed.
   */
  readonly open: readonly number[];
  /** A one-sentence description that includes the conflicting values. */
  readonly message: string;
}
