import type { RunResult, ScenarioResult, Verdict } from '../../core/runner/scenario-result.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import type { FailureDetail } from '../failure.ts';
import type { HistoryPicture } from '../page/history-picture.ts';
import type { HuntPage } from '../page/hunt-page.ts';
import type { Choice, Source } from '../page/order.ts';
import type { Painter } from '../painter.ts';
import type { CommandReport } from './command-report.ts';
import type { JsonObject, JsonReportOptions } from './json-report.ts';

/** The context that a reporter receives with the results. */
export interface ReportContext extends Pick<JsonReportOptions, 'provenance'> {
  /** The result of comparing the sweep with the report given by `--baseline`. */
  readonly comparison?: CommandReport | undefined;
  /** The result of `--hunt`. */
  readonly hunt?: CommandReport | undefined;
  /** The findings of that hunt, which are provided only if a reporter sets `needsPlayer`. */
  readonly huntPage?: HuntPage | undefined;
  readonly version: string;
  /** The shard's metadata, or null for an unsharded sweep. */
  readonly shard: JsonObject | null;
  /** The terminal styles and the line width. Output to a file has no colours and is 80 columns wide. */
  readonly painter: Painter;
  readonly columns: number;
  /** Print only verdicts and failures. */
  readonly quiet: boolean;
  /** Returns the details of a scenario's first failing seed, or null if none were recorded. */
  readonly failureOf: (result: ScenarioResult) => FailureDetail | null;
  /** Converts a scenario path to one relative to the repository. */
  readonly pathOf: (file: string) => string;
  /** The player, which is provided only if a reporter sets `needsPlayer`. */
  readonly player: PlayerAssets | null;
  /**
   * The scenarios that were skipped because they set `skip`. Skipped scenarios have no result, but every report lists
   * them.
   */
  readonly skipped?: readonly Scenario[] | undefined;
  /** Arguments that matched no scenario file. */
  readonly unmatched?: readonly string[] | undefined;
}

/** The data needed to replay runs inside a report. */
export interface PlayerAssets {
  /** The HTML template of the player. See `pageOf`. */
  readonly page: string;
  /** Returns the inputs from which the runs of a result can be reproduced. */
  originOf(result: ScenarioResult): { readonly source: Source; readonly choice: Choice };
  /**
   * Returns the recording (`Order.recording`) of a seed that the page cannot simulate, or undefined if there is none.
   */
  recordingOf?(result: ScenarioResult, seed: number): string | undefined;
}

/** The output of a streaming reporter. Each method returns one line, including its newline. */
export interface ReportLines {
  head(version: string): string;
  run(scenario: Scenario, run: RunResult): string;
  scenario(result: ScenarioResult): string;
}

export interface CheckContext
  extends Pick<ReportContext, 'painter' | 'columns'>,
    Partial<Pick<ReportContext, 'pathOf'>> {
  /** The HTML template of the player, or an empty string if the reporter does not need it. */
  readonly page: string;
}

/** The result of `check` for one history. */
export interface CheckReport {
  readonly file: string;
  readonly model: string;
  readonly verdicts: readonly HistoryVerdict[];
  readonly warnings?: readonly HistoryCase[];
  /** Returns the terminal report. */
  text(options: {
    readonly painter: Painter;
    readonly columns: number;
    readonly isOneOfMany?: boolean;
    readonly overruledBy?: Verdict | undefined;
  }): string;
  /** Returns the JSON report. */
  document(): JsonObject;
  /** A diagram of the history, or null if it was not requested or is not available. */
  readonly picture?: HistoryPicture | null;
}

export interface HistoryVerdict {
  /** The name of the consistency condition or isolation level. */
  readonly name: string;
  readonly verdict: 'pass' | 'fail' | 'inconclusive';
  readonly detail: string;
  /** The line of the history that decided the verdict, or null if there is none. */
  readonly line: number | null;
}

/** A verdict or a warning. A warning is `not-judged`, or `fail` with `--deny-warnings`. */
export interface HistoryCase extends Omit<HistoryVerdict, 'verdict'> {
  readonly verdict: HistoryVerdict['verdict'] | 'not-judged';
}

/** A summary that is appended to a file provided by a CI service. Other commands may append to the same file. */
export interface Summary {
  /** The environment variable that contains the file's path. */
  readonly variable: string;
  /** The service discards the whole file if it exceeds this size. */
  readonly mostBytes: number;
  text(results: readonly ScenarioResult[], context: ReportContext, mostBytes: number): string;
}

/** An output format for the results of a command, selected with `--reporter`. */
export interface Reporter {
  readonly name: string;
  readonly about: string;
  /** The usual file extension. */
  readonly extension: string;
  /** True if the output is read in a terminal, so control sequences in it must be neutralised. */
  readonly isForPeople?: boolean;
  /**
   * True if the reporter needs the results of all runs at the end of the sweep, in which case the results must be
   * stored.
   */
  readonly needsRuns?: boolean;
  /** True if `merge` and `compare` can read the report. Such a report records which code produced it. */
  readonly isStored?: boolean;
  /** True if the report embeds the player. */
  readonly needsPlayer?: boolean;
  /**
   * True if the report includes counterexamples. Counterexamples take time to collect, so other reports are written
   * first.
   */
  readonly needsCounterexamples?: boolean;
  /** If this environment variable is `true`, the reporter is added automatically and writes to standard error. */
  readonly addedBy?: string;
  readonly lines?: ReportLines;
  readonly summary?: Summary;
  /** Returns the final report. Streaming reporters may omit this method. */
  report?(results: readonly ScenarioResult[], context: ReportContext): Iterable<string>;
  /** Returns the report for `check`. */
  histories(reports: readonly CheckReport[], context: CheckContext): string;
  /** Returns the report for any other command. Such a command rejects reporters that do not implement this method. */
  command?(
    report: CommandReport,
    context: Partial<CheckContext> & Pick<ReportContext, 'painter' | 'columns' | 'version' | 'huntPage'>,
  ): string;
}
