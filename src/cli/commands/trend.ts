import { basename } from 'node:path';
import { type ExitCode, exitCode } from '../../cli-kit/exit-code.js';
import { print } from '../../cli-kit/terminal.js';
import { findReports } from '../../environment/files.js';
import { defaultRegistry } from '../../jobs/default-registry.js';
import { metricsOf } from '../../metrics/registry.js';
import { UsageError } from '../../options/usage-error.js';
import { readReport } from '../../platform/formats/read-report.js';
import type { CheckedScenario } from '../../platform/testing/check.js';
import { type TrendPoint, trendTable } from '../../report/terminal/trend.js';
import type { ScenarioResult, Statistics } from '../../runner/result.js';
import { nearest } from '../../text/nearest.js';

/** `splitbrain merge --trend METRIC`: compares the reports of different commits, in the order given. */
export function trendCommand(files: readonly string[], metric: string): ExitCode {
  const trends = new Map<string, TrendPoint[]>();
  const metrics = new Set<string>();
  for (const file of findReports(files)) {
    for (const scenario of scenariosOf(file)) {
      const { name, variant, seeds } = scenario;
      const label = variant === null ? name : `${name}[${variant}]`;
      for (const each of Object.keys(scenario.metrics)) metrics.add(each);
      const statistics = scenario.metrics[metric];
      const revision = (scenario as Pick<ScenarioResult, 'metricRevisions'>).metricRevisions?.[metric] ?? 1;
      const point = {
        label: basename(file, '.json'),
        seeds,
        revision,
        statistics: statistics ? withInfinity(statistics) : null,
      };
      trends.getOrInsert(label, []).push(point);
    }
  }
  if (!metrics.has(metric)) {
    const meant = nearest(metric, [...metrics]);
    const hint = meant === null ? `Available metrics: ${[...metrics].join(', ')}.` : `Did you mean '${meant}'?`;
    throw new UsageError(`None of these reports has the metric '${metric}'.`, hint);
  }
  const tail = isHigherBetter(metric) ? 'min' : 'p99';
  print([...trends].map(([scenario, points]) => trendTable(scenario, metric, points, tail)).join('\n\n'));
  return exitCode.pass;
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
