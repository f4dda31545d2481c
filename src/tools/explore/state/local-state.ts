import type { Saved } from '../../../core/models/object-states.ts';
import type { ServerView } from '../../../core/protocol/examples.ts';
import type { SecondResponse } from '../../../core/sim/listening/listener.ts';
import type { Observation } from '../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Process } from '../../../core/sim/node.ts';
import type { ProcessHost } from '../../../core/sim/process/process-host.ts';
import type { Action } from '../search/action.ts';

/** The part of a node's state that decides which actions are enabled. */
export interface NodeState {
  readonly id: number;
  readonly node: NodeId;
  readonly isUp: boolean;
  readonly isSyncing: boolean;
  readonly role: string;
  readonly epoch: number;
  /** Set for a server, if the search has a goal that depends on states. */
  readonly view?: ServerView | undefined;
  /** The timers that are set, as actions. */
  readonly timers: readonly Action[];
}

/** A snapshot of a node between two events: its process, disk, timers and held messages. */
export interface LocalState extends NodeState {
  /**
   * The node instance and host into which the saved fields are restored. Many snapshots share the same instance and
   * host. This field is null while the node is down.
   */
  readonly process: Process | null;
  readonly host: ProcessHost | null;
  readonly fields: Saved;
  readonly files: Saved;
}

/** One possible outcome of applying an action to a node's local state. */
export interface Transition {
  readonly id: number;
  readonly action: Action;
  readonly before: NodeState;
  readonly next: NodeState;
  /** The messages that the handler sent, each represented by the action that delivers it. */
  readonly sends: Int32Array;
  readonly observations: readonly Observation[];
  /** Re-execution omits these, because the engine's own history has them. */
  readonly secondResponses?: readonly SecondResponse[];
  /** The listener callbacks that the transition triggers. */
  readonly heard: ReadonlySet<string>;
  /** True if the transition changes no state, sends no messages and emits no observations. */
  readonly isIdle: boolean;
  /** The values of the handler's random draws. */
  readonly draws: readonly number[];
  /** The exception that the handler threw, or null. */
  readonly failure: string | null;
}
