import { entryOf } from '../../collections/maps.js';
import type { RunFact, RunResult } from '../run-result.js';
import type { Fact } from '../verdict/facts.js';
import { currentKind } from '../verdict/table.js';
import { SeedTally } from './tally.js';
import { whichSeeds } from './wording.js';

const QUALIFYING = ['violated-when-shifted', 'always-rejected', 'undeclared-stop', 'may-stop'] as const;

/** Counts the seeds that have each fact, and keeps the first seed's account of it. */
export class SeedFacts {
  private readonly tallies = new Map<string, SeedTally & RunFact>();

  add({ seed, facts = [] }: RunResult): void {
    const tallies = facts.map((fact) => entryOf(this.tallies, keyOf(fact), () => Object.assign(new SeedTally(), fact)));
    for (const tally of new Set(tallies)) tally.add(seed);
  }

  has(fact: Omit<RunFact, 'message'>): boolean {
    return this.tallies.has(keyOf(fact));
  }

  /** Whether a property was checked, but a warning or an excuse keeps it from passing. */
  qualifies(property: string): boolean {
    return QUALIFYING.some((kind) => this.has({ kind, property }));
  }

  get facts(): readonly Fact[] {
    return this.factsIn(whichSeeds);
  }

  /** @internal */
  factsIn(which: typeof whichSeeds): readonly Fact[] {
    return [...this.tallies.values()].map(({ kind, message, seeds, first }) => {
      return { kind, message: `in ${which({ seeds, lowest: first })}: ${message}` };
    });
  }
}

function keyOf({ kind, property }: Omit<RunFact, 'message'>): string {
  return `${currentKind(kind)} ${property}`;
}
