import type { Lie } from './lie.ts';
import type { NodeId } from './message.ts';
import type { Host, Process } from './node.ts';

/** The constructor of a node's process. */
export type Program = new (host: Host) => Process;

/** The configuration of one node in a run. */
export interface NodePlan {
  readonly name: string;
  /** The node's role until it announces one: either a fixed role or the protocol's initial role. */
  readonly role: string;
  /** Roles that the node has permanently, regardless of what it announces. */
  readonly plays?: readonly string[];
  /** The class that is instantiated at every start and restart. */
  readonly node: Program;
  readonly options: unknown;
  /**
   * If true, messages, stored values and observations are copied whenever they enter or leave the node. A node that
   * never modifies such values behaves the same without copying, and runs faster.
   */
  readonly copies?: boolean;
  /** The node's concurrency limits. By default, it runs one job at a time. */
  readonly capacity?: Capacity;
  /** The Byzantine behaviors that the node supports, by name. */
  readonly lies?: Readonly<Record<string, Lie>>;
  /** True if the node is not an initial member and waits to be added. */
  readonly joins?: boolean;
  /** True if the node runs during the start-up, which precedes time 0. See `Simulation.endStartUp`. */
  readonly startsFirst?: boolean;
  /** Set if the node runs a user's program on a simulated machine. */
  readonly service?: ServicePlan;
  /** True for a server that is also a client, because its program reports operations. */
  readonly isClient?: boolean;
  /**
   * True for a client that sends wall-clock timestamps to servers. Such a client's clock gets an offset, as a server's
   * clock does.
   */
  readonly sendsTimestamps?: boolean;
  /** True for a client whose requests model calls over TCP, which the network cannot duplicate. */
  readonly isNeverDuplicated?: boolean;
}

/** The limits on a node's concurrent and queued jobs. */
export interface Capacity {
  /** The number of workers, each of which runs one job at a time. The default is 1. */
  readonly workers?: number;
  /** The maximum number of queued jobs. The default is unlimited. */
  readonly queue?: number;
}

/** How a node that runs a user's program is started. */
export interface ServicePlan {
  /** The nodes that must be ready before this node starts for the first time. */
  readonly after: readonly NodeId[];
  /** Whether the node also waits for the settle phase, and for the servers that are then starting. */
  readonly isFinalCheck: boolean;
  /** What shows that the node is ready. `listening` is also met by a program that finishes. */
  readonly readyAt: 'mark' | 'listening' | 'finish';
}
