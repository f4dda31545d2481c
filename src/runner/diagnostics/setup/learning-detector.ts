import { eventualStrongAccuracy } from '../../../checkers/liveness/eventual-strong-accuracy.js';
import { hasBuiltInNodes } from '../../../protocols/kit/built-in.js';
import type { EventuallyExpectation } from '../../../scenario/scenario.js';
import { hasDeadline } from '../../../scenario/sections/eventually.js';
import type { Finding, Rule, Totals } from '../rule.js';
import { firstMissOf } from './first-miss.js';

interface Found extends Finding<'beside-failure'> {
  readonly missed: EventuallyExpectation;
  /** The other liveness properties that have examined something. */
  readonly others: readonly string[];
  readonly mayLearn: boolean;
}

/** A detector that lengthens its timeouts is correct, but may need more chances to stay right than a deadline gives it. */
export const learningDetector: Rule<Found> = {
  start: () => ({ finish }),
  word({ missed: { property, position }, others, mayLearn }, { scenario }) {
    const message = `in the first failing seed, ${property} failed only in the extra time`;
    if (!mayLearn) return { message };
    const forever = `{ ${property}: true, within: forever }`;
    // Another variant may need the check that this one leaves out.
    const where = scenario.variant === null ? '' : ' of this variant';
    const change =
      position === null
        ? `set 'expect.eventually'${where} to [${[...others, forever].join(', ')}]`
        : `write ${forever} instead of its entry in 'expect.eventually'`;
    return {
      message,
      remedy: `'within: forever' suits a detector that is still learning. For such a detector, ${change}`,
    };
  },
};

function finish(totals: Totals): readonly Found[] {
  const { expect, protocol } = totals.scenario;
  const miss = firstMissOf(totals);
  if (!miss?.isInExtraTime) return [];
  const { missed } = miss;
  if (missed.property !== eventualStrongAccuracy.name || !hasDeadline(missed) || missed.after.kind !== 'settle')
    return [];
  // A list replaces the default checks, so it must name them. One that examines nothing would become inconclusive.
  const others = expect.eventually
    .filter((entry, index) => entry !== missed && totals.evidence.windows[index]!.count > 0)
    .map(({ property }) => property);
  // The built-in heartbeat detector never changes its timeout, but a user's subclass may.
  const mayLearn = protocol.name !== 'heartbeat' || !hasBuiltInNodes(protocol);
  return [{ kind: 'beside-failure', missed, others, mayLearn }];
}
