import type { AsyncNode } from '../../api.ts';

/** The role of the node that runs the body of a test. */
export const TEST_ROLE = 'test';

/** A node's program: a main function, or a function that imports a script or a file with a main function. */
export type HostProgram = (node: AsyncNode) => unknown;

/**
 * The operations with which a test controls its hosts. A host's name selects all of its nodes, and a node's name, such
 * as `api2`, selects one node.
 */
export interface Simulated {
  /** The node that runs the test. */
  readonly node: AsyncNode;
  /** Cuts the power. Unsynced writes are lost, and peers are not notified. */
  crash(host: string): Promise<void>;
  /** Sends SIGKILL. Connections are closed, and files are kept. */
  kill(host: string): Promise<void>;
  /** Sends SIGTERM, and SIGKILL if the process has not exited after the grace period. */
  stop(host: string): Promise<void>;
  /** Starts a host that the test has ended, or crashes and starts a host that is running. */
  restart(host: string): Promise<void>;
  pause(host: string): Promise<void>;
  resume(host: string): Promise<void>;
  /** Blocks all messages to and from the host. */
  isolate(host: string): Promise<void>;
  /** Blocks the messages between two groups. All other links keep working. */
  partition(one: string | readonly string[], other: string | readonly string[]): Promise<void>;
  /** Ends the effects of `isolate` and `partition`. */
  heal(): Promise<void>;
  /** Waits for this many milliseconds of virtual time. */
  sleep(ms: number): Promise<void>;
}

/** The hosts of a test. Any other field is a field of the scenario, such as `network`, `nodes`, `faults` or `nemesis`. */
export interface SimulationSetup {
  /**
   * The program of each host. The names are also host names, as in `http://payments:3000`. An object describes
   * a real program, as a role of a scenario does: `{ system: 'postgres' }` or `{ run: ['python3', './api.py'] }`.
   */
  readonly hosts?: Readonly<Record<string, HostProgram | Readonly<Record<string, unknown>>>>;
  readonly env?: Readonly<Record<string, string | number | boolean>>;
  readonly transactions?: 'serial';
  readonly replace?: Readonly<Record<string, string | null | false>>;
  /** A count, or a range such as '7..20'. Default: 20. */
  readonly seeds?: number | string;
  /** Runs only this seed. */
  readonly seed?: number;
  /** The virtual time in milliseconds within which the body must finish. Default: one minute. */
  readonly within?: number;
  /** The real time in milliseconds that all seeds may take. Default: two minutes. */
  readonly timeout?: number;
  readonly jobs?: number;
  readonly [field: string]: unknown;
}

/** The body of a test. It runs as the node `test1`. */
export type SimulationBody = (sim: Simulated) => unknown;

export const DEFAULT_WITHIN_MS = 60_000;
