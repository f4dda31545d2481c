import { statSync } from 'node:fs';
import { forStoring } from '../../core/base/text/commands.ts';
import { withoutSecrets } from '../../core/base/text/secrets.ts';
import { version } from '../../core/base/version.ts';
import type { RunResult, ScenarioResult } from '../../core/runner/scenario-result.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { hasCounterexample } from '../../core/verdicts/verdicts.ts';
import { withoutHome } from '../../io/home.ts';
import { appendTo, type Sink, writeChunks } from '../../io/sink.ts';
import type { FurtherSeeds } from '../../operations/sweeps/further-seeds.ts';
import type { Stop } from '../../operations/workers/stop.ts';
import {
  type FailureDetail,
  type JsonObject,
  type Painter,
  type PlayerAssets,
  plainPainter,
  type ReportContext,
  type ReportLines,
  type Summary,
} from '../../report/index.ts';
import type { CommandReport } from '../../report/reporters/command-report.ts';
import { type Provenance, reportDocument } from '../../report/reporters/json-report.ts';
import { inRepository } from '../in-repository.ts';
import { attempt, sinkFor } from './outputs.ts';
import type { ReporterChoice } from './reporters.ts';
import { buildFor, forStandardError, forStream, warn } from './terminal.ts';

export interface ReportingPlan {
  readonly reporters: readonly ReporterChoice[];
  readonly painter: Painter;
  /** The width of standard output. */
  readonly columns: number;
  readonly quiet: boolean;
  /** The shard's metadata for the JSON report, or null for an unsharded sweep. */
  readonly shard: JsonObject | null;
  /** The results of the regression scenarios of `--keep`. Every report lists them after the results of the sweep. */
  readonly regressions?: readonly ScenarioResult[];
  readonly provenance?: Provenance | undefined;
  /** Compares the sweep's JSON report with `--baseline`. */
  readonly compare?: ((document: JsonObject, further: FurtherSeeds) => Promise<CommandReport>) | null;
  /** Lets the comparison run further seeds of these results. */
  readonly furtherSeeds?: (results: readonly ScenarioResult[], stop: Stop) => FurtherSeeds;
  /** The output files that are baselines. Only a sweep that ran all its seeds replaces one. */
  readonly baselines?: readonly string[];
  /** Runs the hunt of `--hunt`. */
  readonly hunt?: ((signal: AbortSignal) => Promise<CommandReport>) | undefined;
  readonly skipped?: readonly Scenario[];
  /** Arguments that matched no scenario file. */
  readonly unmatched?: readonly string[];
  /** Replays failures to collect their counterexamples. */
  readonly explanations: (failed: readonly ScenarioResult[], stop: Stop) => Promise<Explanations>;
  /** Loads the player that HTML reports embed. */
  readonly player: (results: readonly ScenarioResult[], stop: Stop) => Promise<PlayerAssets>;
}

/** The failure details per scenario. Scenarios without such details have no entry. */
export type Explanations = ReadonlyMap<ScenarioResult, FailureDetail>;

interface Output extends ReporterChoice {
  readonly sink: Sink;
}

/** Writes all reports of a sweep. Streaming reporters write during the sweep, and the others at its end. */
export class Reporting {
  /** Set by `finish` if there is a baseline. */
  comparison: CommandReport | undefined;
  /** Set by `finish` if the sweep is followed by a hunt. */
  hunt: CommandReport | undefined;
  private readonly plan: ReportingPlan;
  private readonly outputs: readonly Output[];
  private explanations: Explanations = new Map();
  private player: PlayerAssets | null = null;
  private huntPage: ReportContext['huntPage'];
  /** Serialises the writes of streaming reporters. */
  private streamed: Promise<void> = Promise.resolve();
  /** Outputs that have failed. Each failure is reported once, and the output is then skipped. */
  private readonly broken = new Set<Output>();

  constructor(plan: ReportingPlan) {
    this.plan = plan;
    this.outputs = plan.reporters.map((choice) => ({ ...choice, sink: sinkFor(choice) }));
    this.stream((lines) => lines.head(version));
  }

  /** True if a reporter needs the individual runs after the sweep has ended. */
  get needsRuns(): boolean {
    return this.plan.compare != null || this.outputs.some(({ reporter }) => reporter.needsRuns === true);
  }

  run(scenario: Scenario, run: RunResult): void {
    this.stream((lines) => lines.run(scenario, run));
  }

  scenario(result: ScenarioResult): void {
    this.stream((lines) => lines.scenario(result));
  }

  private stream(line: (lines: ReportLines) => string): void {
    for (const output of this.outputs) {
      const { lines } = output.reporter;
      if (lines === undefined) continue;
      const text = line(lines);
      this.streamed = this.streamed.then(() => this.attempt(output, () => output.sink.write(text)));
    }
  }

  private async attempt(output: Output, write: () => Promise<void>): Promise<void> {
    if (!this.broken.has(output) && !(await attempt(write))) this.broken.add(output);
  }

  /**
   * @param stop limits the time spent collecting counterexamples
   * @returns whether every report was written completely
   */
  async finish(ofSweep: readonly ScenarioResult[], stop: Stop): Promise<boolean> {
    const { regressions = [], compare, provenance } = this.plan;
    const results = [...ofSweep, ...regressions];
    for (const result of regressions) {
      for (const run of result.runs) this.run(result.scenario, run);
      this.scenario(result);
    }
    await this.streamed;
    const further = this.plan.furtherSeeds?.(results, stop) ?? (async () => null);
    this.comparison = await compare?.(reportDocument(results, { version, provenance }), further);
    this.hunt = await this.plan.hunt?.(stop.signal);
    const summaries = this.outputs.flatMap(({ reporter: { summary } }) =>
      summary !== undefined && process.env[summary.variable] ? [summary] : [],
    );
    const explaining = this.outputs.filter(({ reporter }) => reporter.needsCounterexamples || reporter.needsPlayer);
    const isComplete = results.every(({ seeds }) => seeds.run >= seeds.planned);
    const withheld = isComplete ? [] : this.outputs.filter((output) => this.replacesBaseline(output));
    await this.write(
      this.outputs.filter((output) => !explaining.includes(output) && !withheld.includes(output)),
      results,
    );
    const failed = results.filter(hasCounterexample);
    if (failed.length > 0 && explaining.length + summaries.length > 0)
      this.explanations = await this.plan.explanations(failed, stop);
    if (explaining.some(({ reporter }) => reporter.needsPlayer)) {
      this.player = await this.plan.player(results, stop);
      this.huntPage = await this.hunt?.huntPage?.();
    }
    await this.write(explaining, results);
    for (const { file } of withheld) warn(`The baseline ${file} was not replaced, because some seeds did not run.`);
    const summarised = await attempt(async () => {
      for (const summary of new Set(summaries)) this.summarise(summary, results);
    });
    return summarised && this.broken.size === 0;
  }

  private async write(outputs: readonly Output[], results: readonly ScenarioResult[]): Promise<void> {
    for (const output of outputs) {
      await this.attempt(output, async () => {
        await writeChunks(output.sink, this.chunksOf(output, results));
        output.sink.close();
      });
      const isPage = output.file !== null && output.reporter.needsPlayer === true;
      if (isPage && !this.broken.has(output)) warn(`Wrote ${output.file}. Open it in a browser.`);
    }
  }

  private replacesBaseline({ file }: Output): boolean {
    if (file === null || !this.plan.baselines?.includes(file)) return false;
    return statSync(file, { throwIfNoEntry: false })?.isFile() ?? false;
  }

  private summarise({ variable, mostBytes, text }: Summary, results: readonly ScenarioResult[]): void {
    const file = process.env[variable]!;
    const written = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
    // Use only half of the remaining space, because later commands append to the same file.
    const room = Math.floor((mostBytes - written) / 2);
    const summary = forStoring(() => text(results, this.contextOf(file), room));
    appendTo(file, withoutHome(withoutSecrets(summary)), `${variable} names this file.`);
  }

  private *chunksOf({ reporter, file, stream }: Output, results: readonly ScenarioResult[]): Iterable<string> {
    // Omit regression scenarios that now pass, because the log already lists them. Including them would replace the
    // detailed report of a single scenario with a summary table.
    const isFixed = (result: ScenarioResult) => result.verdict === 'pass' && this.plan.regressions?.includes(result);
    const isTerminal = reporter.isForPeople && reporter.extension === 'txt';
    const shown = isTerminal && !results.every(isFixed) ? results.filter((result) => !isFixed(result)) : results;
    const build = () => reporter.report?.(shown, this.contextOf(file)) ?? [];
    const chunks = buildFor(reporter, file, build)[Symbol.iterator]();
    while (true) {
      // A reporter may build each chunk on demand.
      const { done, value } = buildFor(reporter, file, () => chunks.next());
      if (done) return;
      yield file === null ? forStream(stream === 'error' ? forStandardError(value) : value, reporter) : value;
    }
  }

  private contextOf(file: string | null): ReportContext {
    const { painter, columns, quiet, shard, provenance, skipped = [], unmatched } = this.plan;
    return {
      ...(file === null ? { painter, columns } : { painter: plainPainter, columns: 80 }),
      version,
      shard,
      quiet,
      skipped,
      unmatched,
      provenance,
      comparison: this.comparison,
      hunt: this.hunt,
      huntPage: this.huntPage,
      player: this.player,
      pathOf: inRepository,
      failureOf: (result) => this.explanations.get(result) ?? null,
    };
  }
}
