// Besides its violations, a seed has one list of facts. A result publishes that list in four fields, and this file
// converts between the two forms.
import { DECISION_TIME } from '../../metrics/protocol/ballots.js';
import { currentKind, type FactKind, severityOf } from '../../verdicts/table.js';
import { seedVerdict } from '../../verdicts/verdicts.js';
import type { FactSubject, IdleCheck, RunFact, RunResult, UndecidedCheck } from '../run-result.js';

/** Something that a seed has shown. `property` is the name of its subject. */
export interface SeedFact extends Omit<RunFact, 'kind'> {
  readonly kind: FactKind;
  /** The check is undecided only because too few operations succeeded. */
  readonly isVacuous?: true;
}

type Published = Pick<RunResult, 'inconclusive' | 'idle' | 'facts' | 'warnings'>;

export function isUndecided({ kind }: Pick<SeedFact, 'kind'>): boolean {
  return severityOf(kind) === 'inconclusive';
}

export function idleFact(subject: FactSubject, name: string, message: string): SeedFact {
  return { kind: 'idle-in-seed', subject, property: name, message };
}

/** A probable mistake in the user's code that concerns no particular check. */
export function codeWarning(message: string): SeedFact {
  return { kind: 'probable-mistake', subject: 'run', property: 'code', message };
}

export function isCodeWarning({ kind, subject }: SeedFact): boolean {
  return kind === 'probable-mistake' && subject === 'run';
}

/** Sorts facts into the fields of a result. `factsOf` is the inverse. */
export function published(all: readonly SeedFact[]): Published {
  const inconclusive: UndecidedCheck[] = [];
  const idle: IdleCheck[] = [];
  const warnings: string[] = [];
  const facts: RunFact[] = [];
  for (const fact of all) {
    const { kind, subject = 'property', property, message: why, isVacuous } = fact;
    if (kind === 'idle-in-seed') idle.push({ subject, property, why });
    else if (isUndecided(fact)) inconclusive.push({ kind, subject, property, why, ...(isVacuous && { isVacuous }) });
    else if (isCodeWarning(fact)) warnings.push(why);
    else facts.push(fact as RunFact);
  }
  return {
    inconclusive,
    ...(idle.length > 0 && { idle }),
    ...(warnings.length > 0 && { warnings }),
    ...(facts.length > 0 && { facts }),
  };
}

export function factsOf(run: Published & Pick<RunResult, 'examined'>): readonly SeedFact[] {
  const { inconclusive, idle = [], facts = [], warnings = [], examined = {} } = run;
  const subjectOf = ({ subject, property }: IdleCheck) =>
    subject ?? (Object.hasOwn(examined, property) ? 'property' : formerSubjectOf(property));
  return [
    ...inconclusive.map((check): SeedFact => {
      const { why, kind = formerKindOf(check), ...rest } = check;
      return { ...rest, kind, subject: subjectOf(check), message: why };
    }),
    ...idle.map((check) => idleFact(subjectOf(check), check.property, check.why)),
    ...facts.map((fact) => ({ ...fact, kind: currentKind(fact.kind) })),
    ...warnings.map(codeWarning),
  ];
}

/** Adds what a rerun or another seed has shown to a finished result. */
export function withFacts(run: RunResult, added: readonly SeedFact[]): RunResult {
  const result = { ...run, ...published([...factsOf(run), ...added]) };
  return { ...result, verdict: seedVerdict(result) };
}

/** Reports up to 0.7.0 store only a name, whose form shows the subject. */
function formerSubjectOf(name: string): FactSubject {
  if (name === 'start-up') return 'run';
  if (name === DECISION_TIME) return 'metric';
  if (name.startsWith('mayStop ')) return 'excuse';
  if (name.startsWith('ballots under ')) return 'fault';
  if (name.startsWith('operations of ')) return 'role';
  return name.includes('.') ? 'callback' : 'property';
}

function formerKindOf({ property }: UndecidedCheck): FactKind {
  return property === 'tests' ? 'test-unfinished' : 'undecided';
}
