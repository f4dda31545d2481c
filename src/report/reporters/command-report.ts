import type { ExpectationResult, Verdict } from '../../runner/result.js';
import type { ComparisonPage } from '../comparison/page.js';
import type { Painter } from '../painter.js';

/** The result of a command that is not a sweep, such as `hunt` or `validate`, in a form that any reporter can write. */
export interface CommandReport {
  readonly command: string;
  readonly verdict: Verdict;
  readonly suites: readonly ReportSuite[];
  /** True if `--quiet` prints the report even when it passes. */
  readonly hasFindings?: boolean;
  /** The terminal report, ending with a line break unless it is empty. */
  text(layout: { readonly painter: Painter; readonly columns: number }): string;
  /** The fields of the JSON report that are specific to the command. */
  document(): object;
  /** Markdown to use instead of the table of all cases, without a headline. */
  markdown?(): string;
  /** Returns the content of the HTML report. Only comparisons implement this method. */
  page?(): ComparisonPage;
}

/** The checks that concern one file. */
export interface ReportSuite {
  readonly name: string;
  readonly file: string;
  readonly cases: readonly ReportCase[];
}

export interface ReportCase {
  readonly name: string;
  /** `not-judged` is for warnings and notes, which do not change the verdict. */
  readonly verdict: ExpectationResult['verdict'];
  /** The reason, in one sentence. */
  readonly message: string;
  /** Further lines, such as a code frame or the command that reproduces a failure. */
  readonly text: string;
  readonly line?: number | null;
}
