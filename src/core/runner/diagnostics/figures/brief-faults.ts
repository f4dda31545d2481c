import { span } from '../../../base/text/quantities.ts';
import type { FaultEntry, NemesisEntry } from '../../../faults/fault.ts';
import { MISTAKES } from '../../../metrics/protocol/detectors.ts';
import type { MetricExpectation } from '../../../scenario/scenario.ts';
import { entryInWords } from '../../sweep/wording.ts';
import type { Finding, Rule, Totals } from '../rule.ts';

interface Found extends Finding<'beside-failure'> {
  readonly bound: MetricExpectation;
  readonly entries: readonly (FaultEntry | NemesisEntry)[];
  readonly longestUs: number;
}

/** A detector that is tuned to ignore a short pause never detects it, and so misses every bound on detection. */
export const briefFaults: Rule<Found> = {
  start: () => ({ finish }),
  word: ({ bound, entries, longestUs }) => ({
    message:
      `${entries.map(entryInWords).join(', ')} ended undetected after at most ${span(longestUs)}, which is shorter ` +
      `than the bound on ${bound.name}. An undetected fault exceeds that bound, however short it is`,
    remedy:
      `To ignore short faults and detect long ones, write two variants: one with the short faults and a bound on ${MISTAKES}, ` +
      'and one with the long faults and the bound on detection (see docs/protocols/heartbeat.md)',
  }),
};

function finish({ scenario, expectations, evidence }: Totals): readonly Found[] {
  const results = expectations.filter(({ kind }) => kind === 'metric');
  const index = results.findIndex(({ verdict }, each) => verdict === 'fail' && evidence.briefMisses(each).size > 0);
  if (index < 0) return [];
  const misses = evidence.briefMisses(index);
  const entries = [...scenario.faults, ...(scenario.nemesis?.entries ?? [])].filter(({ path }) => misses.has(path));
  const bound = scenario.expect.metrics[index]!;
  return [
    { kind: 'beside-failure', line: bound.position?.line, bound, entries, longestUs: Math.max(...misses.values()) },
  ];
}
