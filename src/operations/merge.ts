import { version } from '../core/base/version.ts';
import { type MetricRevisions, revisedBetween, revisionsOf } from '../core/metrics/metric.ts';
import { UsageError } from '../core/options/usage-error.ts';
import type { ScenarioResult } from '../core/runner/scenario-result.ts';
import { sweptOf } from '../core/runner/sweep/control-variants.ts';
import { Sweep } from '../core/runner/sweep/sweep.ts';
import type { Scenario } from '../core/scenario/scenario.ts';
import { countSeeds } from '../core/scenario/sections/seeds.ts';
import type { UncheckedProperty } from '../core/verdicts/unchecked.ts';
import { isUnreliable, worstVerdict } from '../core/verdicts/verdicts.ts';
import { findReports } from '../io/files.ts';
import { labelOf } from '../report/label.ts';
import { eachSeed, ownSeedsOf, seedsInWords, selectSeeds } from './jobs/seeds/seeds.ts';
import type { ScenarioSource, Subject } from './jobs/subject.ts';
import { forSweep, type Selection, selectScenarios, withSubjects } from './load/select.ts';
import type { CommonOptions } from './options.ts';
import { reopenReport, resultOf, storedMetricsOf, withRecordedOverrides, withRelease } from './reopen-report.ts';
import { type RunReport, reportOf } from './run.ts';
import { identityOf, type Origin } from './store/formats/identity.ts';
import { withLongWait } from './store/formats/long-waits.ts';
import { matchShards } from './store/formats/match-shards.ts';
import { readReport, readShard, type ShardReport } from './store/formats/read-report.ts';
import type { StoredScenario } from './store/formats/report-schema.ts';
import { stagesOfSwept } from './store/formats/stored-scenario.ts';
import { namesOf } from './store/migrations/names.ts';
import { needsMigration } from './store/migrations/scenarios/steps.ts';
import { restored } from './store/secrets/stored-sources.ts';
import { subjectWith } from './sweeps/find-threshold.ts';
import { isOfOtherRelease, secondLookAt } from './sweeps/other-release.ts';
import { withNote } from './sweeps/with-note.ts';
import { withPool } from './workers/pool.ts';
import { Stop } from './workers/stop.ts';

/** Options of `merge`. */
export interface MergeOptions extends Pick<CommonOptions, 'signal' | 'pool' | 'onWarning' | 'painter'> {
  /** Fails a scenario that has warnings. */
  readonly denyWarnings?: boolean | undefined;
  /** Refuses shards that were not run with this `--run-id`. */
  readonly runId?: string | undefined;
}

/**
 * Combines the JSON reports of all shards into the result that `run` would give for the whole sweep. Seeds that a shard
 * lost are listed in the `diagnostics` of their scenario. Writes no files.
 *
 * @param files paths or glob patterns
 * @throws UsageError unless the files are all the shards of one sweep, or one report of a whole sweep whose scenario
 * files are unchanged
 */
export async function merge(
  files: string | readonly string[],
  options: MergeOptions = {},
): Promise<Omit<RunReport, 'lost'>> {
  const { selection, strict, results, comparison, hunt } = await mergeShards([files].flat(), options);
  using stop = new Stop(options.signal);
  const report = await withPool(options.pool, {}, (pool) =>
    reportOf(results, { ...options, selection, strict, pool, stop }),
  );
  return {
    ...report,
    verdict: worstVerdict([report.verdict, comparison?.verdict ?? 'pass', hunt?.verdict ?? 'pass']),
    stopped: stop.reason,
  };
}

/** Reads the shards and checks the scenarios' expectations against all their runs. */
export async function mergeShards(files: readonly string[], options: MergeOptions) {
  const { onWarning } = options;
  const found = findReports(files);
  const only = found.length === 1 ? readReport(found[0]!) : null;
  if (only !== null && only.shard == null && only.command === undefined) {
    const reopened = await reopenReport(found[0]!, options);
    await warnOfOtherCode(reopened.selection.subjects, reopened.origin, options);
    return { ...reopened, denyWarnings: options.denyWarnings, shard: null };
  }
  const matched = matchShards(
    found.map((file) => readShard(file)),
    options.runId,
  );
  const { shard, version: ranBy, build, runId, isSelection } = matched[0]!;
  if (ranBy !== version)
    onWarning?.(`Version mismatch: the shards were run by splitbrain ${ranBy}, but this is splitbrain ${version}.`);
  const written = forSweep(await selectionOf(matched[0]!, options), shard.filter ?? null);
  // Only the scenarios' protocols tell which names in the shards of another release are the user's own.
  const inUse = namesOf(...written.scenarios.map(({ protocol }) => protocol));
  const shards = ranBy === version ? matched : matched.map(({ file }) => readShard(file, inUse));
  const parts = shards.flatMap(({ scenarios }) => scenarios);
  const subjects: Subject[] = [];
  const searched = new Map<Scenario, ScenarioResult>();
  for (const original of written.subjects) {
    // One shard has run the whole of a search, and has reported the sweep of its answer.
    const { find } = original.scenario;
    const part = parts.find((each) => isSame(each, original.scenario));
    const answer = find && part?.overrides[find.path];
    const subject = answer === undefined ? original : await subjectWith(original, answer);
    subjects.push(part === undefined ? subject : withRecordedOverrides(subject, part, ranBy));
    if (find && part !== undefined)
      searched.set(subject.scenario, resultOf(subject, part, options.denyWarnings ?? false));
  }
  const selection = withSubjects(written, subjects);
  const gathered = selection.scenarios
    .filter((scenario) => !searched.has(scenario))
    .map((scenario) => ({ scenario, ...gather(scenario, shards, options) }));
  const swept = gathered.map(({ scenario, sweep }) => sweptOf(scenario, sweep.evidence));
  const merged = gathered
    .filter(({ planned }) => planned > 0)
    .map(({ sweep, planned, metricRevisions }) => ({
      ...sweep.finish(undefined, { planned, fewerWillDo: false, swept }),
      metricRevisions,
    }));
  const stored = selection.scenarios
    .flatMap((scenario) => searched.get(scenario) ?? merged.filter((each) => each.scenario === scenario))
    .map((result) => withRelease(withReplacedChecks(result, parts), ranBy));
  const { results, selection: reported } = await withSecondLooks(stored, selection, shard.strict, options);
  const revised = merged.flatMap(({ metricRevisions, evidence, metrics }) =>
    revisedBetween(metricRevisions, revisionsOf(evidence.metrics)).filter((name) => metrics[name]?.count),
  );
  if (revised.length > 0) {
    const names = [...new Set(revised)].join(', ');
    onWarning?.(
      `The shards and this version use different definitions of ${names}. Rerun the shards to update the figures.`,
    );
  }
  const identities = new Map(
    selection.scenarios.map((scenario) => [scenario, parts.find((part) => isSame(part, scenario))?.identity ?? null]),
  );
  const origin: Origin = { build, runId, isSelection, identities };
  await warnOfOtherCode(selection.subjects, origin, options);
  const emptyPaths = [...new Set(shards.flatMap(({ unmatched }) => unmatched))];
  const { strict } = shard;
  const changes = { ...shard.changes, overrides: subjects[0]?.changes.overrides ?? shard.changes.overrides };
  return {
    selection: { ...reported, emptyPaths },
    changes,
    strict,
    denyWarnings: deniesWarnings(shards, options),
    shard,
    results,
    origin,
    comparison: undefined,
    hunt: undefined,
  };
}

/** A variant that a migration has spelled out no longer shows which checks it replaced, but its shards do. */
function withReplacedChecks(result: ScenarioResult, parts: readonly StoredScenario[]): ScenarioResult {
  const recorded = parts.find((each) => isSame(each, result.scenario))?.unchecked ?? [];
  const { unchecked } = result;
  const isListed = ({ name, part }: UncheckedProperty) =>
    unchecked.some((each) => each.name === name && each.part === part);
  const replaced = recorded.filter((each) => each.cause === 'replaced' && !isListed(each));
  return { ...result, unchecked: [...unchecked, ...replaced] };
}

/** A migration may have to give each variant with regions its own `clients.timeout`. */
function hasRegions({ network }: Scenario): boolean {
  return network.sites !== undefined;
}

/** Loads the scenarios that the shards contain. */
async function selectionOf(
  { file, shard, version: ranBy }: ShardReport,
  { painter, onWarning }: MergeOptions,
): Promise<Selection> {
  const subjects: Subject[] = [];
  const sources: ScenarioSource[] = [];
  const swept = restored({ sources: shard.sources, overrides: shard.changes.overrides }, shard.masked ?? [], file);
  const flags = { ...shard.changes, overrides: swept.overrides };
  for (const stored of swept.sources) {
    const select = async (variant: string | null, options = {}) => {
      const stages = await stagesOfSwept({ source: stored, changes: { ...flags, variant } }, ranBy);
      return selectScenarios(stages.at(-1)!.source, stages.at(-1)!.changes, options);
    };
    const whole = await select(flags.variant, { painter, onWarning });
    const parts =
      needsMigration(ranBy) && whole.scenarios.length > 1 && whole.scenarios.some(hasRegions)
        ? await Array.fromAsync(whole.scenarios, ({ variant }) => select(variant))
        : [whole];
    subjects.push(...parts.flatMap((part) => part.subjects));
    sources.push(...parts.flatMap((part) => part.sources));
  }
  return { subjects, scenarios: subjects.map(({ scenario }) => scenario), sources, emptyPaths: [] };
}

/** A shard runs only its own seeds, so the failure of a regression from another release is looked for here. */
async function withSecondLooks(
  stored: readonly ScenarioResult[],
  selection: Selection,
  strict: boolean,
  { pool: shared, signal }: MergeOptions,
): Promise<{ readonly results: readonly ScenarioResult[]; readonly selection: Selection }> {
  const subjects = [...selection.subjects];
  const results = [...stored];
  using stop = new Stop(signal);
  for (const [index, subject] of selection.subjects.entries()) {
    const position = stored.findIndex(({ scenario }) => scenario === subject.scenario);
    if (stored[position]?.verdict !== 'pass' || !isOfOtherRelease(subject)) continue;
    const look = await withPool(shared, {}, (pool) => secondLookAt(subject, { strict, pool, stop }));
    subjects[index] = look?.failure?.subject ?? subject;
    results[position] = look?.failure?.result ?? withNote(stored[position], look?.note);
  }
  return { results, selection: withSubjects(selection, subjects) };
}

/**
 * Warns if the local protocol code differs from the code that the shards ran, because failures are explained by
 * rerunning them locally.
 */
async function warnOfOtherCode(subjects: readonly Subject[], { identities }: Origin, { onWarning }: MergeOptions) {
  const files = new Set<string>();
  for (const subject of subjects) {
    const ran = identities.get(subject.scenario)?.protocol;
    if (ran != null && ran !== (await identityOf(subject)).protocol) files.add(subject.source.file);
  }
  for (const file of files) onWarning?.(`note: the protocol code of ${file} has changed since the shards ran.`);
}

interface Gathered {
  readonly sweep: Sweep;
  /** The total number of seeds that the shards were supposed to run. */
  readonly planned: number;
  /** The revisions of the metric definitions that the shards used. */
  readonly metricRevisions: MetricRevisions;
}

function deniesWarnings(shards: readonly ShardReport[], { denyWarnings = false }: MergeOptions): boolean {
  return denyWarnings || shards.some(({ shard }) => shard.denyWarnings);
}

/** Collects the runs of one scenario. Shards are in seed order. */
function gather(scenario: Scenario, shards: readonly ShardReport[], mergeOptions: MergeOptions): Gathered {
  const { onWarning } = mergeOptions;
  const denyWarnings = deniesWarnings(shards, mergeOptions);
  const { seeds, defaultSeeds } = shards[0]!.shard;
  const own = ownSeedsOf(scenario, defaultSeeds);
  const options = seeds === null ? {} : { seeds };
  let planned = 0;
  let ran = 0;
  const parts = shards.flatMap((report) => {
    const part = report.scenarios.find((each) => isSame(each, scenario));
    const due = selectSeeds(own, options, report.shard).ranges;
    planned += countSeeds(due);
    ran += part?.runs.length ?? 0;
    refuseOtherSeeds(part?.runs ?? [], eachSeed(due), report, scenario);
    const missing = seedsWithout(part?.runs ?? [], eachSeed(due));
    if (missing !== null) onWarning?.(`${report.file}: ${labelOf(scenario)}: ${missing} did not run`);
    return part === undefined ? [] : [part];
  });
  const sweep = new Sweep(scenario, {
    seedsArePartial: ran < planned,
    denyWarnings,
    storedMetrics: storedMetricsOf(parts),
  });
  const isOlder = needsMigration(shards[0]!.version);
  for (const part of parts) {
    for (const run of part.runs) sweep.add(isOlder ? withLongWait(run, scenario) : run);
    // The other diagnostics are computed again from the runs.
    for (const each of part.diagnostics) if (isUnreliable(each)) sweep.report(each);
    sweep.evidence.samples.addStored(part.latencies);
  }
  return { sweep, planned, metricRevisions: parts[0]?.metricRevisions ?? revisionsOf(sweep.evidence.metrics) };
}

/**
 * Describes the planned seeds that did not run, or returns null if all of them ran. The runs and the planned seeds must
 * be in the same order.
 */
function seedsWithout(runs: StoredScenario['runs'], due: Iterable<number>): string | null {
  const missing: number[] = [];
  let next = 0;
  for (const seed of due) {
    if (runs[next]?.seed === seed) next += 1;
    else missing.push(seed);
  }
  if (missing.length === 0) return null;
  return missing.length === 1 ? `seed ${missing[0]}` : `seeds ${seedsInWords(missing)}`;
}

function isSame({ name, variant, file }: StoredScenario, scenario: Scenario): boolean {
  return name === scenario.name && variant === scenario.variant && file === scenario.file;
}

/** A shard may have ended early, but it cannot have run the seeds of another shard. */
function refuseOtherSeeds(
  runs: StoredScenario['runs'],
  due: Iterator<number>,
  { file, shard }: ShardReport,
  scenario: Scenario,
): void {
  for (const { seed } of runs) {
    let next = due.next();
    while (!next.done && next.value !== seed) next = due.next();
    if (next.done) {
      const message = `${file}: seed ${seed} of ${labelOf(scenario)} does not belong to shard ${shard.index}/${shard.of}.`;
      throw new UsageError(message, 'Was the report edited by hand?');
    }
  }
}
