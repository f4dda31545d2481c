// Adds to a stored report what later releases record, so that its readers know only today's fields. Every step fills in
// only what is missing, and leaves a malformed field to the validation that follows.
import type { FactSubject } from '../verdicts/fact-details.js';
import { successorOf } from './fact-kinds.js';
import type { Stored } from './stored-format.js';

export function upgradeReport(report: Stored): Stored {
  return withEach(report, 'scenarios', (scenario) => withEach(withAnswerKind(scenario), 'runs', upgradeRun));
}

function upgradeRun(run: Stored): Stored {
  const withSubject = (check: Stored) => ({ subject: subjectOf(check, run), ...check });
  const withKind = (check: Stored) => ({
    kind: check.property === 'tests' ? 'test-unfinished' : 'undecided',
    ...check,
  });
  const withIdle = withEach(run, 'idle', withSubject);
  return withCurrentKinds(withEach(withIdle, 'inconclusive', (check) => withKind(withSubject(check))));
}

/** Up to 0.7.0, a check had only a name, whose form shows its subject. */
function subjectOf({ property: name }: Stored, { examined }: Stored): FactSubject {
  if (typeof name !== 'string' || (isObject(examined) && Object.hasOwn(examined, name))) return 'property';
  if (name === 'start-up') return 'run';
  if (name === 'decision-time') return 'metric';
  if (name.startsWith('mayStop ')) return 'excuse';
  if (name.startsWith('ballots under ')) return 'fault';
  if (name.startsWith('operations of ')) return 'role';
  return name.includes('.') ? 'callback' : 'property';
}

/** Up to 0.7.0, some facts had another kind. Later reports list such a fact twice, first under its present kind. */
function withCurrentKinds(run: Stored): Stored {
  if (!Array.isArray(run.facts)) return run;
  const facts: unknown[] = [];
  for (const fact of run.facts) {
    const successor = isObject(fact) ? successorOf(fact.kind) : undefined;
    const previous = facts.at(-1);
    if (successor && isObject(previous) && previous.kind === successor.kind && previous.message === fact.message)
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

/** Upgrades the objects in a list, if the document has that list. */
function withEach(document: Stored, field: string, upgrade: (item: Stored, index: number) => Stored): Stored {
  const list = document[field];
  if (!Array.isArray(list)) return document;
  return { ...document, [field]: list.map((item, index) => (isObject(item) ? upgrade(item, index) : item)) };
}

function isObject(value: unknown): value is Stored {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
