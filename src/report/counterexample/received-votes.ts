import type { PicturedMessage } from '../../core/protocol/picture.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';

type Message = Partial<PicturedMessage>;

interface Cast {
  readonly vote: TraceRow;
  /** The message to which the vote responds. */
  readonly request: Message;
}

const PRE_VOTE = /pre.?vote/i;

/** Whether a message grants a vote, in the form of Multi-Paxos, of Zab or of any Raft. */
function isGrant({ type = '', isNew, granted }: Message): boolean {
  if (type === 'AckEpoch') return isNew === true;
  return type === 'Promise' || (granted === true && !PRE_VOTE.test(type));
}

/** A promise repeats the ballot of its request, and other grants name the epoch. */
function reports({ ballot, term, epoch }: Message, { vote, request }: Cast): boolean {
  if (ballot === undefined) return (term ?? epoch) === vote.epoch;
  return JSON.stringify(ballot) === JSON.stringify(request.ballot);
}

const candidacyOf = (candidate: unknown, epoch: unknown) => `${epoch} ${candidate}`;

/**
 * Follows each vote to its candidate. A vote can be lost in a crash or in the network, or arrive after the election,
 * so it counts only once the candidate has received the response that grants it.
 */
export class ReceivedVotes {
  /** The votes of each node for other nodes. */
  private readonly cast = new Map<unknown, Cast[]>();
  private readonly lastReceived = new Map<unknown, Message>();
  /** The candidacies for which another node has voted. */
  private readonly supported = new Set<string>();
  private readonly voters = new Map<string, readonly string[]>();

  follow(row: TraceRow): void {
    if (row.kind === 'vote') this.onVote(row);
    else if (row.kind === 'deliver') this.onDeliver(row);
  }

  /** Returns no voters if they are not known, as in a protocol whose responses have another form. */
  votersFor(candidate: unknown, epoch: unknown): readonly string[] {
    const candidacy = candidacyOf(candidate, epoch);
    const voters = this.voters.get(candidacy) ?? [];
    const hasNoKnownResponse = voters.every((voter) => voter === candidate);
    return hasNoKnownResponse && this.supported.has(candidacy) ? [] : voters;
  }

  private onVote(vote: TraceRow): void {
    const { node, candidate, epoch } = vote;
    const candidacy = candidacyOf(candidate, epoch);
    // A candidate that has forgotten its epoch in a crash begins to count again.
    if (candidate === node) this.voters.set(candidacy, [String(node)]);
    else {
      this.supported.add(candidacy);
      this.cast.getOrInsert(node, []).push({ vote, request: this.lastReceived.get(node) ?? {} });
    }
  }

  private onDeliver({ node, from, message }: TraceRow): void {
    const received = message ?? {};
    this.lastReceived.set(node, received);
    if (!isGrant(received)) return;
    const cast = this.cast.get(from)?.findLast((each) => each.vote.candidate === node && reports(received, each));
    if (cast === undefined) return;
    const candidacy = candidacyOf(node, cast.vote.epoch);
    const voters = new Set(this.voters.get(candidacy)).add(String(from));
    this.voters.set(candidacy, [...voters].sort());
  }
}
