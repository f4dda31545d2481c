import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, Microseconds, NodeId } from '../../../../core/sim/message.ts';
import { type Ballot, compareBallots, NO_BALLOT } from '../ballot.ts';
import type { Given } from '../observations.ts';
import { VOTED } from './subjects.ts';
import { type CastVote, VotesCast, type VoteWatcher } from './votes-cast.ts';
import { ballotName, describeVote, momentOf } from './wording.ts';

/** A message that carries a ballot. */
type OfBallot = Message & { readonly ballot: Ballot };

/** @internal */
export class PromiseKept implements Listener, VoteWatcher {
  private readonly context: PropertyContext;
  /** The highest ballot that each server has promised, across restarts. */
  private readonly promised: Ballot[];
  /** When each server made that promise, and whether the promise was implied by a vote. */
  private readonly promisedUs: Microseconds[] = [];
  private readonly byVote: boolean[] = [];
  /** The given promises that take effect after the given vote of their acceptor, which came first. */
  private readonly afterVote: (Ballot | undefined)[] = [];
  /** True if a proposer promises its own ballot implicitly, without a Promise message. */
  private readonly promisesOwn: boolean;

  constructor(context: PropertyContext, promisesOwn: boolean) {
    this.context = context;
    this.promisesOwn = promisesOwn;
    this.promised = eachOf(context.world.servers, () => NO_BALLOT);
  }

  onSend(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Promise' && (type !== 'Prepare' || !this.promisesOwn)) return;
    this.promise(from, (message as OfBallot).ballot);
  }

  onPaxosGiven(node: NodeId, { promised, accepted }: Given): void {
    if (accepted === null) this.promise(node, promised);
    else this.afterVote[node] = promised;
  }

  promise(server: NodeId, ballot: Ballot): void {
    if (compareBallots(ballot, this.promised[server]!) > 0) this.notePromise(server, ballot, false);
  }

  private notePromise(server: NodeId, ballot: Ballot, byVote: boolean): void {
    this.promised[server] = ballot;
    this.promisedUs[server] = this.context.world.now();
    this.byVote[server] = byVote;
  }

  voteCast(vote: CastVote): void {
    this.check(vote);
    // A vote implies a promise. Otherwise, a late vote in a lower ballot would overwrite the higher vote, and the next
    // proposer would never learn of the higher vote.
    if (compareBallots(vote.ballot, this.promised[vote.acceptor]!) > 0)
      this.notePromise(vote.acceptor, vote.ballot, true);
    const given = this.afterVote[vote.acceptor];
    if (given !== undefined) this.promise(vote.acceptor, given);
  }

  check(vote: CastVote): void {
    const promised = this.promised[vote.acceptor]!;
    if (compareBallots(vote.ballot, promised) < 0) this.report(vote, promised);
  }

  private report(vote: CastVote, promised: Ballot): void {
    const { world } = this.context;
    const earlier = this.byVote[vote.acceptor]! ? 'voted in' : 'promised';
    reportViolation(
      this.context,
      [vote.acceptor],
      {
        text: `${describeVote(world, vote)} of instance ${vote.slot}, after it had ${earlier} ${ballotName(world, promised)}.`,
        indexes: [vote.slot],
        ballots: [promised, vote.ballot],
      },
      world.now(),
      () => [{ node: vote.acceptor, atUs: this.promisedUs[vote.acceptor]! }, momentOf(vote)],
    );
  }
}

/**
 * @param promisesOwn true if each proposer is also an acceptor and promises its own ballot without sending itself a
 * message
 */
export function promiseKept({ promisesOwn }: { readonly promisesOwn: boolean }): PropertyDefinition {
  return {
    name: 'promise-kept',
    about:
      'After an acceptor has promised a ballot or voted in it, it never votes in a lower ballot, even across restarts.',
    source:
      'Lamport, "Paxos Made Simple", 2001, P1a and section 2.2: "a promise never again to accept"; Lamport\'s TLA+ specification of Paxos, in which a vote ' +
      'also raises the promised ballot',
    subject: VOTED,
    create(context) {
      const promises = new PromiseKept(context, promisesOwn);
      context.shared('votes cast', (world) => new VotesCast(world, context.options)).watchVotes(promises);
      return promises;
    },
  };
}
