interface Points {
  readonly points: number;
  readonly maxPoints: number;
}

/**
 * The grade for one scenario. A submission earns full points if the scenario passes on every seed, and no points
 * otherwise.
 */
export interface ScenarioGrade extends Points {
  readonly name: string;
  /** The reason why the scenario did not pass, or null if it passed. */
  readonly reason: string | null;
  /** The first failing seed. */
  readonly seed: number | null;
  /** True if the scenario was not run, because of an earlier failure in its stage. */
  readonly skipped: boolean;
  /** The searches that could not run or finish, such as `reorder`. They cost no points. Absent if there are none. */
  readonly skippedSearches?: readonly { readonly search: string; readonly reason: string }[];
  /** The counterexample, or an empty string. */
  readonly text: string;
  /**
   * The command that reproduces the failure, in two forms: for the directory in which `grade` ran, and for a student's
   * own lab folder.
   */
  readonly reproduce: { readonly here: string; readonly inLab: string } | null;
  /** The path of a page that replays the failure. */
  readonly page: string | null;
}

/** The points earned in one stage of the assignment. */
export interface StageGrade extends Points {
  readonly name: string;
  readonly scenarios: readonly ScenarioGrade[];
}

/** The grade for one submission folder. */
export interface SubmissionGrade extends Points {
  readonly folder: string;
  readonly language: string | null;
  /** The reason why the submission, or one of its stages, could not run at all, such as a syntax error. */
  readonly error: string | null;
  /** A probable slip, such as a timer in milliseconds. It costs no points by itself. */
  readonly hint?: string;
  readonly stages: readonly StageGrade[];
}

/** The result of `grade`. */
export interface GradeReport {
  readonly lab: string;
  readonly submissions: readonly SubmissionGrade[];
  /**
   * The submission folders that were not graded, because grading was interrupted or its process was repeatedly killed.
   */
  readonly ungraded: readonly string[];
}
