import { version as thisVersion } from '../core/base/version.ts';
import type { Metric } from '../core/metrics/metric.ts';
import { UsageError } from '../core/options/usage-error.ts';
import { deniedWarnings } from '../core/runner/facts/facts.ts';
import type { ScenarioResult } from '../core/runner/scenario-result.ts';
import { Sweep } from '../core/runner/sweep/sweep.ts';
import { scenarioVerdict, worstVerdict } from '../core/verdicts/verdicts.ts';
import { bundledPaths } from '../io/bundled-paths.ts';
import { labelOf } from '../report/label.ts';
import type { Changes, Subject } from './jobs/subject.ts';
import { readSources } from './load/load.ts';
import { InvalidScenarioError, type Selection, selectScenarios } from './load/select.ts';
import { hashOfDocument, type Origin } from './store/formats/identity.ts';
import { parseDocument } from './store/formats/read-document.ts';
import { readReport } from './store/formats/read-report.ts';
import { type StoredScenario, sweepReport } from './store/formats/report-schema.ts';
import { type SweptSource, stagesOfSwept, withMigratedRegression } from './store/formats/stored-scenario.ts';
import { documentAsHashedBy } from './store/migrations/identities.ts';
import { namesOf } from './store/migrations/names.ts';
import { needsMigration } from './store/migrations/scenarios/steps.ts';
import { restoredFlags } from './store/secrets/stored-sources.ts';
import { howToSupply } from './store/secrets/variable-flags.ts';

const HINT =
  'The report of an unsharded sweep does not include its scenario files. Run this command in the directory and at the commit where the sweep ran.';

/**
 * Rebuilds the results of an unsharded sweep from its JSON report and its scenario files, so that other reports can be
 * written without running it again.
 *
 * @throws UsageError if a scenario file is missing or has changed
 */
export async function reopenReport(
  file: string,
  options: { readonly runId?: string | undefined; readonly denyWarnings?: boolean | undefined },
) {
  const stored = parseDocument(sweepReport, readReport(file), file, HINT);
  const { build, runId, isSelection } = stored;
  const { version } = stored.tool;
  if (options.runId !== undefined && runId !== options.runId)
    throw new UsageError(`${file} does not belong to run '${options.runId}'.`);
  const subjects: Subject[] = [];
  for (const part of stored.scenarios) {
    const { subject, hashes } = await subjectOf(part, file, version);
    if (part.identity !== null && !hashes.includes(part.identity.scenario))
      throw new UsageError(
        `${labelOf(part)} in ${part.file} has changed since ${file} was written.`,
        hintFor(part, version),
      );
    subjects.push(withRecordedOverrides(subject, part, version));
  }
  // Only the scenarios' protocols tell which names in the report of another release are the user's own.
  const inUse = namesOf(...subjects.map(({ scenario }) => scenario.protocol));
  const {
    scenarios: parts,
    comparison,
    hunt,
  } = version === thisVersion ? stored : parseDocument(sweepReport, readReport(file, inUse), file, HINT);
  const results = parts.map((part, index) =>
    withRelease(resultOf(subjects[index]!, part, options.denyWarnings ?? false), version),
  );
  const skipped = [];
  for (const { reason, ...where } of stored.skipped) {
    const { subject } = await subjectOf({ ...where, bug: null, overrides: {} }, file, version);
    skipped.push({ ...subject.scenario, skip: { reason } });
  }
  const scenarios = subjects.map(({ scenario }) => scenario);
  // The variants of one file must share one source object, because pages group variants by object identity.
  // A migration may have given each variant a text of its own.
  const keyOf = ({ source }: Subject) => JSON.stringify(source);
  const sources = new Map(subjects.map((subject) => [keyOf(subject), subject.source]));
  const selection: Selection = {
    subjects: subjects.map((subject) => Object.assign(subject, { source: sources.get(keyOf(subject))! })),
    scenarios,
    sources: [...sources.values()],
    emptyPaths: stored.unmatched,
    skipped,
  };
  const identities = new Map(scenarios.map((scenario, index) => [scenario, parts[index]!.identity]));
  const origin: Origin = { build, runId, isSelection, identities };
  const changes: Changes = subjects[0]?.changes ?? { overrides: [], bug: null, variant: null };
  const strict = parts.some(({ runs }) => runs.some(({ payloadHash }) => payloadHash !== null));
  return { selection, changes, strict, results, origin, comparison, hunt };
}

function hintFor({ file, overrides, flags = overrides }: StoredScenario, version: string): string {
  const [, variable] = /\$\{(\w+)\}/.exec(Object.values(flags).join(' ')) ?? [];
  if (variable !== undefined)
    return `The report omits the value that --set gave ${variable}. ${howToSupply(variable)} ${HINT}`;
  if (version === thisVersion || !bundledPaths().includes(file)) return HINT;
  return `That scenario comes with splitbrain, and releases edit such files. Copy it from splitbrain ${version} to ./${file}, or run the sweep again.`;
}

/** Also returns the scenario's hash at each step of its migration, one of which its report has recorded. */
async function subjectOf(
  {
    name,
    file,
    variant,
    bug,
    overrides,
    flags = overrides,
  }: Pick<StoredScenario, 'name' | 'file' | 'variant' | 'bug' | 'overrides' | 'flags'>,
  report: string,
  version: string,
): Promise<{ readonly subject: Subject; readonly hashes: readonly string[] }> {
  const shown = Object.entries(flags).map(([path, value]) => ({ path, value }));
  const changes = { variant, bug, overrides: restoredFlags(shown, file, report) };
  try {
    const stages = await stagesOfFile(file, changes, version);
    const { subjects } = await selectScenarios(stages.at(-1)!.source, stages.at(-1)!.changes);
    const subject = subjects.find(({ scenario }) => scenario.name === name && scenario.variant === variant);
    if (subject !== undefined) {
      const { registry } = subject;
      const inputs = stages.map((stage) => ({ ...stage.source, ...stage.changes, registry }));
      const hashes = inputs.map((input) => hashOfDocument(documentAsHashedBy(version, input)));
      return { subject, hashes };
    }
  } catch (error) {
    if (!(error instanceof UsageError) || error instanceof InvalidScenarioError) throw error;
  }
  throw new UsageError(
    `${report} needs the scenario ${labelOf({ name, variant })} in ${file}, which is missing.`,
    HINT,
  );
}

async function stagesOfFile(file: string, changes: Changes, version: string): Promise<readonly SweptSource[]> {
  const { source } = readSources([file], changes.overrides)[0]!;
  if (source instanceof UsageError) throw source;
  return stagesOfSwept({ source: await withMigratedRegression(source, version), changes }, version);
}

/** A migration may spell out every field of a variant, but a report shows only those that its author wrote. */
export function withRecordedOverrides(subject: Subject, { overrides }: StoredScenario, ranBy: string): Subject {
  if (needsMigration(ranBy)) Object.assign(subject.scenario, { overrides });
  return subject;
}

export function withRelease(result: ScenarioResult, ranBy: string): ScenarioResult {
  return ranBy === thisVersion ? result : { ...result, ranBy };
}

/** Describes the metrics of stored runs, so that a report keeps those that their protocol no longer has. */
export function storedMetricsOf(parts: readonly StoredScenario[]): readonly Metric[] {
  const all = parts.flatMap(({ metrics, moreIsBetter }) =>
    Object.entries(metrics).map(([name, { unit }]): Metric => {
      return { name, unit, about: 'A metric of the stored runs.', moreIsBetter: moreIsBetter.includes(name) };
    }),
  );
  return [...new Map(all.map((metric) => [metric.name, metric])).values()];
}

/** The statistics are computed again, but the verdicts are those of the report. */
export function resultOf({ scenario }: Subject, part: StoredScenario, denyWarnings: boolean): ScenarioResult {
  const sweep = new Sweep(scenario, { seedsArePartial: false, storedMetrics: storedMetricsOf([part]) });
  for (const run of part.runs) sweep.add(run);
  sweep.evidence.samples.addStored(part.latencies);
  const result = sweep.finish(false, { planned: part.seeds.planned ?? part.runs.length, fewerWillDo: false });
  const { expectations, unchecked, metricRevisions, threshold } = part;
  const diagnostics = denyWarnings ? deniedWarnings(part.diagnostics) : part.diagnostics;
  const verdict = worstVerdict([part.verdict, scenarioVerdict({ seeds: result.seeds, expectations, diagnostics })]);
  return { ...result, verdict, expectations, unchecked, diagnostics, metricRevisions, ...(threshold && { threshold }) };
}
