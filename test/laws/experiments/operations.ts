import { isDeepStrictEqual } from 'node:util';
import type { Payload, TraceEvent } from '../model/trace.ts';
import type { HistoryEvent, Recording } from '../simulate.ts';
import { sendsOf } from './readings.ts';

/** A completed operation of the history, with the events of the trace that belong to it. */
export interface Operation {
  readonly invocation: TraceEvent;
  readonly completion: HistoryEvent;
  /** The successful responses that servers sent, and those that reached the client. */
  readonly sentSuccesses: readonly TraceEvent[];
  readonly receivedSuccesses: readonly TraceEvent[];
  readonly committedTransactions: number;
}

export function operationsOf(run: Recording): Operation[] {
  const requests = sendsOf(run, 'Request');
  const sent = run.events('send').filter(isSuccess);
  const received = run.events('deliver').filter(isSuccess);
  const commits = run.events('transaction:decided').filter(({ outcome }) => outcome === 'commit');
  const committed = new Set(commits.map(({ transaction }) => transaction));
  return completionsOf(run).map(([invocation, completion]) => {
    const session = sessionOf(invocation, completion, requests);
    const isOwn = (each: Payload | TraceEvent) => each.session === session && each.sequence === invocation.sequence;
    const begun = run.events('transaction:begun').filter(isOwn);
    const transactions = new Set(begun.map(({ transaction }) => transaction));
    return {
      invocation,
      completion,
      sentSuccesses: sent.filter(({ message }) => isOwn(message)),
      receivedSuccesses: received.filter(({ message }) => isOwn(message)),
      committedTransactions: [...transactions].filter((transaction) => committed.has(transaction)).length,
    };
  });
}

/** Pairs each completion in the history with its invocation in the trace. */
function completionsOf(run: Recording): [TraceEvent, HistoryEvent][] {
  const invocations = [...run.events('invoke')];
  const open = new Map<number, TraceEvent>();
  const pairs: [TraceEvent, HistoryEvent][] = [];
  for (const event of run.history) {
    if (event.type === 'invoke') open.set(event.process, invocations.shift()!);
    else pairs.push([open.get(event.process)!, event]);
  }
  return pairs;
}

/** An open client has several sessions, and an invocation does not name its own. An open breaker can prevent any request. */
function sessionOf(
  invocation: TraceEvent,
  completion: HistoryEvent,
  requests: readonly TraceEvent[],
): number | undefined {
  const first = requests
    .filter(({ from, message }) => from === invocation.node && message.sequence === invocation.sequence)
    .filter(({ timeUs }) => invocation.timeUs <= timeUs && timeUs <= completion.timeUs)
    .find(({ message }) => isDeepStrictEqual(message.operation.value, invocation.value));
  return first?.message.session;
}

function isSuccess({ message }: TraceEvent): boolean {
  return message.type === 'Reply' && message.result.outcome === 'ok';
}
