import type { Turn } from '../../core/runner/turns.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import type { Subject } from './subject.ts';

/** Why a driver asks a job to stop: its `AbortSignal` fired, or memory is nearly exhausted. */
export type StopCause = 'aborted' | 'memory';

/**
 * Records the module-level variables of a user's protocol. The returned function lists the variables that have changed
 * since they were recorded.
 */
export type ModuleStateWatcher = (scenario: Scenario) => () => readonly string[];

/** A scenario in which every incarnation of a node has its own top-level variables and static fields. */
export interface Isolation {
  readonly scenario: Scenario;
  /** Lists the variables that the nodes of the ordinary scenario have changed. */
  changedVariables(): readonly string[];
}

/** The driver state that a running job can read. */
export interface JobControl {
  /**
   * Set when the job must stop. The driver then resumes the job one more time and abandons it at its next `Turn`. A job
   * that checks this field can therefore still yield a final update or return a partial result.
   */
  readonly stop: StopCause | null;
  /** Reports progress to the watchdog. This function is intended for callbacks, which cannot yield a `Turn`. */
  readonly beat?: (turn: Turn) => void;
  /** Sends an update from a callback. */
  readonly report?: (update: object) => void;
}

/**
 * Work that can run in any thread or process, because its input, updates and result are plain data.
 *
 * A job yields a `Turn` every few milliseconds, which lets the driver stop it and shows the watchdog that it is making
 * progress. The job also yields an update (any object) for each piece of finished work, so that no finished work is
 * lost if the job is stopped.
 */
export type Job<Input, Update extends object, Result, Target extends Subject | null = Subject> = (
  subject: Target,
  input: Input,
  control: JobControl,
) => Generator<Turn | Update, Result>;

/** Describes how a job ended. In every case, the updates that the job yielded earlier have been delivered. */
export type JobEnd<Result> =
  | { readonly kind: 'done'; readonly result: Result }
  /** `started` is false if the job was still queued. */
  | { readonly kind: 'stopped'; readonly cause: StopCause; readonly started: boolean }
  /** The worker died or hung. `isRepeatable` is true if a new worker would fail in the same way. */
  | { readonly kind: 'lost'; readonly reason: string; readonly isRepeatable: boolean; readonly isOutOfMemory?: true };
