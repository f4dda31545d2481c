import { transactionName } from '../../../core/base/text/transaction-name.ts';
import type { Request } from '../../../core/models/client.ts';
import type { PicturedEvent, PicturedMessage } from '../../../core/protocol/picture.ts';
import { countOf, type PollRule, Polls } from '../../../core/protocol/polls.ts';
import type { Narrator, NarratorContext } from '../../../core/protocol/step-caption.ts';
import { interruptedTransactions, transactionOf } from './interrupted.ts';

const VOTING: PollRule = {
  request: 'Prepare',
  response: 'Vote',
  field: 'transaction',
  ends: ({ kind }) => kind === 'transaction:decided',
};

/**
 * Follows the first transaction, the first update if that was a read, and each transaction that a fault hits. The
 * others repeat these steps, so only a short example follows them.
 */
export function transactionNarrator({ trace = [], isShortExample }: NarratorContext): Narrator {
  const interrupted = interruptedTransactions(trace);
  const pollsOf = new Map<unknown, Polls>();
  let request: Request | undefined;
  let followsUpdate = false;
  return (event: PicturedEvent) => {
    const { kind, node } = event;
    const message = event.message as PicturedMessage | undefined;
    if (kind === 'deliver' && message?.type === 'Request') request = event.message as Request;
    const followed = transactionOf(event);
    if (kind === 'transaction:begun') {
      const isFirstUpdate = !followsUpdate && request?.operation.f !== 'read';
      followsUpdate ||= isFirstUpdate;
      if (isShortExample || isFirstUpdate || pollsOf.size === 0 || interrupted.has(followed!))
        pollsOf.set(followed, new Polls(VOTING));
    }
    if (kind === 'crash') for (const polls of pollsOf.values()) polls.onEvent(event);
    const polls = pollsOf.get(followed);
    if (polls === undefined) return;
    const poll = polls.count(event);
    if (poll !== undefined) {
      return {
        text: `${node} has votes from ${countOf(poll)} participants`,
        note: `${event.from} voted ${message!.vote}`,
        weight: 2,
      };
    }
    if (kind === 'transaction:begun')
      return { text: `${node} begins transaction ${transactionName(followed)}`, weight: 2 };
    if (kind === 'transaction:committing')
      return { text: `${node} starts the vote on ${transactionName(followed)}`, weight: 2 };
    if (kind === 'send' && message?.type === 'Vote')
      return { text: `${node} votes ${message.vote} on ${transactionName(followed)}`, weight: 2 };
    if (kind !== 'transaction:decided') return;
    return {
      text: `${node} decides to ${event.outcome} ${transactionName(followed)}`,
      tone: event.outcome === 'commit' ? 'good' : 'warn',
      weight: 2,
    };
  };
}
