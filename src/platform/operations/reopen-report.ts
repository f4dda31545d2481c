import type { Stored } from '../../compat/stored-format.js';
import { bundledPaths } from '../../environment/bundled-paths.js';
import type { Changes, Subject } from '../../jobs/subject.js';
import { LATENCY } from '../../metrics/availability/operation-latency.js';
import { UsageError } from '../../options/usage-error.js';
import { labelOf } from '../../report/label.js';
import type { ScenarioResult } from '../../runner/result.js';
import { Sweep } from '../../runner/sweep/sweep.js';
import { deniedWarnings } from '../../runner/verdict/facts.js';
import { scenarioVerdict, worstVerdict } from '../../verdicts/verdicts.js';
import { version as thisVersion } from '../../version.js';
import { identityOf, type Origin } from '../formats/identity.js';
import { parseDocument } from '../formats/read-document.js';
import { type StoredScenario, sweepReport } from '../formats/report-schema.js';
import { InvalidScenarioError, type Selection, selectScenarios } from '../load/select.js';

const HINT =
  'The report of an unsharded sweep does not include its scenario files. Run this command in the directory and at the commit where the sweep ran.';

/**
 * Rebuilds the results of an unsharded sweep from its JSON report and its scenario files, so that other reports can be
 * written without running it again.
 *
 * @throws UsageError if a scenario file is missing or has changed
 */
export async function reopenReport(
  document: Stored,
  file: string,
  options: { readonly runId?: string | undefined; readonly denyWarnings?: boolean | undefined },
) {
  const stored = parseDocument(sweepReport, document, file, HINT);
  const { build, runId, isSelection, scenarios: parts } = stored;
  if (options.runId !== undefined && runId !== options.runId)
    throw new UsageError(`${file} does not belong to run '${options.runId}'.`);
  const subjects: Subject[] = [];
  const results: ScenarioResult[] = [];
  for (const part of parts) {
    const subject = await subjectOf(part, file, stored.tool.version);
    if (part.identity !== null && part.identity.scenario !== (await identityOf(subject)).scenario)
      throw new UsageError(
        `${labelOf(part)} in ${part.file} has changed since ${file} was written.`,
        hintFor(part, stored.tool.version),
      );
    subjects.push(subject);
    results.push(resultOf(subject, part, options.denyWarnings ?? false));
  }
  const skipped = [];
  for (const { reason, ...where } of stored.skipped) {
    const { scenario } = await subjectOf({ ...where, bug: null, overrides: {} }, file, stored.tool.version);
    skipped.push({ ...scenario, skip: { reason } });
  }
  const scenarios = subjects.map(({ scenario }) => scenario);
  // The variants of one file must share one source object, because pages group variants by object identity.
  const sources = new Map(subjects.map(({ source }) => [source.file, source]));
  const selection: Selection = {
    subjects: subjects.map((subject) => Object.assign(subject, { source: sources.get(subject.source.file)! })),
    scenarios,
    sources: [...sources.values()],
    emptyPaths: stored.unmatched,
    skipped,
  };
  const identities = new Map(scenarios.map((scenario, index) => [scenario, parts[index]!.identity]));
  const origin: Origin = { build, runId, isSelection, identities };
  const changes: Changes = subjects[0]?.changes ?? { overrides: [], bug: null, variant: null };
  const strict = parts.some(({ runs }) => runs.some(({ payloadHash }) => payloadHash !== null));
  return { selection, changes, strict, results, origin, comparison: stored.comparison, hunt: stored.hunt };
}

function hintFor({ file }: StoredScenario, version: string): string {
  if (version === thisVersion || !bundledPaths().includes(file)) return HINT;
  return `That scenario comes with splitbrain, and releases edit such files. Copy it from splitbrain ${version} to ./${file}, or run the sweep again.`;
}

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
): Promise<Subject> {
  const changes = { variant, bug, overrides: Object.entries(flags).map(([path, value]) => ({ path, value })) };
  try {
    const { subjects } = await selectScenarios(file, { ...changes, isStored: true, release: version });
    const subject = subjects.find(({ scenario }) => scenario.name === name && scenario.variant === variant);
    if (subject !== undefined) return subject;
  } catch (error) {
    if (!(error instanceof UsageError) || error instanceof InvalidScenarioError) throw error;
  }
  throw new UsageError(
    `${report} needs the scenario ${labelOf({ name, variant })} in ${file}, which is missing.`,
    HINT,
  );
}

/** The statistics are computed again, but the verdicts are those of the report. */
export function resultOf({ scenario }: Subject, part: StoredScenario, denyWarnings: boolean): ScenarioResult {
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  for (const run of part.runs) sweep.add(run);
  sweep.evidence.samples.ofRuns(LATENCY).addCounted(part.latencies);
  const result = sweep.finish(false, { planned: part.seeds.planned ?? part.runs.length, fewerWillDo: false });
  const { expectations, unchecked, metricRevisions, threshold } = part;
  const diagnostics = denyWarnings ? deniedWarnings(part.diagnostics) : part.diagnostics;
  const verdict = worstVerdict([part.verdict, scenarioVerdict({ seeds: result.seeds, expectations, diagnostics })]);
  return { ...result, verdict, expectations, unchecked, diagnostics, metricRevisions, ...(threshold && { threshold }) };
}
