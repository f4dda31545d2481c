import type { Observation } from '../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { NodeState, Transition } from '../state/local-state.ts';
import type { Action, ActionKind } from './action.ts';

/** Describes a property violation, or reports that the search reached its goal. */
export interface Violation {
  readonly property: string;
  readonly message: string;
}

/** The state after all nodes have started. */
export interface InitialState {
  readonly locals: readonly number[];
  readonly sends: readonly number[];
  readonly observer: number;
  readonly observations: readonly Observation[];
}

/**
 * The interface through which a search accesses the nodes of a scenario. `HandlerRunner` implements this interface with
 * snapshots, and `ReplayRunner` implements it by re-execution.
 */
export interface TransitionSystem {
  readonly simulation: { readonly servers: readonly NodeId[]; readonly clients: readonly NodeId[] };
  readonly actions: readonly Action[];
  readonly transitions: readonly Transition[];
  readonly nodes: { readonly all: readonly NodeState[]; rested(local: number): number };
  /** How many states a search expands before it yields. */
  readonly expansionsPerTurn: number;
  action(kind: ActionKind, node: NodeId, name?: string, given?: Partial<Action>): Action;
  crashing(action: Action, crashesAfter: number): Action;
  after(local: number, action: number): readonly Transition[];
  /** This method is called before a state is expanded, and receives the path to that state. */
  focus?(path: PathTo): void;
}

/** One step of a path: its action, and whether a duplicate of the delivered message stays in flight. */
export interface PathStep {
  readonly action: Action;
  /** The transition, or null if the message was lost. */
  readonly transition: Transition | null;
  readonly isCopied: boolean;
  /** True if the step only sent a reply, so that nothing changed except the set of in-flight messages. */
  readonly isReply?: boolean;
  /** True if the clocks of all servers jumped forward before this step. */
  readonly isRested?: boolean;
}

/** A path, and whether the clocks advanced after its last step. */
export interface PathTo {
  readonly steps: readonly PathStep[];
  readonly isRested: boolean;
}

/**
 * The interface through which a search checks the properties of a scenario. `cells` holds the local states of all
 * nodes, starting at `base`.
 */
export interface PropertyMonitor {
  /** The first violation. A search that sets it aside resets this field. */
  finding: Violation | null;
  start(): InitialState;
  /** The observer state after a transition. */
  after(state: number, transition: Transition, cells: Int32Array, base: number): number;
  /** Returns the violation that a property would report if the run ended in this state. */
  atEnd(state: number, cells: Int32Array, base: number): Violation | null;
  /** The reason why each inconclusive property could not be checked, keyed by property name. */
  readonly undecided: Map<string, string>;
}
