import { transactionName } from '../../../core/base/text/transaction-name.ts';
import {
  breach,
  type Explainer,
  type ExplainerContext,
  type Handler,
  labelOf,
  namesOf,
  notable,
  perServer,
  type Reason,
  routine,
  step,
  wait,
} from '../../../core/protocol/narration/reasons.ts';
import type { PicturedEvent } from '../../../core/protocol/picture.ts';
import { transactionOf } from './interrupted.ts';
import type { Decision, Execute, Executed, Vote } from './messages.ts';

/** Explains the execution, the vote and the decision, which both commit protocols have. */
export function commitExplainers(context: ExplainerContext): readonly Explainer[] {
  const { roles, servers } = context;
  const create = (name: string) =>
    roles[servers.indexOf(name)] === 'coordinator' ? new CoordinatorReasons(context) : new ParticipantReasons(context);
  return [perServer(create, context)];
}

export const decisionIn = ({ outcome, transaction }: PicturedEvent): string =>
  `decides to ${outcome} ${transactionName(transaction)}`;

function adoption(event: PicturedEvent, { from, message }: PicturedEvent): Reason {
  return step('adoption', decisionIn(event), `${from} reports the decision to ${(message as Decision).outcome}`);
}

/** Names the recipients of a message, and of its copies in the rest of the handler. */
function recipientsOf(send: PicturedEvent, { rest }: Handler): string {
  const copies = rest().filter((row) => labelOf(row) === labelOf(send) && transactionOf(row) === transactionOf(send));
  return namesOf(new Set([send, ...copies].map(({ to }) => to)));
}

/** What a coordinator has heard about one transaction. */
interface Tally {
  readonly begunUs: number;
  readonly participants: Set<unknown>;
  /** The participants that owe a response to Execute or Prepare. */
  readonly awaited: Set<unknown>;
  readonly votes: Map<unknown, Vote['vote']>;
  isVoting: boolean;
}

class CoordinatorReasons {
  private readonly context: ExplainerContext;
  private readonly tallies = new Map<unknown, Tally>();
  /** The last record of each transaction when the coordinator started, until it sends that decision. */
  private recovered = new Map<unknown, string>();

  constructor(context: ExplainerContext) {
    this.context = context;
  }

  explain(event: PicturedEvent, handler: Handler): Reason | undefined {
    const { trigger, disk } = handler;
    const label = labelOf(event);
    const name = transactionOf(event);
    if (label === 'role') {
      const log = (disk?.log ?? []) as readonly { readonly transaction: string; readonly record: string }[];
      this.recovered = new Map(log.map(({ transaction, record }) => [transaction, record]));
    }
    if (label === 'send Decision') return this.resend(event, handler);
    if (label === 'mark decision-abandoned') {
      const because = `it still lacks an acknowledgement, and decisionRetries is ${this.context.options.decisionRetries}`;
      return notable('abandoned', 'abandons a decision', because);
    }
    if (label === 'mark abort-presumed') {
      const action = `tells ${trigger!.from} to abort ${transactionName(transactionOf(trigger!))}`;
      return notable('presumed abort', action, 'it knows nothing of the transaction, and presumes an abort');
    }
    if (label === 'transaction:begun') {
      this.tallies.set(name, {
        begunUs: event.timeUs,
        participants: new Set(),
        awaited: new Set(),
        votes: new Map(),
        isVoting: false,
      });
    }
    const tally = this.tallies.get(name);
    if (tally === undefined) return;
    switch (label) {
      case 'send Execute':
      case 'send Prepare':
        tally.participants.add(event.to);
        tally.awaited.add(event.to);
        tally.isVoting = label === 'send Prepare';
        return;
      case 'deliver Executed':
        if (!tally.isVoting) tally.awaited.delete(event.from);
        return;
      case 'deliver Vote':
        if (tally.awaited.delete(event.from)) tally.votes.set(event.from, (event.message as Vote).vote);
        return;
      case 'transaction:decided':
        if (labelOf(trigger) === 'deliver Decision') return adoption(event, trigger!);
        if (event.outcome === 'commit') return this.commit(decisionIn(event), tally);
        return step('abort', decisionIn(event), trigger ? this.whyAborted(trigger, tally) : null);
      default:
        return;
    }
  }

  private resend(event: PicturedEvent, handler: Handler): Reason | undefined {
    const { transaction, outcome } = event.message as Decision;
    if (this.recovered.get(transaction) !== outcome) return;
    this.recovered.delete(transaction);
    const because = `it found its ${outcome} record and no end record after the restart, so it tells ${recipientsOf(event, handler)}`;
    return routine('recovery', `resends the decision to ${outcome} ${transactionName(transaction)}`, because);
  }

  private commit(action: string, { participants, votes }: Tally): Reason {
    const missing = [...participants].filter((name) => (votes.get(name) ?? 'no') === 'no');
    if (missing.length > 0) return breach('commit', action, `it has no yes vote from ${namesOf(missing)}`);
    const cast = [...new Set(votes.values())].sort().join(' or ');
    return step('commit', action, `every participant voted ${cast} (${namesOf(participants)})`);
  }

  private whyAborted({ from, message, timer, timeUs }: PicturedEvent, tally: Tally): string | null {
    if ((message as Vote | undefined)?.vote === 'no') return `${from} voted no`;
    if ((message as Executed | undefined)?.done === false) return `${from} could not execute its part`;
    if (timer !== 'Vote' || tally.awaited.size === 0) return null;
    const waited = this.context.span(timeUs - tally.begunUs);
    return `it has no ${tally.isVoting ? 'vote' : 'response'} from ${namesOf(tally.awaited)} after ${waited}`;
  }
}

/** What has happened to one transaction at a participant. */
interface Part {
  /** The first delivery of Execute. */
  order?: PicturedEvent;
  /** The type of the first log record. */
  record?: string;
  vote?: Vote['vote'];
  whyAborted?: string | null;
  isDecided?: boolean;
  /** When the participant last asked for the outcome. */
  askedUs?: number;
}

class ParticipantReasons {
  private readonly context: ExplainerContext;
  private readonly parts = new Map<unknown, Part>();
  private restartedUs = -1;
  /** A participant reaches a mark just before it aborts on its own. */
  private mark: unknown;

  constructor(context: ExplainerContext) {
    this.context = context;
  }

  explain(event: PicturedEvent, handler: Handler): Reason | undefined {
    const { trigger } = handler;
    if (event.kind === 'restart') this.restartedUs = event.timeUs;
    if (event.kind === 'mark' || event === trigger) this.mark = event.name;
    const name = transactionOf(event.kind === 'mark' && trigger ? trigger : event);
    if (name === undefined) return;
    const part = this.parts.getOrInsertComputed(name, (): Part => ({}));
    switch (labelOf(event)) {
      case 'deliver Execute':
        part.order ??= event;
        return;
      case 'append log':
        part.record ??= (event.entry as { readonly record: string }).record;
        return;
      case 'mark order-outdated': {
        const because = `it has restarted since incarnation ${(trigger!.message as Execute).incarnation}, to which the request is addressed`;
        return notable('outdated', `refuses to execute ${transactionName(name)}`, because);
      }
      case 'mark work-lost':
        if (part.order !== undefined && part.order.timeUs < this.restartedUs)
          part.whyAborted ??= 'it has restarted, and lost its locks';
        return;
      case 'send Vote':
        part.vote = (event.message as Vote).vote;
        return voteOn(name, part);
      case 'send DecisionRequest': {
        if (part.isDecided || part.askedUs === event.timeUs) return;
        part.askedUs = event.timeUs;
        const because = `${inDoubt(part)}, so it asks ${recipientsOf(event, handler)}`;
        return wait('blocked', `must wait for the outcome of ${transactionName(name)}`, because);
      }
      case 'mark both-in-doubt':
        return wait(
          'both in doubt',
          `cannot tell ${trigger!.from} the outcome of ${transactionName(name)}`,
          inDoubt(part),
        );
      case 'transaction:decided': {
        const reason = this.decide(event, part, handler);
        part.isDecided = true;
        if (event.outcome === 'abort') part.whyAborted ??= reason.because;
        return reason;
      }
      default:
        return;
    }
  }

  private decide(event: PicturedEvent, part: Part, { trigger }: Handler): Reason {
    const action = decisionIn(event);
    const cause = trigger && transactionOf(trigger) === event.transaction ? labelOf(trigger) : '';
    if (cause === 'deliver Decision') return adoption(event, trigger!);
    if (part.record === 'committed-alone') return step('one phase', action, 'it is the only participant');
    if (part.vote === 'yes') return breach('decision', action, inDoubt(part));
    if (cause === 'deliver DecisionRequest')
      return notable('early inquiry', action, `${trigger!.from} asks for the outcome, and it has not voted`);
    return step('own abort', action, part.whyAborted ?? this.whyAborted(event, part));
  }

  private whyAborted({ timeUs, refused }: PicturedEvent, { order }: Part): string | null {
    if (order === undefined) return null;
    const waited = this.context.span(timeUs - order.timeUs);
    if (this.mark === 'lock-timeout') return `it still lacked a lock after ${waited}`;
    if (this.mark === 'aborted-before-vote') return `it had received no Prepare after ${waited}`;
    if (this.mark !== 'voted-no') return null;
    const { voteYes } = this.context.options;
    if (!refused) return Number(voteYes) < 1 ? `it votes yes only with probability ${voteYes}` : null;
    const [debit] = Object.entries((order.message as Execute).changes).filter(([, change]) => Number(change) < 0);
    return debit === undefined ? null : `withdrawing ${-Number(debit[1])} would overdraw account ${debit[0]}`;
  }
}

function inDoubt({ vote }: Part): string {
  return `it ${vote === 'yes' ? 'voted yes' : 'is prepared'}, and does not know the decision`;
}

function voteOn(name: string, { vote, record, whyAborted = null }: Part): Reason {
  const action = `votes ${vote} on ${transactionName(name)}`;
  if (vote === 'no') return step('no', action, whyAborted);
  if (vote === 'read-only') return step('read-only', action, 'it has nothing to write');
  return step('yes', action, record === undefined ? null : `it has logged a ${record} record`);
}
