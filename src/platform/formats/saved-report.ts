import * as v from 'valibot';
import type { Changes, Subject } from '../../jobs/subject.js';
import { LATENCY } from '../../metrics/availability/operation-latency.js';
import { UsageError } from '../../options/usage-error.js';
import { labelOf } from '../../report/label.js';
import type { ScenarioResult } from '../../runner/result.js';
import { Sweep } from '../../runner/sweep/sweep.js';
import { InvalidScenarioError, type Selection, selectScenarios } from '../load/select.js';
import { identityOf, type Origin } from './identity.js';
import { count, parseDocument } from './read-document.js';
import { originEntries, type ShardScenario, scenarioSchema } from './read-shard.js';
import type { Stored } from './stored-format.js';

const HINT =
  'The report of a whole sweep does not contain its scenarios. Use the directory and the commit in which it ran.';

const text = v.string();
const place = { name: text, file: text, variant: v.nullable(text) };
const settings = v.object({
  ...place,
  bug: v.nullable(text),
  overrides: v.record(text, text),
  flags: v.optional(v.record(text, text)),
  verdict: text,
  seeds: v.object({ planned: v.optional(count) }),
  expectations: v.array(v.object({ name: text, verdict: text })),
  diagnostics: v.optional(v.array(v.object({ code: text, severity: text })), []),
});
type Settings = v.InferOutput<typeof settings>;

const runsPart = v.object({ ...originEntries, scenarios: v.array(scenarioSchema) });
const settingsPart = v.object({
  scenarios: v.array(settings),
  skipped: v.optional(v.array(v.object({ ...place, reason: v.nullable(text) })), []),
});

/**
 * Rebuilds the results of an unsharded sweep from its JSON report and its scenario files, so that other reports can be
 * written without running it again.
 *
 * @throws UsageError if a scenario file is missing, or no longer gives the verdicts in the report
 */
export async function reopenReport(document: Stored, file: string, expectedRunId: string | undefined) {
  const { build, runId, scenarios: parts } = parseDocument(runsPart, document, file, HINT);
  const stored = parseDocument(settingsPart, document, file, HINT);
  if (expectedRunId !== undefined && runId !== expectedRunId)
    throw new UsageError(`${file} does not belong to run '${expectedRunId}'.`);
  const subjects: Subject[] = [];
  const results: ScenarioResult[] = [];
  for (const [index, each] of stored.scenarios.entries()) {
    const part = parts[index]!;
    const subject = await subjectOf(each, file);
    const isSame = part.identity === null || part.identity.scenario === (await identityOf(subject)).scenario;
    const result = isSame ? resultOf(subject, part, each) : null;
    if (result === null)
      throw new UsageError(`${labelOf(each)} in ${each.file} has changed since ${file} was written.`, HINT);
    subjects.push(subject);
    results.push(result);
  }
  const skipped = [];
  for (const { reason, ...where } of stored.skipped) {
    const { scenario } = await subjectOf({ ...where, bug: null, overrides: {} }, file);
    skipped.push({ ...scenario, skip: { reason } });
  }
  const scenarios = subjects.map(({ scenario }) => scenario);
  // Pages group variants by the identity of their source.
  const sources = new Map(subjects.map(({ source }) => [source.file, source]));
  const selection: Selection = {
    subjects: subjects.map((subject) => Object.assign(subject, { source: sources.get(subject.source.file)! })),
    scenarios,
    sources: [...sources.values()],
    emptyPaths: [],
    skipped,
  };
  const identities = new Map(scenarios.map((scenario, index) => [scenario, parts[index]!.identity]));
  const origin: Origin = { build, runId, identities };
  const changes: Changes = subjects[0]?.changes ?? { overrides: [], bug: null, variant: null };
  const strict = parts.some(({ runs }) => runs.some(({ payloadHash }) => payloadHash !== null));
  return { selection, changes, strict, results, origin };
}

async function subjectOf(
  {
    name,
    file,
    variant,
    bug,
    overrides,
    flags = overrides,
  }: Pick<Settings, keyof typeof place | 'bug' | 'overrides' | 'flags'>,
  report: string,
): Promise<Subject> {
  const changes = { variant, bug, overrides: Object.entries(flags).map(([path, value]) => ({ path, value })) };
  try {
    const { subjects } = await selectScenarios(file, changes);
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

/**
 * The report does not say whether its seeds were a subset of the scenario's seeds, so each possibility is tried.
 * Returns null if none of them reproduces the report's verdicts.
 */
function resultOf({ scenario }: Subject, part: ShardScenario, stored: Settings): ScenarioResult | null {
  const { diagnostics, seeds } = stored;
  const denyWarnings = diagnostics.some(({ severity }) => severity === 'fail');
  const fewerWillDo = diagnostics.some(({ code, severity }) => code === 'seeds-not-run' && severity === 'note');
  const sweep = new Sweep(scenario, { seedsArePartial: false, denyWarnings });
  for (const run of part.runs) sweep.add(run);
  for (const diagnostic of part.reported) sweep.report(diagnostic);
  sweep.evidence.samples.ofRuns(LATENCY).addCounted(part.latencies);
  const verdictsOf = ({
    verdict,
    expectations,
  }: Pick<Settings, 'verdict'> & { expectations: readonly { verdict: string }[] }) =>
    [verdict, ...expectations.map((each) => each.verdict)].join();
  const cases = [[false], [true], [true, fewerWillDo ? 'time-budget' : 'seed']] as const;
  for (const [isPartial, limitedBy] of cases) {
    const result = sweep.finish(isPartial, { planned: seeds.planned ?? part.runs.length, fewerWillDo, limitedBy });
    if (verdictsOf(result) === verdictsOf(stored)) return { ...result, metricRevisions: part.metricRevisions };
  }
  return null;
}
