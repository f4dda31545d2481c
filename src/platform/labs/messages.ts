import type { Order } from '../../report/page/opening.js';

/** The argument of a grader process. */
export interface GraderRequest {
  /** Scenario files, relative to the workspace. */
  readonly files: readonly string[];
  readonly seeds: string | undefined;
}

export interface ScenarioOutcome {
  readonly passed: boolean;
  /** Why the scenario failed, in one sentence. */
  readonly reason: string | null;
  readonly seed: number | null;
  /** The failure report, with its counterexample. */
  readonly text: string;
  /** The failing run, if a page can replay it. */
  readonly order: Order | null;
}

/** A message from the grader process. Every message also serves as a heartbeat. */
export type GraderMessage =
  | { readonly kind: 'loaded' }
  | { readonly kind: 'invalid'; readonly problem: string }
  | { readonly kind: 'seed'; readonly seed: number }
  /** A later outcome for the same file replaces an earlier one. */
  | { readonly kind: 'outcome'; readonly outcome: ScenarioOutcome }
  | { readonly kind: 'next' };
