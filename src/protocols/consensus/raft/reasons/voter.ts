import {
  breach,
  type ExplainerContext,
  type Handler,
  labelOf,
  notable,
  type Reason,
  step,
  type TracedDisk,
} from '../../../../core/protocol/narration/reasons.ts';
import type { PicturedEvent } from '../../../../core/protocol/picture.ts';
import type { AppendEntries, PreVote, PreVoteReply, RequestVote, RequestVoteReply } from '../messages.ts';
import { termAt, termsOf } from './stored-terms.ts';

/** What a voter knew when a request arrived. Its response may leave later, after a sync. */
interface Request {
  readonly term: number;
  readonly otherVote: string | undefined;
  readonly logs: { readonly isUpToDate: boolean; readonly facts: string } | undefined;
  readonly leader: string | null;
}

/** Explains why one server grants, refuses or ignores a request for its vote. */
export class VoterReasons {
  private readonly context: ExplainerContext;
  /** By type of response and candidate. Responses leave in the order of their requests. */
  private readonly unanswered = new Map<string, Request[]>();
  /** The candidate to which the server has sent its vote in each term, even if it has forgotten that since. */
  private readonly sentVotes = new Map<number, unknown>();
  private vote: PicturedEvent | undefined;
  private role: PicturedEvent | undefined;
  private lastContact: PicturedEvent | undefined;

  constructor(context: ExplainerContext) {
    this.context = context;
  }

  explain(event: PicturedEvent, handler: Handler): Reason | undefined {
    switch (labelOf(event)) {
      case 'crash':
        this.unanswered.clear();
        this.vote = this.role = this.lastContact = undefined;
        return;
      case 'role':
        this.role = event;
        return;
      case 'deliver AppendEntries':
      case 'deliver InstallSnapshot':
        if ((event.message as AppendEntries).term >= Number(handler.disk?.cells.get('currentTerm') ?? 0))
          this.lastContact = event;
        return;
      case 'deliver PreVote':
      case 'deliver RequestVote':
        if (!handler.leadsTo('mark', 'vote-disregarded')) this.remember(event, handler.disk);
        return;
      case 'mark vote-disregarded':
        return notable('ignored candidate', `ignores the candidate ${handler.trigger!.from}`, this.knownLeader(event));
      case 'vote':
        this.vote = event;
        return this.grant(event);
      case 'send PreVoteReply':
      case 'send RequestVoteReply':
        return this.respond(event);
      default:
        return;
    }
  }

  private remember(event: PicturedEvent, disk: TracedDisk | undefined): void {
    const request = event.message as RequestVote | PreVote;
    const { term } = request;
    const stored = disk?.cells.get('currentTerm') === term ? disk.cells.get('votedFor') : null;
    const votedFor = this.vote?.epoch === term ? this.vote.candidate : (stored ?? this.sentVotes.get(term));
    const isTaken = votedFor != null && votedFor !== event.from;
    const rival = votedFor === event.node ? 'itself' : votedFor;
    this.unanswered.getOrInsert(`${request.type}Reply ${event.from}`, []).push({
      term,
      otherVote: isTaken ? `it has voted for ${rival} in term ${term}` : undefined,
      logs: disk && compareLogs(disk, request, String(event.from)),
      leader: this.knownLeader(event),
    });
  }

  private knownLeader({ timeUs }: PicturedEvent): string | null {
    const { role, lastContact } = this;
    if (role?.role === 'leader') return `it is the leader of term ${role.epoch}`;
    if (lastContact === undefined) return null;
    return `it heard from the leader ${lastContact.from} ${this.context.span(timeUs - lastContact.timeUs)} ago`;
  }

  private grant({ candidate, epoch }: PicturedEvent): Reason | undefined {
    const request = this.unanswered.get(`RequestVoteReply ${candidate}`)?.at(-1);
    if (request === undefined) return;
    const { term, otherVote, logs } = request;
    const action = `votes for ${candidate} in term ${epoch}`;
    if (term < Number(epoch)) return breach('vote', action, termsOf(epoch, term));
    if (otherVote !== undefined) return breach('vote', action, otherVote);
    if (logs?.isUpToDate === false) return breach('vote', action, logs.facts);
    return step('vote', action, logs?.facts ?? null);
  }

  private respond({ to, message }: PicturedEvent): Reason | undefined {
    const response = message as RequestVoteReply | PreVoteReply;
    const isPreVote = response.type === 'PreVoteReply';
    const request = this.unanswered.get(`${response.type} ${to}`)?.shift();
    if (response.granted && !isPreVote) this.sentVotes.set(response.term, to);
    if (request === undefined || response.granted !== false) return;
    const { term, otherVote, logs, leader } = request;
    const terms = termsOf(response.term, term);
    const staleLog = logs?.isUpToDate === false ? logs.facts : undefined;
    if (isPreVote)
      return notable('pre-vote', `refuses ${to} a pre-vote`, response.term >= term ? terms : (staleLog ?? leader));
    const because = response.term > term ? terms : (otherVote ?? staleLog);
    if (because === undefined && logs !== undefined) return breach('refusal', `refuses ${to}`, logs.facts);
    return notable('refusal', `refuses ${to}`, because ?? null);
  }
}

/** Compares two logs as section 5.4.1 of the paper does. */
function compareLogs(
  disk: TracedDisk,
  { lastLogIndex, lastLogTerm }: RequestVote | PreVote,
  candidate: string,
): Request['logs'] {
  const { length } = disk.log;
  const lastTerm = termAt(disk, length);
  if (lastTerm === undefined) return;
  if (length === 0 && lastLogIndex === 0) return { isUpToDate: true, facts: 'both logs are empty' };
  if (lastTerm !== lastLogTerm) {
    return {
      isUpToDate: lastLogTerm > lastTerm,
      facts: `its last term is ${lastTerm}, and ${candidate}'s is ${lastLogTerm}`,
    };
  }
  if (length === lastLogIndex)
    return { isUpToDate: true, facts: `both logs end at entry ${length} of term ${lastTerm}` };
  return {
    isUpToDate: lastLogIndex > length,
    facts: `both logs end in term ${lastTerm}, its own at entry ${length} and ${candidate}'s at ${lastLogIndex}`,
  };
}
