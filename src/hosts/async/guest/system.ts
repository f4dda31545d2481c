import type { NetStack } from '../../../os/net/stack.js';
import type { callAsync } from './async-call.js';
import type { complete, missing } from './missing.js';
import type { VirtualPromise } from './promise.js';

/**
 * The runtime's interface for the simulated modules that are bundled with the program. Those modules access this
 * interface as `__system`.
 */
export interface System {
  readonly net: NetStack;
  readonly buffer: object;
  readonly callAsync: typeof callAsync;
  readonly missing: typeof missing;
  readonly complete: typeof complete;
  unsupported(feature: string, module: string): never;
  /** Ends the run if the program's main function fails. */
  onMainError(error: unknown): void;
}

/**
 * A bundled program. Each call evaluates all of the program's modules again. The parameter names are defined by the
 * bundler.
 */
export type ProgramCode = (
  node: object,
  system: System,
  countIteration: () => void,
  global: object,
  require: (name: string) => unknown,
) => VirtualPromise;
