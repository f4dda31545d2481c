import { IN_REASON } from '../../facts/facts.ts';
import { isUndecided } from '../../facts/seed-facts.ts';
import type { FactTally } from '../../sweep/fact-totals.ts';
import { whichSeeds } from '../../sweep/wording.ts';
import type { Finding, Rule, Totals } from '../rule.ts';

interface Found extends Finding {
  /** These checks are undecided in the same seeds, and for the same reason. */
  readonly checks: readonly FactTally[];
}

/** Has one finding per reason rather than per property, because a single exception makes every property inconclusive. */
export const undecidedSeeds: Rule<Found> = {
  start: () => ({ finish }),
  word: ({ checks }) => ({
    message: `${whatIsUndecided(checks)} in ${whichSeeds(checks[0]!)}: ${checks[0]!.why}`,
    remedy: IN_REASON,
  }),
};

function finish({ evidence }: Totals): readonly Found[] {
  const alike = Map.groupBy(
    evidence.seedFacts.where(isUndecided),
    ({ seeds, lowest, why }) => `${seeds} ${lowest} ${why}`,
  );
  return [...alike.values()].map((checks) => ({ kind: checks[0]!.kind, code: 'undecided', checks }));
}

function whatIsUndecided(checks: readonly FactTally[]): string {
  if (checks.every(({ subject }) => subject === 'run')) return 'the run is incomplete';
  if (checks.every(({ kind }) => kind === 'test-unfinished')) return 'tests did not finish';
  const names = checks.map(({ property }) => property).join(', ');
  return checks.every(({ kind }) => kind === 'slow-recovery') ? `${names} recovered late` : `${names} not checked`;
}
