import { revisedBetween } from '../../../core/metrics/metric.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import type { Shard } from '../../jobs/seeds/seeds.ts';
import type { ShardReport } from './read-report.ts';
import type { StoredScenario } from './report-schema.ts';

/** The report of one shard of a sweep or a hunt. */
export interface AnyShard {
  readonly file: string;
  readonly version: string;
  readonly build: string | null;
  readonly runId: string | null;
  readonly shard: Shard;
}

/**
 * Sorts the shards of a sweep.
 *
 * @throws UsageError unless they are all the shards of one sweep
 */
export function matchShards(shards: readonly ShardReport[], runId?: string): readonly ShardReport[] {
  const sorted = requireAllShards(shards, { kind: 'sweep', runId, differenceOf });
  refuseMixedScenarios(sorted);
  return sorted;
}

/**
 * Sorts shards.
 *
 * @param rules `runId`: the id that all must have, if given; `differenceOf`: how the settings of two shards differ
 * @throws UsageError unless every shard is present once, and all are from the same run and build
 */
export function requireAllShards<Report extends AnyShard>(
  shards: readonly Report[],
  rules: {
    readonly kind: 'sweep' | 'hunt';
    readonly runId: string | undefined;
    readonly differenceOf: (a: Report, b: Report) => string | null;
  },
): readonly Report[] {
  const [first] = shards;
  if (first === undefined)
    throw new UsageError('merge needs the reports of all shards.', 'For example: merge shard-*.json');
  for (const shard of shards) {
    refuseOtherOrigin(shard, first, rules.runId);
    const difference =
      first.shard.of === shard.shard.of
        ? rules.differenceOf(first, shard)
        : `one was split into ${first.shard.of} shards, the other into ${shard.shard.of}`;
    if (difference !== null) {
      throw new UsageError(`${first.file} and ${shard.file} are from different ${rules.kind}s: ${difference}.`);
    }
  }
  refuseRepetition(shards);
  const { of } = first.shard;
  const missing = Array.from({ length: of }, (_, index) => index + 1).filter(
    (index) => !shards.some(({ shard }) => shard.index === index),
  );
  if (missing.length > 0) {
    const which = missing.length === 1 ? `shard ${missing[0]}` : `shards ${missing.slice(0, 20).join(', ')}`;
    throw new UsageError(
      `Expected ${of} shards but found ${shards.length}; ${which} missing.`,
      `A partial report could be mistaken for the whole ${rules.kind}.`,
    );
  }
  return shards.toSorted((a, b) => a.shard.index - b.shard.index);
}

function refuseOtherOrigin(shard: AnyShard, first: AnyShard, runId: string | undefined): void {
  const idOf = (report: AnyShard) => (report.runId === null ? 'no run id' : `the run id '${report.runId}'`);
  if (shard.runId !== (runId ?? first.runId)) {
    const expected = runId === undefined ? `and ${first.file} has ${idOf(first)}` : `not '${runId}'`;
    const hint = 'Is a report left over from an earlier run? Give every shard the same --run-id.';
    throw new UsageError(`${shard.file} has ${idOf(shard)}, ${expected}.`, hint);
  }
  if (shard.version !== first.version) {
    const message = `${shard.file} was written by splitbrain ${shard.version}, and ${first.file} by ${first.version}.`;
    throw new UsageError(
      message,
      'Different versions may give different results. Run all shards with the same version.',
    );
  }
  if (shard.build !== first.build) {
    throw new UsageError(
      `${first.file} and ${shard.file} were written by different builds of splitbrain ${shard.version}.`,
      'Their built-in protocols may differ: run all shards with the same build.',
    );
  }
}

/** Rejects shards that ran the same scenario file with different protocol code, masked values or metric definitions. */
function refuseMixedScenarios(shards: readonly ShardReport[]): void {
  const seen = new Map<string, { readonly file: string; readonly scenario: StoredScenario }>();
  for (const { file, scenarios } of shards) {
    for (const scenario of scenarios) {
      const key = JSON.stringify([scenario.file, scenario.name, scenario.variant]);
      const first = seen.getOrInsertComputed(key, () => ({ file, scenario }));
      if (first.scenario.identity?.protocol !== scenario.identity?.protocol) {
        throw new UsageError(
          `${first.file} and ${file} ran different protocol code for ${scenario.file}.`,
          'Run all shards from the same commit.',
        );
      }
      if (first.scenario.identity?.scenario !== scenario.identity?.scenario) {
        throw new UsageError(
          `${first.file} and ${file} ran ${scenario.file} with different values of a masked variable.`,
          "Give all shards the same values in 'protocol.env'.",
        );
      }
      const revised = revisedBetween(first.scenario.metricRevisions, scenario.metricRevisions);
      if (revised.length === 0) continue;
      throw new UsageError(
        `${first.file} and ${file} use different definitions of ${revised.join(', ')}.`,
        'Run all shards with the same build of splitbrain.',
      );
    }
  }
}

function refuseRepetition(shards: readonly AnyShard[]): void {
  const seen = new Map<number, string>();
  for (const { file, shard } of shards) {
    const other = seen.get(shard.index);
    if (other !== undefined) throw new UsageError(`${other} and ${file} are both shard ${shard.index}.`);
    seen.set(shard.index, file);
  }
}

/** Describes how the sweeps of two shards differ. Returns null if both shards belong to the same sweep. */
function differenceOf({ shard: a }: ShardReport, { shard: b }: ShardReport): string | null {
  if (a.seeds !== b.seeds) return `one ran with ${seedsFlag(a.seeds)}, the other with ${seedsFlag(b.seeds)}`;
  if (a.defaultSeeds !== b.defaultSeeds) return "their project files have different 'seeds'";
  if (JSON.stringify(a.changes) !== JSON.stringify(b.changes))
    return 'they ran with different --set, --bug or --variant';
  if (JSON.stringify(a.filter) !== JSON.stringify(b.filter)) return 'they ran with different --grep or --tag';
  if (a.strict !== b.strict) return 'only one of them ran with --strict';
  const files = (sources: typeof a.sources) => sources.map(({ file }) => file).join(', ');
  if (files(a.sources) !== files(b.sources)) return `one ran ${files(a.sources)}, the other ${files(b.sources)}`;
  const changed = a.sources.find((source, index) => JSON.stringify(source) !== JSON.stringify(b.sources[index]));
  return changed === undefined ? null : `${changed.file} had different contents in the two shards`;
}

function seedsFlag(seeds: string | null): string {
  return seeds === null ? "the scenarios' own seeds" : `--seeds ${seeds}`;
}
