import * as v from 'valibot';
import { invocation } from '../../../core/base/text/commands.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { reportedRun } from '../../../report/baseline/reported-run.ts';
import type { ReportedRun, ReportedScenario, SampleSummary } from '../../../report/results/reported-scenario.ts';
import type { NamesInUse } from '../migrations/names.ts';
import { migrateReport } from '../migrations/reports.ts';
import type { Stored } from '../migrations/stored.ts';
import { parseDocument, readJson } from './read-document.ts';
import { baselineFile, comparedReport, huntShardReport, shardReport } from './report-schema.ts';

const HINTS = {
  shard: 'merge reads the files written by `splitbrain run --shard i/n --reporter json=FILE`.',
  hunt: 'merge reads the files written by `splitbrain hunt --shard i/n --reporter json=FILE`.',
  sweep: 'To create a report for comparison, use `splitbrain run --reporter json=FILE` or `merge`.',
};

const NO_NAMES: NamesInUse = new Set();

/**
 * Reads any JSON report. The caller checks its fields.
 *
 * @throws UsageError if the file is missing, is not a report, or has a newer schema
 */
export function readReport(file: string, inUse = NO_NAMES, hint = HINTS.shard): Stored {
  const document = readReportOrBaseline(file, inUse, hint);
  if (!document.isBaseline) return document;
  const remedy = 'To create a full report, use `splitbrain run --reporter json=FILE`.';
  throw new UsageError(`${file} is a baseline, which only compare and --baseline can read.`, remedy);
}

export function readReportOrBaseline(file: string, inUse = NO_NAMES, hint = HINTS.sweep): Stored {
  const stored = readJson(file, 'The file is empty: did that shard end early?');
  if (!v.is(v.object({ tool: v.object({ name: v.literal('splitbrain') }) }), stored)) {
    throw new UsageError(`${file} is not a splitbrain report.`, hint);
  }
  return migrateReport(stored, file, inUse);
}

export type ShardReport = ReturnType<typeof readShard>;

/** @throws UsageError if the file is missing, is not the report of a shard, or has a newer schema */
export function readShard(file: string, inUse = NO_NAMES) {
  const document = readReport(file, inUse);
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
  const document = readReport(file, NO_NAMES, HINTS.hunt);
  if (document.command !== 'hunt' || document.shard == null)
    throw new UsageError(`${file} is not a shard report written by hunt.`, HINTS.hunt);
  const { tool, ...rest } = parseDocument(huntShardReport, document, file, HINTS.hunt);
  return { ...rest, file, version: tool.version };
}

/**
 * @param report the path of a report, or the parsed report
 * @param name names a parsed report in errors
 * @throws UsageError if the file is missing, or is not the JSON report of a whole sweep
 */
export function readSweep(report: string | object, name: string, inUse = NO_NAMES): readonly ReportedScenario[] {
  if (typeof report === 'string') return scenariosIn(readReportOrBaseline(report, inUse), report);
  // A program that assembles a report from some scenarios need not give a version.
  return scenariosIn(migrateReport({ schemaVersion: 1, ...report }, name, inUse), name);
}

/** @param file names the document in errors */
export function scenariosIn(document: Stored, file: string): readonly ReportedScenario[] {
  if (document.shard != null) {
    const hint = `Merge the shards first: ${invocation.program} merge shard-*.json --reporter json=report.json`;
    throw new UsageError(`${file} is the report of a shard, not of a whole sweep.`, hint);
  }
  if (typeof document.command === 'string')
    throw new UsageError(`${file} is a report of ${document.command}, not of a sweep.`, HINTS.sweep);
  const { tool, ...parsed } = document.isBaseline
    ? parseDocument(baselineFile, document, file, HINTS.sweep)
    : parseDocument(comparedReport, document, file, HINTS.sweep);
  const scenarios: readonly ComparedScenario[] = parsed.scenarios;
  return scenarios.map((scenario) => {
    const { protocol, overrides, flags, identity, seeds, metrics, runs, ...rest } = scenario;
    return {
      ...rest,
      version: tool?.version,
      flags: flags ?? overrides,
      isStrict: runs.some(({ payloadHash }) => payloadHash !== null),
      hash: identity?.scenario ?? null,
      codeHash: identity?.protocol ?? null,
      plannedSeeds: seeds.planned ?? runs.length,
      units: Object.fromEntries(Object.entries(metrics).map(([name, { unit }]) => [name, unit])),
      moreIsBetter: Object.fromEntries(Object.keys(metrics).map((name) => [name, rest.moreIsBetter.includes(name)])),
      runs: runsOf(scenario),
    };
  });
}

type ComparedScenario = v.InferOutput<typeof comparedReport | typeof baselineFile>['scenarios'][number];

function runsOf(scenario: ComparedScenario): readonly ReportedRun[] {
  if (!('samples' in scenario)) return scenario.runs.map(reportedRun);
  return scenario.runs.map((run, index) => {
    const samples: Record<string, readonly (number | null)[]> = {};
    const summaries: Record<string, SampleSummary> = {};
    for (const [name, bySeed] of Object.entries(scenario.samples)) {
      const stored = bySeed[index]!;
      if (typeof stored === 'number' || Array.isArray(stored)) samples[name] = [stored].flat();
      else summaries[name] = stored;
    }
    return { ...reportedRun({ ...run, metrics: {}, faults: [] }), samples, summaries, faultVerbs: run.firstFaults };
  });
}
