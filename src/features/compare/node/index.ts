import type { Stored } from '../../../compat/stored-format.js';
import { metricsOf } from '../../../metrics/registry.js';
import { readSweep, scenariosIn } from '../../../platform/formats/read-report.js';
import type { CommonOptions } from '../../../platform/operations/options.js';
import { plainPainter } from '../../../report/painter.js';
import type { Comparison } from '../../../report/results/comparison.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { copyCommand } from '../../../text/commands.js';
import { compareScenarios } from '../compare.js';
import { comparisonText } from '../report/text.js';
import { LEAST_SEEDS } from '../series.js';
import { parseTolerance } from '../tolerance.js';

/** Options of `compare`. */
export interface CompareOptions extends Pick<CommonOptions, 'painter'> {
  /**
   * The allowed regression: `'10%'` (the default) applies to all metrics, and `'failover-time=5%'` to a single metric.
   * For a success rate, it applies to the error rate. A list of such values is also accepted.
   */
  readonly tolerance?: string | readonly string[] | undefined;
  /** Fails a comparison that has warnings. */
  readonly denyWarnings?: boolean | undefined;
}

/** The result of `compare`. */
export interface CompareReport extends Comparison {
  /** The report that `splitbrain compare` prints. */
  readonly text: string;
}

/**
 * Compares the verdicts and metrics of two JSON reports. A regression is a result, not an exception.
 *
 * @param baseline the path of a report, or the parsed report
 * @param current the same, for the report to check
 */
export async function compare(
  baseline: string | object,
  current: string | object,
  options: CompareOptions = {},
): Promise<CompareReport> {
  const read = (report: string | object, name: string) =>
    typeof report === 'string' ? readSweep(report) : scenariosIn(report as Stored, name);
  const [before, after] = [await read(baseline, 'The baseline'), await read(current, 'The new report')];
  const names = [...before, ...after].flatMap(({ units }) => Object.keys(units));
  const compared = compareScenarios(before, after, toleranceOf(options, names), options.denyWarnings);
  const areFiles = typeof baseline === 'string' && typeof current === 'string';
  const comparison = areFiles ? withAccept(compared, copyCommand(current, baseline)) : compared;
  return { ...comparison, text: comparisonText(comparison, { painter: options.painter ?? plainPainter, columns: 80 }) };
}

/**
 * Validates a baseline and the tolerances before a sweep starts. Returns a function that compares the sweep's report
 * with the baseline.
 *
 * @param options `isSelection` leaves out the scenarios of the baseline that are not among `scenarios`
 */
export async function prepareComparison(
  baseline: string,
  scenarios: readonly Scenario[],
  options: CompareOptions & { readonly isSelection?: boolean },
): Promise<(report: Stored) => Promise<Comparison>> {
  const before = (await readSweep(baseline)).filter(({ name, variant }) => {
    return !options.isSelection || scenarios.some((each) => each.name === name && each.variant === variant);
  });
  const tolerance = toleranceOf(options, [
    ...before.flatMap(({ units }) => Object.keys(units)),
    ...scenarios.flatMap(({ protocol }) => metricsOf(protocol).map(({ name }) => name)),
  ]);
  return async (report) =>
    compareScenarios(before, await scenariosIn(report, 'The new report'), tolerance, options.denyWarnings);
}

/** Adds the command that replaces the baseline, if that would turn a scenario's verdict into a pass. */
export function withAccept(comparison: Comparison, accept: string): Comparison {
  const helps = comparison.scenarios.some(({ verdict, after }) => {
    return verdict !== 'pass' && (after === null || (after.verdict === 'pass' && after.seeds >= LEAST_SEEDS));
  });
  return helps ? { ...comparison, accept } : comparison;
}

function toleranceOf({ tolerance = [] }: CompareOptions, measured: readonly string[]) {
  return parseTolerance([tolerance].flat(), [...new Set([...measured, ...metricsOf({}).map(({ name }) => name)])]);
}
