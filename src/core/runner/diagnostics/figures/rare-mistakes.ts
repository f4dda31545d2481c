import { limit } from '../../../base/text/quantities.ts';
import { EVENTS_FOR_CONFIDENCE, MISTAKES } from '../../../metrics/protocol/detectors.ts';
import type { MetricExpectation } from '../../../scenario/scenario.ts';
import { compareWithBound } from '../../checks/compare-with-bound.ts';
import type { Rule, Totals } from '../rule.ts';
import { type Doubt, doubtsIn } from './bounds.ts';

interface Found extends Doubt {
  readonly bound: MetricExpectation;
  readonly neededSeconds: number;
}

/** A few seconds without a false suspicion say nothing about one per hour. */
export const rareMistakes: Rule<Found> = {
  start: () => ({ finish: (totals) => doubtsIn(totals.scope, () => find(totals)) }),
  word: ({ bound, neededSeconds }) => ({
    message: `the runs are too short to confirm a ${bound.name} of at most ${limit(bound.atMost!, '1/s')}: a worse detector might have made no mistake either`,
    remedy: `Set 'run.for' to at least ${neededSeconds}s`,
    topic: `${bound.name} needs longer runs`,
  }),
};

function find({ scenario, evidence }: Totals): readonly Found[] {
  const samples = evidence.samples.of(MISTAKES);
  const pairs = scenario.nodes.length * (scenario.nodes.length - 1);
  const runSeconds = evidence.longestUs / 1_000_000;
  const bounds = scenario.expect.metrics.filter(({ metric, atMost }) => metric === MISTAKES && atMost);
  return bounds.flatMap((bound) => {
    const allowed = bound.atMost! * runSeconds * pairs * samples.count;
    if (allowed === 0 || allowed >= EVENTS_FOR_CONFIDENCE || !compareWithBound(bound, samples, '1/s').isMet) return [];
    const neededSeconds = Math.ceil((runSeconds * EVENTS_FOR_CONFIDENCE) / allowed);
    // Without loss, a detector may be unable to err at all, so that the bound is right however short the runs are.
    const kind = allowed < 1 && scenario.network.loss > 0 ? 'bound-in-doubt' : 'figure-misleads';
    return [{ kind, line: bound.position?.line, bound, neededSeconds }];
  });
}
