import type { PicturedEvent, PicturedMessage } from '../../../core/protocol/picture.ts';
import { countOf, type Poll, type PollRule, Polls } from '../../../core/protocol/polls.ts';
import type { Narrator, NarratorContext, StepCaption } from '../../../core/protocol/step-caption.ts';
import {
  ballotNotation,
  describeChoice,
  formatBallot,
  isChosen,
  type NamedBallot,
  VoteCount,
} from '../shared/picture.ts';
import { quorumOf } from '../shared/quorums.ts';

type NamedVote = { readonly ballot: NamedBallot; readonly value: string };

const isPreemption = ({ kind, name }: PicturedEvent): boolean => kind === 'mark' && name === 'preempted';
const ends = (event: PicturedEvent): boolean =>
  event.kind === 'role' || event.kind === 'paxos:learn' || isPreemption(event);

export const PHASE_1: PollRule = { request: 'Prepare', response: 'Promise', field: 'ballot', ends };
export const PHASE_2: PollRule = { request: 'Accept', response: 'Accepted', field: 'ballot', ends };

/** The steps of later ballots are details, because a duel can last for hundreds of ballots. */
const MAIN_BALLOTS = 4;

export function paxosNarrators(context: NarratorContext): readonly Narrator[] {
  const acceptors = context.roles.filter((role) => role === null || role === 'acceptor').length;
  return [proposerNarrator(context, acceptors), acceptorNarrator, choiceNarrator(context, acceptors)];
}

function proposerNarrator(context: NarratorContext, acceptors: number): Narrator {
  const phase1 = new Polls(PHASE_1);
  const phase2 = new Polls(PHASE_2);
  const quorum = quorumOf(1, context.options, acceptors);
  const ballots = new Map<string | null, string>();
  let started = 0;
  return (event) => {
    const { kind, node } = event;
    const promises = phase1.count(event);
    const votes = phase2.count(event);
    const isStart = kind === 'role' && event.role === 'proposer' && Number(event.epoch) > 0;
    if (isStart) started += 1;
    const weight = started <= MAIN_BALLOTS ? 2 : 1;
    if (isStart) {
      ballots.set(node, ballotNotation.formatEpoch!(Number(event.epoch), context));
      return {
        text: `${node} starts ballot ${ballots.get(node)}`,
        note: `it has learned no value; it needs promises from ${quorum} of ${acceptors}`,
        weight,
      };
    }
    if (isPreemption(event)) {
      return {
        text: `${node} abandons ballot ${ballots.get(node)}`,
        tone: 'warn',
        weight,
      };
    }
    if (votes !== undefined) {
      return {
        text: `${node} has votes from ${countOf(votes)} for ${(event.message as PicturedMessage).value}`,
        weight,
      };
    }
    // A proposer's own promise arrives at once, and its caption would replace that of the new ballot.
    if (event.from === node && quorum > 1 && promises?.responses.size === 1) return;
    if (promises === undefined || promises.responses.size > quorum) return;
    const text = `${node} has promises from ${countOf(promises)}`;
    return promises.responses.size < quorum
      ? { text, weight }
      : { ...withValue(text, promises, context), weight: weight === 1 ? 1 : 3 };
  };
}

/** Adds what the algorithm requires of a proposer with these promises. A proposer with a bug may do otherwise. */
function withValue(count: string, { responses }: Poll, { servers }: NarratorContext): Omit<StepCaption, 'weight'> {
  const [highest] = [...responses]
    .flatMap(([acceptor, promise]) => (promise?.accepted ? [{ acceptor, ...(promise.accepted as NamedVote) }] : []))
    .sort(({ ballot: a }, { ballot: b }) => b.round - a.round || servers.indexOf(b.node) - servers.indexOf(a.node));
  if (highest === undefined)
    return { text: `${count}, and may propose any value`, note: 'no promise reports an earlier vote' };
  const note = `${highest.acceptor} reports a vote for it in ballot ${formatBallot(highest.ballot)}`;
  return { text: `${count}, and must propose ${highest.value}`, note };
}

/** An acceptor's response leaves after its write is synced, so the caption appears when the table changes. */
const acceptorNarrator: Narrator = ({ kind, node, message }) => {
  if (kind !== 'send') return;
  const { type, ballot, value } = message as PicturedMessage & NamedVote;
  if (type === 'Promise') return { text: `${node} promises ballot ${formatBallot(ballot)}`, weight: 1 };
  if (type === 'Accepted') return { text: `${node} accepts ${value} in ballot ${formatBallot(ballot)}`, weight: 1 };
  return undefined;
};

function choiceNarrator(context: NarratorContext, acceptors: number): Narrator {
  const votes = new VoteCount();
  const chosen = new Set<unknown>();
  return (event) => {
    const proposal = votes.onEvent(event).find((each) => !chosen.has(each.value) && isChosen(each, acceptors, context));
    if (proposal === undefined) return;
    chosen.add(proposal.value);
    return {
      text: `${proposal.value} is chosen`,
      note: describeChoice(proposal),
      tone: chosen.size > 1 ? 'bad' : 'good',
      weight: 3,
    };
  };
}
