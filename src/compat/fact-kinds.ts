// Earlier releases had a kind of fact for each way in which a service can stop. Those are now symptoms of fewer kinds.
import type { Symptom } from '../verdicts/fact-details.js';
import type { FactKind } from '../verdicts/table.js';

interface Successor {
  readonly kind: FactKind;
  /** Absent if the former name is no longer written. */
  readonly symptom?: Symptom;
}

const SUCCESSORS = {
  'test-hangs': { kind: 'stopped-working' },
  'never-worked': { kind: 'always-rejected', symptom: 'no-result' },
  'not-retried': { kind: 'undeclared-stop', symptom: 'unconfirmed' },
  'silent-server': { kind: 'undeclared-stop', symptom: 'silent-server' },
} as const satisfies Record<string, Successor>;

export type FormerKind = keyof typeof SUCCESSORS;

export function successorOf(kind: unknown): Successor | undefined {
  return typeof kind === 'string' && Object.hasOwn(SUCCESSORS, kind) ? SUCCESSORS[kind as FormerKind] : undefined;
}

/** The public types of facts still allow the former kinds, so a program may pass one. */
export function currentKind(kind: FactKind | FormerKind): FactKind {
  return successorOf(kind)?.kind ?? (kind as FactKind);
}

interface NamedFact {
  readonly kind: FactKind | FormerKind;
  readonly symptom?: Symptom | undefined;
}

/** Returns the names under which a JSON report lists a fact, so that a script finds it by its former name too. */
export function withFormerName(fact: NamedFact): readonly string[] {
  const { kind, symptom } = fact;
  const successors: readonly (readonly [string, Successor])[] = Object.entries(SUCCESSORS);
  const former = successors.find(([, each]) => symptom !== undefined && each.kind === kind && each.symptom === symptom);
  return former === undefined ? [kind] : [kind, former[0]];
}
