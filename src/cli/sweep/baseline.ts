import { UsageError } from '../../options/usage-error.js';
import type { CompareOptions } from '../../platform/operations/compare.js';
import type { Scenario } from '../../scenario/scenario.js';
import { refuseOverwriting } from '../outputs.js';
import type { ReporterChoice } from '../reporters.js';
import type { ReportingPlan } from '../reporting.js';

/** The flags with which `run` and `merge` compare their report with an earlier one. */
export interface BaselineFlags extends Pick<CompareOptions, 'tolerance'> {
  readonly baseline?: string;
}

/** Reads the baseline report before any seed runs. Returns null if no baseline was given. */
export async function baselineOf(
  flags: BaselineFlags & { readonly shard?: string | undefined },
  scenarios: readonly Scenario[],
  reporters: readonly ReporterChoice[],
): Promise<NonNullable<ReportingPlan['compare']> | null> {
  const { baseline, tolerance, shard } = flags;
  if (baseline === undefined) {
    if (tolerance === undefined) return null;
    throw new UsageError('--tolerance needs --baseline.', 'For example: --baseline main.json --tolerance 20%');
  }
  if (shard !== undefined)
    throw new UsageError(
      '--baseline and --shard exclude each other.',
      'Give --baseline to merge, which has all seeds.',
    );
  refuseOverwriting([baseline], reporters);
  const compare = await (await import('../../platform/operations/compare.js')).prepareComparison(
    baseline,
    scenarios,
    flags,
  );
  const { comparisonReport } = await import('../../report/comparison/report.js');
  return async (document) => comparisonReport(await compare(document));
}
