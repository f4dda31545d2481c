import type { Request } from '../../../models/client.js';
import type { PicturedEvent, PicturedMessage } from '../../kit/picture.js';
import { countOf, type PollRule, Polls } from '../../kit/polls.js';
import type { Narrator } from '../../kit/step-caption.js';

const VOTING: PollRule = {
  request: 'Prepare',
  response: 'Vote',
  field: 'transaction',
  ends: ({ kind }) => kind === 'transaction:decided',
};

/** Follows the first transaction, and then the first update if that was a read. Later ones repeat these steps. */
export function transactionNarrator(): Narrator {
  const polls = new Polls(VOTING);
  let request: Request | undefined;
  let followed: unknown;
  let followsUpdate = false;
  return (event: PicturedEvent) => {
    const { kind, node } = event;
    const message = event.message as PicturedMessage | undefined;
    if (kind === 'deliver' && message?.type === 'Request') request = event.message as Request;
    if (kind === 'transaction:begun' && !followsUpdate) {
      followsUpdate = request?.operation.f !== 'read';
      if (followsUpdate || followed === undefined) followed = event.transaction;
    }
    if (followed === undefined || (message ?? event).transaction !== followed) return;
    const poll = polls.count(event);
    if (poll !== undefined) {
      return {
        text: `${node} has votes from ${countOf(poll)} participants`,
        note: `${event.from} voted ${message!.vote}`,
        weight: 2,
      };
    }
    if (kind === 'transaction:begun') return { text: `${node} begins transaction ${followed}`, weight: 2 };
    if (kind === 'transaction:committing') return { text: `${node} starts the vote on ${followed}`, weight: 2 };
    if (kind === 'send' && message?.type === 'Vote')
      return { text: `${node} votes ${message.vote} on ${followed}`, weight: 2 };
    if (kind !== 'transaction:decided') return;
    return {
      text: `${node} decides to ${event.outcome} ${followed}`,
      tone: event.outcome === 'commit' ? 'good' : 'warn',
      weight: 2,
    };
  };
}
