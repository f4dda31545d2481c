import { NO_REMEDY } from '../../facts/facts.ts';
import type { CheckTotals } from '../../sweep/check-totals.ts';
import type { SeedTally } from '../../sweep/seed-tally.ts';
import type { Finding, Rule, Totals } from '../rule.ts';

interface Input extends Pick<Totals, 'scenario' | 'scope'> {
  readonly seeds: { readonly run: number };
  readonly evidence: CheckTotals;
}

type Found =
  | (Finding<'known-finding'> & { readonly name: string; readonly metIn: SeedTally | null })
  | Finding<'only-known-findings'>;

/** Says which entries of `expect.known` the runs have met, and which they have not. */
export const knownFindings: Rule<Found, Input> = {
  start: () => ({ finish }),
  word(finding, { whichRuns }) {
    if (finding.kind === 'only-known-findings') {
      const message = 'every seed ended at a known finding, so no property was checked to the end';
      return { message, remedy: 'Remove the fault that causes it' };
    }
    const { name, metIn } = finding;
    const message =
      metIn === null ? `no seed met the known finding '${name}'` : `known finding in ${whichRuns(metIn)}: ${name}`;
    return { message, remedy: NO_REMEDY };
  },
};

function finish({ scenario, scope, seeds, evidence: { findings } }: Input): readonly Found[] {
  const kind = 'known-finding';
  const met = [...findings.known].map(([name, metIn]): Found => ({ kind, name, metIn }));
  // Other seeds may still meet a known finding, or run to their end.
  if (scope === 'part' || seeds.run === 0) return met;
  const unmet = findings
    .unmetEntriesOf(scenario.expect)
    .map(({ text, position }): Found => ({ kind, line: position?.line, name: text, metIn: null }));
  return findings.endedEarly < seeds.run ? [...met, ...unmet] : [...met, ...unmet, { kind: 'only-known-findings' }];
}
