// Upgrades reports, shards and baselines of earlier releases. A malformed field is left to the validation that follows.
import type { FactSubject } from '../../../core/verdicts/fact-details.ts';
import type { FactKind } from '../../../core/verdicts/table.ts';
import { migrate } from './formats.ts';
import { type NamesInUse, withNewName } from './names.ts';
import { withoutGaps } from './report-gaps.ts';
import { isStored, type Stored, withEach } from './stored.ts';

/** @throws UsageError if the report has no version, or a newer one than this release supports */
export function migrateReport(report: Stored, file: string, inUse: NamesInUse): Stored {
  const toVersion2 = (older: Stored): Stored =>
    renamed(withEach(older, 'scenarios', upgradeScenario), '', inUse) as Stored;
  const current = withoutGaps(migrate(report, [toVersion2], file));
  return withEach(current, 'scenarios', (scenario) => withEach(scenario, 'runs', withoutLongWaits));
}

/** Up to 2.0.0, a wait that spanned two windows of `after: anytime` had a kind of its own, with the same severity. */
function withoutLongWaits(run: Stored): Stored {
  return withEach(run, 'facts', (fact) => (fact.kind === 'long-wait' ? { ...fact, kind: 'undecided-deadline' } : fact));
}

function upgradeScenario(scenario: Stored): Stored {
  return withEach(withDirections(withAnswerKind(scenario)), 'runs', upgradeRun);
}

function upgradeRun(run: Stored): Stored {
  const withSubject = (check: Stored) => ({ subject: subjectOf(check, run), ...check });
  const withKind = (check: Stored) => ({
    kind: check.property === 'tests' ? 'test-unfinished' : 'undecided',
    ...check,
  });
  const withIdle = withEach(withLatencyCount(withoutStartUpCaveat(run)), 'idle', withSubject);
  const withFacts = withEach(withIdle, 'facts', withMergedKind);
  return withCurrentKinds(withEach(withFacts, 'inconclusive', (check) => withKind(withSubject(check))));
}

/** In 1.x, each successful operation had a latency, and no other did. */
function withLatencyCount(run: Stored): Stored {
  const { latency, operations } = run;
  return isStored(latency) && isStored(operations) ? { ...run, latency: { count: operations.ok, ...latency } } : run;
}

/** This caveat only served a note that the latency included the start-up. */
function withoutStartUpCaveat(run: Stored): Stored {
  const { caveats } = run;
  return Array.isArray(caveats) ? { ...run, caveats: caveats.filter((caveat) => caveat?.kind !== 'start-up') } : run;
}

/** Up to 0.7.0, a check had only a name, whose form shows its subject. */
function subjectOf({ property: name }: Stored, { examined }: Stored): FactSubject {
  if (typeof name !== 'string' || (isStored(examined) && Object.hasOwn(examined, name))) return 'property';
  if (name === 'start-up') return 'run';
  if (name === 'decision-time') return 'metric';
  if (name.startsWith('mayStop ')) return 'excuse';
  if (name.startsWith('ballots under ')) return 'fault';
  if (name.startsWith('operations of ')) return 'role';
  return name.includes('.') ? 'callback' : 'property';
}

/** Up to 0.7.0, each way in which a service can stop was a kind of fact. Those are now symptoms of fewer kinds. */
const SUCCESSORS: ReadonlyMap<unknown, Stored> = new Map([
  ['test-hangs', { kind: 'stopped-working' }],
  ['never-worked', { kind: 'undeclared-stop', symptom: 'no-result' }],
  ['not-retried', { kind: 'undeclared-stop', symptom: 'unconfirmed' }],
  ['silent-server', { kind: 'undeclared-stop', symptom: 'silent-server' }],
]);

/** The kinds of warning and note that 2.0.0 has renamed, or merged into others. */
const MERGED_KINDS: ReadonlyMap<unknown, FactKind> = new Map([
  ['always-rejected', 'undeclared-stop'],
  ['clients-gave-up', 'beside-failure'],
  ['early-fault', 'figure-misleads'],
  ['gap-elsewhere', 'beside-failure'],
  ['interrupted-deadline', 'waived-deadline'],
  ['merged-syncs', 'not-covered'],
  ['postponed-deadline', 'waived-deadline'],
  // The only remark that a run stored was about a redirect.
  ['remark', 'redirected'],
  ['slow-convergence', 'needed-more-time'],
]);

function withMergedKind(fact: Stored): Stored {
  return { ...fact, kind: MERGED_KINDS.get(fact.kind) ?? fact.kind };
}

/** From 0.8.0 to 1.4.6, such a fact was listed twice, first under its present kind. */
function withCurrentKinds(run: Stored): Stored {
  if (!Array.isArray(run.facts)) return run;
  const facts: unknown[] = [];
  for (const fact of run.facts) {
    const successor = isStored(fact) ? SUCCESSORS.get(fact.kind) : undefined;
    const previous = facts.at(-1);
    if (successor && isStored(previous) && previous.kind === successor.kind && previous.message === fact.message)
      facts.pop();
    facts.push(successor ? { ...fact, ...successor } : fact);
  }
  return { ...run, facts };
}

/** Up to 0.8.0, a diagnostic had no kind, and the answer of a search was known by being the first note. */
function withAnswerKind(scenario: Stored): Stored {
  if (scenario.threshold === undefined) return scenario;
  return withEach(scenario, 'diagnostics', (diagnostic, index) =>
    index === 0 && diagnostic.severity === 'note' ? { kind: 'search-answer', ...diagnostic } : diagnostic,
  );
}

const MORE_IS_BETTER = [
  'throughput',
  'availability',
  'available-time',
  'goodput',
  'fault-tolerance',
  'mistake-recurrence',
  'query-accuracy',
  'ok-fraction',
];

/** Early reports do not say for which metrics a higher value is better. */
function withDirections(scenario: Stored): Stored {
  const { metrics } = scenario;
  if (!isStored(metrics)) return scenario;
  const moreIsBetter = Object.keys(metrics).filter((name) => MORE_IS_BETTER.includes(name.split('.')[0]!));
  return { moreIsBetter, ...scenario };
}

/** The fields whose keys begin with the name of a property or a metric. */
const KEYED_BY_NAME = [
  'examined',
  'metrics',
  'omitted',
  'samples',
  'metricRevisions',
  'dictated',
  'failures',
  'causes',
  'checks',
];
/** The fields whose text begins with such a name. */
const NAMING = ['property', 'subject', 'decidedBy', 'moreIsBetter'];
/** The fields whose entries have such a name in `name`, unless they are about a mark. */
const WITH_NAMED_ENTRIES = ['expectations', 'unchecked', 'metrics', 'plotted'];
const KINDS_OF_MARKS: readonly unknown[] = ['sometimes', 'never'];

/** Gives the properties and metrics in the value of a field their new names. Messages stay as they were written. */
function renamed(value: unknown, field: string, inUse: NamesInUse): unknown {
  if (typeof value === 'string') return NAMING.includes(field) ? withNewName(value, inUse) : value;
  if (Array.isArray(value)) return value.map((item) => renamed(item, field, inUse));
  if (!isStored(value)) return value;
  const isNamed = WITH_NAMED_ENTRIES.includes(field) && !KINDS_OF_MARKS.includes(value.kind);
  const entries = Object.entries(value).map(([key, inner]) => {
    if (key === 'name' && isNamed && typeof inner === 'string') return [key, withNewName(inner, inUse)];
    return [KEYED_BY_NAME.includes(field) ? withNewName(key, inUse) : key, renamed(inner, key, inUse)];
  });
  return Object.fromEntries(entries);
}
