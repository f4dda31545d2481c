import type { Artifact } from '../../../operations/store/formats/artifact.ts';
import type { Order } from '../../../report/page/opening.ts';
import type { ScenarioGrade } from '../report/grades.ts';
import type { Lab } from './lab.ts';

/** Asks a grader process to grade one scenario. */
export interface GraderRequest {
  /** The scenario file, relative to the workspace. */
  readonly file: string;
  readonly seeds: string | undefined;
  /** The files in the workspace that belong to the lab and not to the submission. */
  readonly labFiles: readonly string[];
  /** The number of steps for each kind of search. The searches run only if the seeds pass. */
  readonly search: Lab['search'][string];
}

/** The command that reproduces a failure, without the scenario's path. */
export interface Reproduction {
  readonly command: 'replay' | 'run';
  readonly flags: readonly string[];
}

export interface ScenarioOutcome {
  /** Why the scenario failed, in one sentence, or null if it passed. */
  readonly reason: string | null;
  /** True if the submission could not be loaded for this scenario. */
  readonly isUnloadable?: true;
  /** True if the scenario was not run, because of an earlier failure. */
  readonly isSkipped?: true;
  readonly skippedSearches?: NonNullable<ScenarioGrade['skippedSearches']>;
  readonly seed?: number;
  /** The counterexample. */
  readonly text?: string;
  readonly reproduction?: Reproduction;
  /** The schedule that a search found. */
  readonly artifact?: Artifact;
  /** The failing run, if a page can replay it. */
  readonly order?: Order;
}

/** A message from the grader process. Every message also serves as a heartbeat. */
export type GraderMessage =
  /** The submission has loaded, and a seed or a part of a search comes next. */
  | { readonly kind: 'running'; readonly seed?: number; readonly reproduction?: Reproduction }
  /** A later outcome for the same request replaces an earlier one. */
  | { readonly kind: 'outcome'; readonly outcome: ScenarioOutcome }
  | { readonly kind: 'hint'; readonly text: string }
  | { readonly kind: 'done' };
