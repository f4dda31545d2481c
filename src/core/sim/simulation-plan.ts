import type { Core } from './core.ts';
import type { Listener } from './listening/listener.ts';
import type { LinkOptions } from './network/link.ts';
import type { NodePlan } from './node-plan.ts';
import type { Distribution } from './random/distribution.ts';
import type { TimerPhase } from './time/timer-phase.ts';
import type { World } from './world.ts';

/** The complete configuration of a run: its nodes and their environment. */
export interface SimulationPlan {
  /** The root seed. */
  readonly seed: string;
  readonly servers: readonly NodePlan[];
  readonly clients: readonly NodePlan[];
  /**
   * External dependencies of the servers, such as a remote store. Clients do not call these services, and faults do not
   * affect them.
   */
  readonly services?: readonly NodePlan[];
  /** Returns the options of the directed link between two node IDs. */
  readonly link: (from: number, to: number) => LinkOptions;
  /** If true, FIFO links act as connections, which can break and then notify both endpoints. */
  readonly connections?: boolean;
  readonly disk: {
    /** The distribution of sync durations. A constant 0 makes every write durable immediately. */
    readonly sync: Distribution;
    /** False turns off the background writeback of programs' files. */
    readonly writeback?: boolean;
    readonly watchMappings?: boolean;
    /** The bytes that programs' files may take. */
    readonly size?: number | null;
  };
  readonly clocks: {
    /**
     * The wall clock's offset from true time in microseconds, drawn for each server and each client with `sendsTimestamps`.
     */
    readonly offset: Distribution;
    /** The clock rate error as a fraction (0.0002 is 200 ppm), drawn for each server. */
    readonly drift: Distribution;
  };
  /** The start time in microseconds, drawn for each server. The default is 0, and clients always start at 0. */
  readonly start?: Distribution;
  /** How each server's periodic timers get their phase. Without one, they count from the start time. */
  readonly phases?: readonly (TimerPhase | null)[];
  /** Creates the listeners for one run. */
  readonly listeners: (world: World) => readonly Listener[];
  /** Called when a fault schedule entry is due. */
  readonly onFault?: (entry: number) => void;
  /** Called when a server starts after a delay. This hook is needed because no observation reports that event. */
  readonly onStart?: () => void;
  /** If true, messages and written values must be JSON data, and are deeply frozen. */
  readonly strict?: boolean;
  /** If true, the plain objects and arrays in messages and written values are frozen, and any other data is accepted. */
  readonly freezes?: boolean;
  /** If true, payloads and effects are hashed in addition to the trace. */
  readonly hashPayloads?: boolean;
  /**
   * Called before the simulation starts. A caller that controls scheduling can use this hook to replace the event
   * queue, the clocks and the random streams.
   */
  readonly direct?: (core: Core) => void;
}
