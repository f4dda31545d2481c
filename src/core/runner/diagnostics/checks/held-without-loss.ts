import { oneLeader } from '../../../checkers/liveness/one-leader.ts';
import { losesAtRandom } from '../../../scenario/loses-messages.ts';
import { hasDeadline } from '../../../scenario/sections/eventually.ts';
import type { Finding, Rule, Totals } from '../rule.ts';

interface Found extends Finding<'needed-more-time'> {
  readonly property: string;
  readonly seed: number;
}

/** A property without a deadline may never hold on the scenario's own network, and still pass in the extra time. */
export const heldWithoutLoss: Rule<Found> = {
  start: () => ({ finish }),
  word: ({ property, seed }) => ({
    message: `in seed ${seed}, ${property} held only after the run was given extra time without random loss`,
  }),
};

function finish({ scenario, seeds, evidence }: Totals): readonly Found[] {
  if (seeds.failed > 0 || !losesAtRandom(scenario)) return [];
  return scenario.expect.eventually.flatMap((entry, index) => {
    const { slowest } = evidence.windows[index]!;
    // A leader is always watched for a while after the end, and has its own note.
    if (hasDeadline(entry) || entry.property === oneLeader.name) return [];
    if (slowest === null || slowest.tookUs <= scenario.run.settleUs) return [];
    return [{ kind: 'needed-more-time', property: entry.property, seed: slowest.seed }];
  });
}
