import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { copyCommand } from '../../../core/base/text/commands.ts';
import { metricsOf } from '../../../core/metrics/registry.ts';
import { metricsOfScenario } from '../../../core/runner/scenario-metrics.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { CommonOptions } from '../../../operations/options.ts';
import { readSweep, scenariosIn } from '../../../operations/store/formats/read-report.ts';
import type { Stored } from '../../../operations/store/migrations/stored.ts';
import type { FurtherSeeds } from '../../../operations/sweeps/further-seeds.ts';
import { plainPainter } from '../../../report/painter.ts';
import type { Comparison, ScenarioComparison } from '../../../report/results/comparison.ts';
import type { ReportedScenario } from '../../../report/results/reported-scenario.ts';
import { compareScenarios, scenariosInDoubt } from '../compare.ts';
import { furtherSeedsOf } from '../doubts.ts';
import { comparisonText } from '../report/text.ts';
import { LEAST_SEEDS } from '../series.ts';
import { parseTolerance } from '../tolerance.ts';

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

interface GateOptions extends CompareOptions {
  /** The baseline's scenarios that may be missing: all that did not run, only those that still exist, or none. */
  readonly ignores: 'absent' | 'unselected' | 'none';
  /** True if the sweep is known to have every variant of its files. */
  readonly hasAllVariants: boolean;
}

const RUN_IT_TOO =
  'its file still exists. Run it too, or record a baseline without it, with run --reporter baseline=FILE';

type Place = Pick<Scenario, 'name' | 'file'>;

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
  const after = readSweep(current, 'The new report');
  const inUse = after.flatMap(({ expectations, units }) => [
    ...expectations.map(({ name }) => name),
    ...Object.keys(units),
  ]);
  const before = readSweep(baseline, 'The baseline', new Set(inUse));
  const names = [...before, ...after].flatMap(({ units }) => Object.keys(units));
  const compared = compareScenarios(before, after, toleranceOf(options, names), options.denyWarnings);
  const areFiles = typeof baseline === 'string' && typeof current === 'string';
  const comparison = areFiles ? withAccept(compared, copyCommand(current, baseline), baseline) : compared;
  return { ...comparison, text: comparisonText(comparison, { painter: options.painter ?? plainPainter, columns: 80 }) };
}

/**
 * @internal Validates a baseline and the tolerances before a sweep starts. Returns a function that compares the sweep's report
 * with the baseline, and runs further seeds of the scenarios that are in doubt.
 *
 * @param document the content of the file `baseline`
 */
export async function prepareComparison(
  baseline: string,
  document: Stored,
  scenarios: readonly Scenario[],
  options: GateOptions,
): Promise<(report: Stored, runFurther: FurtherSeeds) => Promise<Comparison>> {
  const all = scenariosIn(document, baseline);
  const absent = all.filter(
    (old) => !scenarios.some(({ name, variant }) => name === old.name && variant === old.variant),
  );
  const unselected = absent.filter((old) => mayStillExist(old, scenarios, baseline, options.hasAllVariants));
  const ignored = { absent, unselected, none: [] }[options.ignores];
  const before = all.filter((old) => !ignored.some((each) => each === old));
  const tolerance = toleranceOf(options, [
    ...before.flatMap(({ units }) => Object.keys(units)),
    ...scenarios.flatMap(metricsOfScenario).map(({ name }) => name),
  ]);
  const isComplete = unselected.every(({ kept }) => kept);
  return async (report, runFurther) => {
    const after = scenariosIn(report, 'The new report');
    const compared = (current: readonly ReportedScenario[]) =>
      compareScenarios(before, current, tolerance, options.denyWarnings, isComplete);
    const first = compared(after);
    const extended = [...after];
    const inDoubt = scenariosInDoubt(before, after, tolerance, first);
    for (const scenario of inDoubt) {
      const index = after.indexOf(scenario);
      const further = await runFurther(index, furtherSeedsOf(scenario));
      if (further !== null)
        extended[index] = { ...scenario, furtherRuns: scenariosIn(further, 'The new report')[0]!.runs };
    }
    return inDoubt.length === 0 ? first : compared(extended);
  };
}

/** What is known of the sweep that would record a new baseline. */
interface RenewalScope {
  /** True if it has every variant of its files. */
  readonly hasAllVariants?: boolean;
  /** True if it runs every scenario that the project lists. */
  readonly isWholeProject?: boolean;
  readonly skipped?: readonly Pick<Scenario, 'name' | 'variant'>[];
}

/**
 * Adds the command that replaces the baseline, if that would turn a scenario's verdict into a pass. If the command would
 * drop a scenario that has merely not run, a remark on that scenario gives the remedy instead.
 */
export function withAccept(
  comparison: Comparison,
  accept: string,
  baseline: string,
  { hasAllVariants = false, isWholeProject = false, skipped = [] }: RenewalScope = {},
): Comparison {
  const { scenarios } = comparison;
  // A new baseline must not replace enough seeds with too few.
  const losesSeeds = scenarios.some(
    ({ before, after }) => after !== null && after.seeds < Math.min(LEAST_SEEDS, before?.seeds ?? 0),
  );
  const helps = scenarios.some(
    ({ verdict, after }) => verdict !== 'pass' && (after === null || after.verdict === 'pass'),
  );
  if (losesSeeds || !helps) return comparison;
  const ran = scenarios.filter(({ after }) => after !== null);
  const leftOut = scenarios
    .filter(({ after }) => after === null)
    .filter((old) => !skipped.some(({ name, variant }) => name === old.name && variant === old.variant))
    .filter((old) => mayStillExist(old, ran, baseline, hasAllVariants));
  // A scenario may have been renamed in a copy of its file, so each new scenario accounts for one that did not run.
  const added = scenarios.filter(({ before }) => before === null);
  if (isWholeProject || leftOut.length <= added.length) return { ...comparison, accept };
  const remedy = { severity: 'note', message: RUN_IT_TOO, replay: null } as const;
  const withRemedy = (each: ScenarioComparison) =>
    leftOut.includes(each) ? { ...each, remarks: [...each.remarks, remedy] } : each;
  return { ...comparison, scenarios: scenarios.map(withRemedy) };
}

/** Tells a scenario that a sweep has left out from one that was renamed or removed. */
function mayStillExist(absent: Place, ran: readonly Place[], baseline: string, hasAllVariants: boolean): boolean {
  // The baseline may have been recorded in its own directory instead of the current one.
  const paths = [resolve(absent.file), resolve(dirname(baseline), absent.file)];
  const ofFile = ran.filter(({ file }) => paths.includes(resolve(file)));
  if (ofFile.length === 0) return paths.some(existsSync);
  return !hasAllVariants && ofFile.some(({ name }) => name === absent.name);
}

function toleranceOf({ tolerance = [] }: CompareOptions, measured: readonly string[]) {
  return parseTolerance([tolerance].flat(), [...new Set([...measured, ...metricsOf({}).map(({ name }) => name)])]);
}
