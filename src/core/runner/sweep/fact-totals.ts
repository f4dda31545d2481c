import { withWarnings } from '../../sim/warnings.ts';
import { factsOf, isCodeWarning, isUndecided, type SeedFact } from '../facts/seed-facts.ts';
import type { RunResult } from '../run-result.ts';
import { SeedTally } from './seed-tally.ts';

const QUALIFYING = ['violated-when-shifted', 'undeclared-stop', 'may-stop'] as const;

type FactName = Pick<SeedFact, 'kind' | 'subject' | 'property'>;

/** The seeds that have a fact, and the message of the first one, or of the slowest late recovery. */
export interface FactTally extends SeedTally, FactName {
  readonly why: string;
  /** @internal */
  readonly tookUs?: number | undefined;
  /** @internal */
  readonly symptom?: SeedFact['symptom'];
  /** @internal */
  readonly hasTooManyKeys?: SeedFact['hasTooManyKeys'];
}

/** Counts the seeds that have each fact. A seed counts once, however often it reports the fact. */
export class FactTotals {
  /** @internal Warnings about the code have no name to count them by, so the first few distinct ones are kept. */
  warnings: readonly string[] = [];
  private readonly tallies = new Map<string, FactTally>();

  add(run: RunResult): void {
    const tallies = new Set<FactTally>();
    const warnings: string[] = [];
    for (const fact of factsOf(run)) {
      if (isCodeWarning(fact)) warnings.push(fact.message);
      else tallies.add(this.tallyOf(fact, run.seed));
    }
    for (const tally of tallies) tally.add(run.seed);
    this.warnings = withWarnings(this.warnings, warnings);
  }

  /**
   * A tally may say that a property recovered late only if that is all that kept it from passing, in every seed. It then
   * quotes the slowest seed, because only the limit that this seed suggests accepts them all.
   */
  private tallyOf(fact: SeedFact, seed: number): FactTally {
    const tally = this.tallies.getOrInsertComputed(keyOf(fact), () => emptyTallyOf(fact));
    if (tally.kind !== 'slow-recovery') return tally;
    const { kind, message, tookUs = 0 } = fact;
    const isLate = kind === tally.kind;
    if (isLate && tookUs <= (tally.tookUs ?? 0)) return tally;
    const why = tally.seeds === 0 ? message : `in ${isLate ? 'the slowest, ' : ''}seed ${seed}, ${message}`;
    return Object.assign(tally, { kind, why, tookUs });
  }

  /** @internal */
  of(fact: FactName): FactTally | undefined {
    return this.tallies.get(keyOf(fact));
  }

  /** @internal Returns the matching facts in the order in which they first occurred. */
  where(matches: (fact: FactName) => boolean): readonly FactTally[] {
    return [...this.tallies.values()].filter(matches);
  }

  has(fact: FactName): boolean {
    return this.of(fact) !== undefined;
  }

  /** Whether a property was checked, but a warning or a waiver keeps it from passing. */
  qualifies(property: string): boolean {
    return QUALIFYING.some((kind) => this.has({ kind, property }));
  }

  /** @internal The warnings and notes that a report lists with their seeds. */
  get listed(): readonly FactTally[] {
    return this.where((fact) => !isUndecided(fact) && fact.kind !== 'idle-in-seed');
  }
}

export function byName(tallies: readonly FactTally[]): Map<string, FactTally> {
  return new Map(tallies.map((tally) => [tally.property, tally]));
}

function emptyTallyOf({ kind, subject, property, symptom, hasTooManyKeys, tookUs, message }: SeedFact): FactTally {
  return Object.assign(new SeedTally(), { kind, subject, property, symptom, hasTooManyKeys, tookUs, why: message });
}

/** A check has one count of undecided seeds, whatever their reasons are. */
function keyOf({ kind, subject = 'property', property }: FactName): string {
  return `${isUndecided({ kind }) ? 'undecided' : kind} ${subject} ${property}`;
}
