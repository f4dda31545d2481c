import type { MessageLabel } from '../../src/core/protocol/picture.ts';
import type { Takeover } from '../../src/core/runner/steps/schedule.ts';
import type { Order } from '../../src/report/page/opening.ts';
import type { Position } from '../../src/tools/explore/interactive/position.ts';
import type { SavedSteps } from '../../src/tools/explore/interactive/saved-steps.ts';
import type { Animation } from '../animation.ts';

/** A point in a trace. Several events can share a time, so the time alone does not identify it. */
export interface TracePoint {
  readonly rows: number;
  readonly atUs: number;
}

/** The place of one of the user's actions among a branch's commands. The others only lead to the moment of an action. */
export interface ActionPlace {
  /** The index of the first command that leads to the action. */
  readonly from: number;
  readonly at: number;
}

/** Asks the worker for a branch: the run up to the point at which the user first acted, and then the user's commands. */
export interface SteerRequest {
  readonly order: Order;
  /** The point at which the branch begins, as a number of events or of trace rows. A step of a schedule is one event. */
  readonly from: TracePoint | { readonly events: number; readonly atUs: number };
  /** Set if the events in `from` were counted in another run, so that only their time applies. */
  readonly isFromOtherRun?: boolean;
  /** A puzzle's commands, which come first and cannot be undone. */
  readonly setup: readonly string[];
  /** True for a puzzle, which begins after the scenario's own steps. */
  readonly takesSteps?: boolean;
  readonly commands: readonly string[];
  /** The user's actions among those commands. */
  readonly actions?: readonly ActionPlace[];
  /** A further command, which the user has watched only up to a point. */
  readonly interrupted?: (TracePoint & { readonly command: string }) | undefined;
  /** Whether syncs are automatic at that point, if the user has chosen. */
  readonly syncsAutomatically?: boolean | undefined;
  /** The user's new command, which comes last. */
  readonly action?: string | undefined;
  /** How long the cluster runs by itself after the commands. */
  readonly aheadMs?: number;
  /** True if the page only wants to know the state, and keeps showing what it has. */
  readonly isPreview?: boolean;
  /** Asks for `Steered.saved`, which needs further runs. */
  readonly savesSteps?: boolean;
}

export interface Steered {
  readonly takeover: Takeover;
  /** The point after the takeover and a puzzle's setup. */
  readonly start: TracePoint;
  /** The commands that were played, and the point after each. */
  readonly played: readonly string[];
  readonly ends: readonly TracePoint[];
  /** The number of trace rows before the action, or before the last command if there is no action. */
  readonly rowsBeforeAction: number;
  /** The reason why the next command is impossible, or null if all were played. */
  readonly refusal: string | null;
  /** The whole branch, including what the cluster does by itself after the commands. */
  readonly animation: Animation;
  /** The state after the commands. */
  readonly position: Position;
  /** The appearance and the formatted fields of each message in `position`. */
  readonly labels: readonly (MessageLabel & { readonly fields: string })[];
  /** A description of each fault in `position`. */
  readonly faults: readonly string[];
  /** The JSON text of the artifact that `replay` plays, or null if the cluster has run on after the commands. */
  readonly artifact: string | null;
  /** If it was asked for, the commands as a scenario file. */
  readonly saved?: SavedSteps | undefined;
  /** Whether the run has reached the goal in `explore.reach`. */
  readonly isReached: boolean;
}

/** The part of a run that follows the user's first action. */
export interface Branch {
  readonly request: SteerRequest;
  readonly steered: Steered;
}
