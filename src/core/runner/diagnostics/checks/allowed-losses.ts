import { plural } from '../../../base/text/quantities.ts';
import { stopsNodes } from '../../../faults/traits.ts';
import { LOST_WRITES } from '../../../metrics/availability/lost-writes.ts';
import { totalOf } from '../../../metrics/statistics/statistics.ts';
import { seedCount } from '../../sweep/wording.ts';
import type { Finding, Rule, Totals } from '../rule.ts';

interface Found extends Finding<'not-covered'> {
  readonly lost: number;
  readonly seeds: number;
  readonly isAllowedByOptions: boolean;
}

/** A pass suggests that no data was lost, so a loss that nothing forbids is stated. */
export const allowedLosses: Rule<Found> = {
  start: () => ({ finish }),
  word({ lost, seeds, isAllowedByOptions }) {
    const losses = plural(lost, 'acknowledged write was', 'acknowledged writes were');
    const why = isAllowedByOptions ? "which the protocol's options allow" : 'because no live replica holds them';
    return {
      message: `${losses} lost over ${seedCount(seeds)}, ${why}`,
      remedy: `To make that fail, write this under 'expect': metrics: { ${LOST_WRITES}: { atMost: 0 } }`,
    };
  },
};

function finish({ scenario: { expect, faults }, seeds, evidence }: Totals): readonly Found[] {
  const losesNode = faults.some((entry) => entry.lasts === 'forever' && stopsNodes(entry));
  const isAllowedByOptions = expect.turnedOff !== undefined;
  const mayLose = isAllowedByOptions || (losesNode && expect.violated.length === 0);
  const isBounded = expect.metrics.some(({ metric, atMost }) => metric === LOST_WRITES && atMost !== null);
  if (!mayLose || isBounded || seeds.failed > 0) return [];
  const lost = totalOf(evidence.samples.of(LOST_WRITES).statistics('count'));
  return lost === 0 ? [] : [{ kind: 'not-covered', check: LOST_WRITES, lost, seeds: seeds.run, isAllowedByOptions }];
}
