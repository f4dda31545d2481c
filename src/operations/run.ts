import { withoutSecrets } from '../core/base/text/secrets.ts';
import { version } from '../core/base/version.ts';
import type { RunResult, ScenarioResult, Verdict } from '../core/runner/scenario-result.ts';
import { comparedVerdict, hasCounterexample } from '../core/verdicts/verdicts.ts';
import { nothingIn } from '../io/files.ts';
import type { FailureDetail } from '../report/failure.ts';
import { plainPainter } from '../report/painter.ts';
import { usual } from '../report/reporters/default-text.ts';
import { skippedDocument } from '../report/reporters/json-report.ts';
import type { ScenarioInput } from './load/select.ts';
import { passOnWarnings } from './result-warnings.ts';
import { type PreparedSweep, type SweepOptions, withSweep } from './sweep.ts';
import { discardingStore } from './sweeps/run-spool.ts';
import type { Stop, StopReason } from './workers/stop.ts';

/** Options of `run`. */
export interface RunOptions extends SweepOptions {
  /**
   * Called with each run in seed order. Runs are not stored anywhere else, so memory use does not grow with the number
   * of seeds.
   */
  readonly onRun?:
    | ((run: RunResult, scenario: { readonly name: string; readonly variant: string | null }) => void)
    | undefined;
}

/** The result of all seeds of one scenario or variant. */
export interface ScenarioSummary
  extends Pick<
    ScenarioResult,
    | 'verdict'
    | 'seeds'
    | 'expectations'
    | 'unchecked'
    | 'diagnostics'
    | 'metrics'
    | 'marks'
    | 'neverFired'
    | 'threshold'
  > {
  readonly name: string;
  readonly file: string;
  readonly variant: string | null;
  readonly bug: string | null;
  /** The lowest failing seed, for `replay` and `shrink`. */
  readonly firstFailingSeed: number | null;
  /** The counterexample, if the scenario failed. */
  readonly failure: FailureDetail | null;
}

/** The result of `run`. */
export interface RunReport {
  readonly verdict: Verdict;
  readonly scenarios: readonly ScenarioSummary[];
  /** The scenarios that set `skip`. These scenarios did not run, and do not count towards the verdict. */
  readonly skipped: readonly {
    readonly name: string;
    readonly file: string;
    readonly variant: string | null;
    readonly reason: string | null;
  }[];
  readonly stopped: StopReason | null;
  /** Seeds without a result because a worker hung or died. */
  readonly lost: readonly { readonly scenario: string; readonly seeds: readonly number[]; readonly reason: string }[];
  /** The report that `splitbrain run` prints. */
  readonly text: string;
}

/** Runs scenarios over their seeds. A failing scenario is a result, not an exception. Writes no files. */
export function run(inputs: ScenarioInput | readonly ScenarioInput[], options: RunOptions = {}): Promise<RunReport> {
  const { onRun, onWarning } = options;
  return withSweep(inputs, options, async ({ selection, strict, pool, start }) => {
    const { results, lost, stopped, stop, divergence } = await start({
      createStore: () => discardingStore,
      onRun: ({ name, variant }, each) => onRun?.(each, { name, variant }),
    });
    if (divergence !== null) onWarning?.(divergence);
    for (const place of selection.emptyPaths) onWarning?.(`note: ${nothingIn(place)}`);
    const report = await reportOf(results, { ...options, selection, strict, pool, stop });
    return {
      ...report,
      stopped,
      lost: lost.map(({ scenario, seeds, reason }) => ({ scenario: scenario.name, seeds, reason })),
    };
  });
}

/** Summarises the given results, and adds an explanation to each failure. */
export async function reportOf(
  results: readonly ScenarioResult[],
  plan: Pick<PreparedSweep, 'selection' | 'strict' | 'pool'> &
    Pick<RunOptions, 'painter' | 'onWarning'> & { readonly stop: Stop },
): Promise<Pick<RunReport, 'verdict' | 'scenarios' | 'skipped' | 'text'>> {
  const { selection, strict, pool, stop, onWarning, painter = plainPainter } = plan;
  passOnWarnings(results, onWarning);
  const { skipped = [], emptyPaths: unmatched } = selection;
  const { explainFailures } = await import('./sweeps/explain-failures.ts');
  const failed = results.filter(hasCounterexample);
  const failures = await explainFailures(failed, { ...selection, strict, jobs: pool.size, stop, pool, onWarning });
  const failureOf = (result: ScenarioResult) => failures.get(result) ?? null;
  const context = { version, painter, columns: 80, quiet: false, shard: null, player: null, pathOf: String, failureOf };
  return {
    verdict: comparedVerdict(results, undefined, unmatched),
    scenarios: results.map((result) => summaryOf(result, failureOf(result))),
    skipped: skipped.map(skippedDocument),
    text: withoutSecrets([...usual.report!(results, { ...context, skipped, unmatched })].join('')),
  };
}

function summaryOf(result: ScenarioResult, failure: FailureDetail | null): ScenarioSummary {
  const { scenario, verdict, seeds, expectations, diagnostics, metrics, marks, neverFired, evidence } = result;
  return {
    name: scenario.name,
    file: scenario.file,
    variant: scenario.variant,
    bug: scenario.bug?.name ?? null,
    verdict,
    seeds,
    expectations,
    unchecked: result.unchecked,
    diagnostics,
    metrics,
    marks,
    neverFired,
    ...(result.threshold && { threshold: result.threshold }),
    firstFailingSeed: evidence.firstFailure?.seed ?? null,
    failure,
  };
}
