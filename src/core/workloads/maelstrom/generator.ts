import type { Operation } from '../../models/model.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { RandomStream } from '../../sim/random/random.ts';

/** The settings of clients that behave like Maelstrom's. */
export interface MaelstromPlan {
  /** The number of operations per second of all clients together. */
  readonly ratePerSecond: number;
  readonly keyCount: number;
  readonly maxTxnLength: number;
  readonly maxWritesPerKey: number;
  /** The time at which clients stop the normal workload. */
  readonly untilUs: Microseconds;
  /** The time at which the final reads begin. */
  readonly finalUs: Microseconds;
}

/** The client for which an operation is generated. */
export interface Caller {
  /** The zero-based index of the client. */
  readonly index: number;
  readonly random: RandomStream;
  readonly nowUs: Microseconds;
}

/**
 * The source of a workload's operations. As in Jepsen, all clients of a run share one generator, so that it can keep
 * values unique and retire keys.
 */
export interface OperationGenerator {
  next(caller: Caller): Operation;
  /** Returns the result to record, if the workload tolerates a deviation from the protocol. */
  normalized?(result: unknown, warn: (message: string) => void): unknown;
  /** Receives the result of a successful operation. Returns an operation that the client must send next, if any. */
  succeeded?(caller: Caller, operation: Operation, result: unknown): Operation | null;
  /** Called if the outcome of an operation is unknown. */
  timedOut?(caller: Caller, operation: Operation): void;
  /**
   * Returns a client's next final read, or null if it has finished.
   * @param count the number of final reads that the client has already made
   */
  final?(caller: Caller, count: number): FinalRead | null;
}

export interface FinalRead {
  readonly operation: Operation;
  /** The index of the server to read from, if it is not the client's own. */
  readonly server?: number;
}

/** The size of a run. */
export interface Cluster {
  readonly servers: number;
  readonly clients: number;
}
