import * as v from 'valibot';
import type { ReportedRun, ReportedScenario } from '../../jobs/compare/series.js';
import { LATENCY } from '../../metrics/availability/operation-latency.js';
import { metricsOf } from '../../metrics/registry.js';
import { UsageError } from '../../options/usage-error.js';
import { protocolsNamedIn } from '../load/protocols.js';
import { count, parseDocument } from './read-document.js';
import { readReport } from './read-shard.js';
import type { Stored } from './stored-format.js';

const HINT = 'Comparisons read the files written by `splitbrain run --reporter json=FILE`, or by `merge`.';

/** @throws UsageError if the file is missing, or is not the JSON report of a whole sweep */
export function readSweep(file: string): Promise<readonly ReportedScenario[]> {
  return scenariosIn(readReport(file, HINT), file);
}

/** @param file names the document in errors */
export async function scenariosIn(document: Stored, file: string): Promise<readonly ReportedScenario[]> {
  if (document.shard != null) {
    const hint = 'Merge the shards first: splitbrain merge shard-*.json --reporter json=report.json';
    throw new UsageError(`${file} is the report of a shard, not of a whole sweep.`, hint);
  }
  if (typeof document.command === 'string')
    throw new UsageError(`${file} is a report of ${document.command}, not of a sweep.`, HINT);
  const { scenarios } = parseDocument(v.object({ scenarios: v.array(scenario) }), document, file, HINT);
  // Reports from earlier versions do not record whether higher values are better. For the metrics of built-in
  // protocols, that information can be looked up instead.
  const unlisted = scenarios.filter(({ moreIsBetter }) => moreIsBetter === undefined);
  const protocols = await protocolsNamedIn(unlisted.map(({ protocol }) => protocol));
  return scenarios.map(({ protocol, overrides, flags, identity, seeds, expectations, metrics, runs, ...rest }) => {
    const listed = rest.moreIsBetter;
    const directions =
      listed === undefined
        ? metricsOf(protocols.find(({ name }) => name === protocol) ?? {})
        : Object.keys(metrics).map((name) => ({ name, moreIsBetter: listed.includes(name) }));
    return {
      ...rest,
      flags: flags ?? overrides,
      isStrict: runs.some(({ payloadHash }) => payloadHash !== undefined),
      hash: identity?.scenario ?? null,
      plannedSeeds: seeds.planned ?? runs.length,
      failedExpectations: expectations.filter(({ verdict }) => verdict === 'fail').map(({ name }) => name),
      units: Object.fromEntries(Object.entries(metrics).map(([name, { unit }]) => [name, unit])),
      moreIsBetter: Object.fromEntries(directions.map(({ name, moreIsBetter = false }) => [name, moreIsBetter])),
      runs: runs.map(reportedRun),
    };
  });
}

function reportedRun({ seed, violations, metrics, latency }: v.InferOutput<typeof run>): ReportedRun {
  const samples = Object.entries(metrics).map(([name, all]) => [name, all.map((s) => s.valueMs ?? s.value ?? null)]);
  return {
    seed,
    violated: violations.filter(({ expected }) => !expected).map(({ property }) => property),
    samples: { ...Object.fromEntries(samples), [LATENCY]: latency?.meanMs === undefined ? [] : [latency.meanMs] },
  };
}

const text = v.string();
const finite = v.pipe(v.number(), v.finite('a finite number'));

const run = v.object({
  seed: count,
  payloadHash: v.optional(text),
  violations: v.array(v.object({ property: text, expected: v.optional(v.boolean(), false) })),
  metrics: v.record(text, v.array(v.object({ value: v.nullish(finite), valueMs: v.nullish(finite) }))),
  latency: v.nullish(v.object({ meanMs: v.optional(finite) })),
});

const scenario = v.object({
  name: text,
  file: text,
  protocol: text,
  variant: v.nullable(text),
  bug: v.nullable(text),
  overrides: v.record(text, text),
  flags: v.optional(v.record(text, text)),
  identity: v.optional(v.object({ scenario: text })),
  kept: v.optional(v.boolean(), false),
  verdict: v.picklist(['pass', 'fail', 'inconclusive']),
  seeds: v.object({ planned: v.optional(count) }),
  expectations: v.array(v.object({ name: text, verdict: text })),
  metrics: v.record(text, v.object({ unit: v.picklist(['ms', 'share', 'count', '1/s']) })),
  moreIsBetter: v.optional(v.array(text)),
  metricRevisions: v.optional(v.record(text, count), {}),
  runs: v.array(run),
});
