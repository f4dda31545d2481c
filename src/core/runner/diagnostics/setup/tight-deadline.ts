import { duration } from '../../../base/text/quantities.ts';
import { progress } from '../../../checkers/liveness/progress.ts';
import { losesMessages } from '../../../scenario/loses-messages.ts';
import type { Finding, Rule, Totals } from '../rule.ts';
import { firstMissOf } from './first-miss.ts';

type Found = Finding<'beside-failure'>;

/** Says if one lost message can explain the sweep's first failure. A rare loss may never cause one, so this is no warning. */
export const tightDeadline: Rule<Found> = {
  start: () => ({ finish }),
  word: (_, { scenario: { clients } }) => ({
    message:
      `the network loses messages, and a client that gets no response waits for ${duration(clients.timeoutUs)}. ` +
      `One lost request or response can therefore miss the deadline of ${progress.name}, even if the servers are correct`,
    remedy: "Shorten 'clients.timeout', or remove 'within' from its entry in 'expect.eventually'",
  }),
};

function finish(totals: Totals): readonly Found[] {
  const miss = firstMissOf(totals);
  // A later deadline would not help against what the extra time has found.
  if (miss === null || miss.isInExtraTime) return [];
  const { property, withinUs, hasWrittenLimit } = miss.missed;
  const { count, isOpen, hedgeUs, timeoutUs, from } = totals.scenario.clients;
  const waitsForTimeout = count > 0 && from === undefined && !isOpen && hedgeUs == null;
  const isTight = property === progress.name && hasWrittenLimit && timeoutUs >= withinUs;
  return isTight && waitsForTimeout && losesMessages(totals.scenario) ? [{ kind: 'beside-failure' }] : [];
}
