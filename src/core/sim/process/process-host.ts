import type { Host } from '../node.ts';
import type { Program } from './programs.ts';

/** The engine's side of a running process's host. The process itself sees only the `Host`. */
export interface ProcessHost extends Host {
  /** True while one of the node's handlers is running and no fault has crashed the node. */
  isOpen: boolean;
  /** The user's programs that the process runs. */
  readonly programs: readonly Program[];
  /** The sequence number of each operation that the node's program has in flight, by process. */
  readonly operationsInFlight: ReadonlyMap<number, number> | null;
  /**
   * Copies a value that enters or leaves the node, so that the node shares no object with other nodes or the engine. If
   * the node's plan does not set `copies`, the value is returned unchanged.
   */
  isolated<T>(value: T): T;
  /** Reports the held observations whose writes are now durable. */
  releaseObservations(): void;
}
