import { basename } from 'node:path';
import { nearest } from '../../core/base/text/nearest.ts';
import { metricsOf } from '../../core/metrics/registry.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import type { ScenarioResult, Statistics } from '../../core/runner/scenario-result.ts';
import { findReports } from '../../io/files.ts';
import { defaultRegistry } from '../../operations/default-registry.ts';
import type { CheckedScenario } from '../../operations/store/formats/checked-scenario.ts';
import { readReport } from '../../operations/store/formats/read-report.ts';
import { type TrendPoint, trendTable } from '../../report/terminal/trend.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { print } from '../output/terminal.ts';

/** `splitbrain merge --trend METRIC`: compares the reports of different commits, in the order given. */
export function trendCommand(files: readonly string[], metric: string): ExitCode {
  const stored = findReports(files).flatMap((file) => scenariosOf(file).map((scenario) => ({ file, scenario })));
  checkMetric(metric, new Set(stored.flatMap(({ scenario }) => Object.keys(scenario.metrics))));
  const tail = isHigherBetter(metric) ? 'min' : 'p99';
  const trends = Map.groupBy(stored, ({ scenario: { name, variant } }) =>
    variant === null ? name : `${name}[${variant}]`,
  );
  const tables = [...trends].map(([label, reports]) => {
    const points = reports.map(({ file, scenario }) => pointOf(file, scenario, metric));
    return trendTable(label, metric, points, tail);
  });
  print(tables.join('\n\n'));
  return exitCode.pass;
}

function checkMetric(metric: string, available: ReadonlySet<string>): void {
  if (available.has(metric)) return;
  const meant = nearest(metric, [...available]);
  const hint = meant === null ? `Available metrics: ${[...available].join(', ')}.` : `Did you mean '${meant}'?`;
  throw new UsageError(`None of these reports has the metric '${metric}'.`, hint);
}

function pointOf(file: string, scenario: CheckedScenario, metric: string): TrendPoint {
  const statistics = scenario.metrics[metric];
  return {
    label: basename(file, '.json'),
    seeds: scenario.seeds,
    revision: (scenario as Pick<ScenarioResult, 'metricRevisions'>).metricRevisions?.[metric] ?? 1,
    statistics: statistics ? withInfinity(statistics) : null,
  };
}

/** Reports do not store whether higher values are better, so the direction is known only for built-in metrics. */
function isHigherBetter(metric: string): boolean {
  const known = defaultRegistry().protocols.flatMap((protocol) => metricsOf(protocol));
  return known.some(({ name, moreIsBetter }) => name === metric && moreIsBetter === true);
}

function scenariosOf(file: string): readonly CheckedScenario[] {
  const { shard, scenarios } = readReport(file);
  if (shard !== undefined) {
    const hint = 'Merge the shards of each sweep first, with --reporter json=FILE.';
    throw new UsageError(`${file} is the report of a shard, not of a whole sweep.`, hint);
  }
  if (Array.isArray(scenarios) && scenarios.every(isScenario)) return scenarios;
  throw new UsageError(`${file} is corrupted: it has no scenarios with seeds and metrics.`, 'Was it edited by hand?');
}

function isScenario(value: unknown): value is CheckedScenario {
  const { name, seeds, metrics } = (value ?? {}) as Partial<CheckedScenario>;
  const hasSeeds = Number.isInteger(seeds?.run) && Number.isInteger(seeds?.failed);
  return typeof name === 'string' && hasSeeds && typeof metrics === 'object' && metrics !== null;
}

/** Restores infinite percentiles, which JSON stores as null. */
function withInfinity(statistics: Statistics): Statistics {
  const { count, p50, p99 } = statistics;
  const endless = count > 0 ? Number.POSITIVE_INFINITY : null;
  return { ...statistics, p50: p50 ?? endless, p99: p99 ?? endless };
}
