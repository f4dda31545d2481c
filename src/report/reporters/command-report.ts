import type { ExpectationResult, Verdict } from '../../core/runner/scenario-result.ts';
import type { ComparisonPage } from '../page/comparison-page.ts';
import type { HuntPage } from '../page/hunt-page.ts';
import type { Painter } from '../painter.ts';

/** The result of a command that is not a sweep, such as `hunt` or `validate`, in a form that any reporter can write. */
export interface CommandReport {
  readonly command: string;
  readonly verdict: Verdict;
  readonly suites: readonly ReportSuite[];
  /** True if `--quiet` prints the report even when it passes. */
  readonly hasFindings?: boolean;
  /** True if seeds were lost or a seed was nondeterministic. */
  readonly isUnreliable?: boolean;
  /** The rows that the report adds to the summary of a sweep. */
  readonly rows?: readonly GateRow[];
  /** The terminal report, ending with a line break unless it is empty. */
  text(layout: TextLayout): string;
  /** @internal The blocks of lines that follow the table of a gate that passes. */
  afterPass?(layout: TextLayout): readonly (readonly string[])[];
  /** @internal One sentence on what the command covered, for a gate that passes. */
  readonly covered?: string;
  /** The fields of the JSON report that are specific to the command. */
  document(): object;
  /** The Markdown that follows the table of rows. */
  markdown?(): string;
  /** Returns the content of the HTML report. Only comparisons implement this method. */
  page?(): ComparisonPage;
  /** The same for a hunt, which must first load or record the runs of its findings. */
  huntPage?(): Promise<HuntPage>;
}

export interface TextLayout {
  readonly painter: Painter;
  readonly columns: number;
  readonly verbose?: boolean;
  /** True if a summary with the verdicts follows. */
  readonly isPart?: boolean;
}

/** One verdict in the summary of a sweep that has a baseline or a hunt. */
export interface GateRow {
  readonly label: string;
  readonly file: string;
  readonly verdict: Verdict;
  /** The main reason for the verdict. It may be empty for a pass. */
  readonly reason: string;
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
