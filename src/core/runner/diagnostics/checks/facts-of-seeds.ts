import { IN_REASON } from '../../facts/facts.ts';
import { isStop } from '../../facts/seed-facts.ts';
import type { FactTally } from '../../sweep/fact-totals.ts';
import type { Finding, Rule, Totals } from '../rule.ts';

export interface FactOfSeeds extends Finding {
  readonly tally: FactTally;
}

/** Lists the warnings and notes that single runs have reported, each once with its seeds. */
export const factsOfSeeds: Rule<FactOfSeeds> = {
  isFinal: true,
  start: () => ({ finish }),
  word: ({ tally: { seeds, first, why } }, { whichRuns }) => ({
    message: `in ${whichRuns({ seeds, lowest: first })}: ${why}`,
    remedy: IN_REASON,
  }),
};

function finish({ evidence }: Totals): readonly FactOfSeeds[] {
  // That later faults would violate a property adds nothing if the faults as written already do.
  const isOvertaken = ({ kind, property }: FactTally) =>
    kind === 'violated-when-shifted' && evidence.violated.get(property)?.expected === false;
  return evidence.seedFacts.listed
    .filter((tally) => !isOvertaken(tally))
    .map((tally) => {
      const { kind, property, first, symptom } = tally;
      // A stop names a seed to replay.
      return isStop(tally) ? { kind, tally, check: property, stopSeed: first!, symptom } : { kind, tally };
    });
}
