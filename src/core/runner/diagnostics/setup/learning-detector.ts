import { eventualStrongAccuracy } from '../../../checkers/liveness/eventual-strong-accuracy.ts';
import { hasBuiltInNodes } from '../../../protocol/built-in.ts';
import type { Finding, Rule, Totals } from '../rule.ts';
import { firstMissOf } from './first-miss.ts';

interface Found extends Finding<'beside-failure'> {
  readonly mayLearn: boolean;
}

/** A detector that lengthens its timeouts is correct, but may need more chances to stay right than a written limit gives it. */
export const learningDetector: Rule<Found> = {
  start: () => ({ finish }),
  word({ mayLearn }) {
    const { name } = eventualStrongAccuracy;
    const message = `in the first failing seed, ${name} failed only in the extra time`;
    if (!mayLearn) return { message };
    const change = `write { ${name}: true, within: forever } instead of its entry in 'expect.eventually'`;
    return {
      message,
      remedy: `'within: forever' suits a detector that is still learning. For such a detector, ${change}`,
    };
  },
};

function finish(totals: Totals): readonly Found[] {
  const { protocol } = totals.scenario;
  const miss = firstMissOf(totals);
  if (!miss?.isInExtraTime) return [];
  const { missed } = miss;
  if (missed.property !== eventualStrongAccuracy.name || !missed.hasWrittenLimit || missed.after.kind !== 'settle')
    return [];
  // The built-in heartbeat detector never changes its timeout, but a user's subclass may.
  const mayLearn = protocol.name !== 'heartbeat' || !hasBuiltInNodes(protocol);
  return [{ kind: 'beside-failure', mayLearn }];
}
