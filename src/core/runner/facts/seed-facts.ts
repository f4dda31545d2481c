// Besides its violations, a seed has one list of facts. A result publishes that list in four fields, and this file
// converts between the two forms.
import { withoutOwnWords } from '../../base/text/secrets.ts';
import type { FactSubject } from '../../verdicts/fact-details.ts';
import { type FactKind, STOPS, severityOf } from '../../verdicts/table.ts';
import { seedVerdict } from '../../verdicts/verdicts.ts';
import type { IdleCheck, RunFact, RunResult, UndecidedCheck } from '../run-result.ts';

/** Something that a seed has shown. `property` is the name of its subject. */
export interface SeedFact extends Omit<RunFact, 'kind'> {
  readonly kind: FactKind;
  /** The check is undecided only because too few operations succeeded. */
  readonly isVacuous?: true;
  /** How long a late recovery took. */
  readonly tookUs?: number;
  /** The message without its remedy, if that remedy is a longer run. */
  readonly finding?: string;
}

type Published = Pick<RunResult, 'inconclusive' | 'idle' | 'facts' | 'warnings'>;

/** A fact that is only a note in a part of a sweep concerns the scenario, and not its seed. */
export function isUndecided({ kind }: Pick<SeedFact, 'kind'>): boolean {
  return severityOf(kind, 'part') === 'inconclusive';
}

/** Whether a property was seen to stop. A node that it merely leaves out has the subject `role`. */
export function isStop({ kind, subject }: Pick<SeedFact, 'kind' | 'subject'>): boolean {
  return STOPS.includes(kind) && subject !== 'role';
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
    const { kind, subject = 'property', property, isVacuous, tookUs } = fact;
    const details = { ...(isVacuous && { isVacuous }), ...(tookUs !== undefined && { tookUs }) };
    // A fact may quote a program's exception or log.
    const why = withoutOwnWords(fact.message);
    if (kind === 'idle-in-seed') idle.push({ subject, property, why });
    else if (isUndecided(fact)) inconclusive.push({ kind, subject, property, why, ...details });
    else if (isCodeWarning(fact)) warnings.push(why);
    else facts.push({ ...fact, message: why } as RunFact);
  }
  return {
    inconclusive,
    ...(idle.length > 0 && { idle }),
    ...(warnings.length > 0 && { warnings }),
    ...(facts.length > 0 && { facts }),
  };
}

export function factsOf({ inconclusive, idle = [], facts = [], warnings = [] }: Published): readonly SeedFact[] {
  return [
    ...inconclusive.map(({ why, kind = 'undecided', subject = 'property', ...rest }): SeedFact => {
      return { ...rest, kind, subject, message: why };
    }),
    ...idle.map(({ subject = 'property', property, why }) => idleFact(subject, property, why)),
    ...facts,
    ...warnings.map(codeWarning),
  ];
}

/** Adds what a rerun or another seed has shown to a finished result. */
export function withFacts(run: RunResult, added: readonly SeedFact[]): RunResult {
  const result = { ...run, ...published([...factsOf(run), ...added]) };
  return { ...result, verdict: seedVerdict(result) };
}
