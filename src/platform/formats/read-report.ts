import * as v from 'valibot';
import { groupBy } from '../../collections/maps.js';
import { upgradeReport } from '../../compat/reports.js';
import { migrate, type Stored, storedFormats } from '../../compat/stored-format.js';
import { LATENCY } from '../../metrics/availability/operation-latency.js';
import { metricsOf } from '../../metrics/registry.js';
import { UsageError } from '../../options/usage-error.js';
import type { ReportedRun, ReportedScenario } from '../../report/results/reported-scenario.js';
import { findingOf } from '../../verdicts/verdicts.js';
import { protocolsNamedIn } from '../load/protocols.js';
import { parseDocument, readJson } from './read-document.js';
import { comparedReport, huntShardReport, shardReport } from './report-schema.js';

const HINTS = {
  shard: 'merge reads the files written by `splitbrain run --shard i/n --reporter json=FILE`.',
  hunt: 'merge reads the files written by `splitbrain hunt --shard i/n --reporter json=FILE`.',
  sweep: 'To create a report for comparison, use `splitbrain run --reporter json=FILE` or `merge`.',
};

/**
 * Reads any JSON report. The caller checks its fields.
 *
 * @throws UsageError if the file is missing, is not a report, or has a newer schema
 */
export function readReport(file: string, hint = HINTS.shard): Stored {
  const stored = readJson(file, 'The file is empty: did that shard end early?');
  if (!v.is(v.object({ tool: v.object({ name: v.literal('splitbrain') }) }), stored)) {
    throw new UsageError(`${file} is not a splitbrain report.`, hint);
  }
  return upgradeReport(migrate(stored, storedFormats.report, file));
}

export type ShardReport = ReturnType<typeof readShard>;

/** @throws UsageError if the file is missing, is not the report of a shard, or has a newer schema */
export function readShard(file: string) {
  const document = readReport(file);
  if (typeof document.command === 'string')
    throw new UsageError(`${file} is a report of ${document.command}, not of a sweep.`, HINTS.shard);
  if (document.shard == null)
    throw new UsageError(`${file} is the report of a whole sweep, not of a shard.`, HINTS.shard);
  const { tool, ...rest } = parseDocument(shardReport, document, file, HINTS.shard);
  return { file, version: tool.version, ...rest };
}

export function isHuntReport(file: string): boolean {
  return readReport(file).command === 'hunt';
}

/** @throws UsageError if the file is not the JSON report of one shard of a hunt */
export function readHuntShard(file: string) {
  const document = readReport(file, HINTS.hunt);
  if (document.command !== 'hunt' || document.shard == null)
    throw new UsageError(`${file} is not a shard report written by hunt.`, HINTS.hunt);
  const { tool, ...rest } = parseDocument(huntShardReport, document, file, HINTS.hunt);
  return { ...rest, file, version: tool.version };
}

/** @throws UsageError if the file is missing, or is not the JSON report of a whole sweep */
export function readSweep(file: string): Promise<readonly ReportedScenario[]> {
  return scenariosIn(readReport(file, HINTS.sweep), file);
}

/** @param file names the document in errors */
export async function scenariosIn(document: Stored, file: string): Promise<readonly ReportedScenario[]> {
  if (document.shard != null) {
    const hint = 'Merge the shards first: splitbrain merge shard-*.json --reporter json=report.json';
    throw new UsageError(`${file} is the report of a shard, not of a whole sweep.`, hint);
  }
  if (typeof document.command === 'string')
    throw new UsageError(`${file} is a report of ${document.command}, not of a sweep.`, HINTS.sweep);
  const { scenarios, tool } = parseDocument(comparedReport, document, file, HINTS.sweep);
  // Reports from earlier versions do not record whether higher values are better. For the metrics of built-in
  // protocols, that information can be looked up instead.
  const unlisted = scenarios.filter(({ moreIsBetter }) => moreIsBetter === undefined);
  const protocols = await protocolsNamedIn(unlisted.map(({ protocol }) => protocol));
  return scenarios.map(({ protocol, overrides, flags, identity, seeds, metrics, runs, ...rest }) => {
    const listed = rest.moreIsBetter;
    const directions =
      listed === undefined
        ? metricsOf(protocols.find(({ name }) => name === protocol) ?? {})
        : Object.keys(metrics).map((name) => ({ name, moreIsBetter: listed.includes(name) }));
    return {
      ...rest,
      version: tool?.version,
      flags: flags ?? overrides,
      isStrict: runs.some(({ payloadHash }) => payloadHash !== null),
      hash: identity?.scenario ?? null,
      codeHash: identity?.protocol ?? null,
      plannedSeeds: seeds.planned ?? runs.length,
      units: Object.fromEntries(Object.entries(metrics).map(([name, { unit }]) => [name, unit])),
      moreIsBetter: Object.fromEntries(directions.map(({ name, moreIsBetter = false }) => [name, moreIsBetter])),
      runs: runs.map(reportedRun),
    };
  });
}

type ComparedRun = v.InferOutput<typeof comparedReport>['scenarios'][number]['runs'][number];

function reportedRun({ seed, hash, violations, metrics, latency, faults }: ComparedRun): ReportedRun {
  const samples = Object.entries(metrics).map(([name, all]) => [name, all.map((s) => s.valueMs ?? s.value ?? null)]);
  const byId = groupBy(faults, ({ id }) => id);
  return {
    seed,
    hash,
    violated: violations.filter(({ expected }) => !expected).map(({ property }) => property),
    findings: violations.filter(({ expected, known }) => known || !expected).map(findingOf),
    causes: violations.flatMap(({ cause, ...rest }) => (cause === undefined ? [] : { ...rest, cause })),
    known: violations.filter(({ known }) => known).map(findingOf),
    samples: { ...Object.fromEntries(samples), [LATENCY]: latency?.meanMs === undefined ? [] : [latency.meanMs] },
    faultVerbs: faults.map(({ verb }) => verb),
    faultLengths: (metric, sample) => {
      const own = metrics[metric]?.[sample]?.fault;
      const candidates = own == null ? faults : (byId.get(own) ?? []);
      return candidates.flatMap(({ startMs, endMs }) => (endMs === null ? [] : endMs - startMs));
    },
  };
}
