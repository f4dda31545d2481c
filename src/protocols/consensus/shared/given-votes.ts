import type { Cluster, WrittenBallot, WrittenVote } from '../../../core/protocol/examples.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { type Ballot, compareBallots, isSameBallot, NO_BALLOT } from './ballot.ts';
import { quorumOf } from './quorums.ts';
import { highestVote, type Vote } from './vote.ts';

/** The built-in acceptors follow this rule. In the paper, only a prepare request raises the promise. */
const VOTE_IS_PROMISE = 'accepting a ballot also promises it';

/** The rules from which the invariants follow. */
export const PAXOS_RULES = `Paxos Made Simple, with splitbrain's added rule that ${VOTE_IS_PROMISE}`;

/** An acceptor's promise, and its last vote in one instance. */
export interface GivenAcceptor {
  readonly id: number;
  readonly name: string;
  readonly promised: Ballot;
  readonly accepted: Vote<string> | null;
}

/** Completes the ballots that are written as plain rounds. */
export class GivenBallots {
  private readonly votes: readonly WrittenVote[];
  /** The ballots that name their proposers, highest first. */
  private readonly named: readonly Ballot[];
  private readonly proposerOf: (round: number) => NodeId;
  private readonly assigned: ReadonlyMap<WrittenVote, NodeId>;

  /**
   * @param proposerOf chooses the proposer of a round if no ballot names one
   * @param assigned the proposers of some votes in plain rounds
   */
  constructor(
    promises: readonly (WrittenBallot | undefined)[],
    votes: readonly WrittenVote[],
    proposerOf: (round: number) => NodeId,
    assigned: ReadonlyMap<WrittenVote, NodeId> = new Map(),
  ) {
    this.assigned = assigned;
    this.votes = votes;
    this.proposerOf = proposerOf;
    const ballots = [
      ...promises,
      ...votes.map(({ ballot }) => ballot),
      ...[...assigned].map(([{ ballot }, node]) => ({ ...ballot, node })),
    ];
    this.named = ballots
      .filter((each): each is Ballot => each?.node !== undefined)
      .sort((a, b) => compareBallots(b, a));
  }

  /** A plain round means the highest ballot of that round, which constrains the votes least. */
  ballot({ round, node }: WrittenBallot): Ballot {
    if (round === 0) return NO_BALLOT;
    return { round, node: node ?? this.named.find((each) => each.round === round)?.node ?? this.proposerOf(round) };
  }

  /** A vote in a plain round belongs to the ballot of that round that has the same value. */
  vote(written: WrittenVote): Vote<string> {
    const { value } = written;
    const { round, node = this.assigned.get(written) } = written.ballot;
    const ofRound = this.votes.filter(({ ballot }) => ballot.round === round && ballot.node !== undefined);
    const proposer = node ?? ofRound.find((each) => each.value === value)?.ballot.node;
    return { ballot: this.ballot({ round, ...(proposer !== undefined && { node: proposer }) }), value };
  }

  /** An omitted promise is the highest accepted ballot, because a quorum must have promised that ballot. */
  promise(written: WrittenBallot | undefined): Ballot {
    return this.ballot(written ?? highestVote(this.votes.map((vote) => this.vote(vote)))?.ballot ?? NO_BALLOT);
  }
}

/** The number of ways to assign proposers to plain rounds up to which all are tried. */
const MOST_ASSIGNMENTS = 1024;

export interface BrokenInvariant {
  readonly reason: string;
  /** A clause that names a rule on which the invariant depends, and which the paper does not have. */
  readonly condition?: string;
}

interface WrittenBallots {
  readonly promises: readonly (WrittenBallot | undefined)[];
  readonly votes: readonly WrittenVote[];
  readonly proposerOf: (round: number) => NodeId;
}

interface CompletedBallots {
  readonly ballots: GivenBallots;
  readonly impossible: string | null;
  readonly wrongDefault: string | null;
  readonly defaults: readonly string[];
  readonly conditions: readonly string[];
}

/**
 * Completes the ballots so that they break no invariant, if that is possible. Where some ballot of a round names its
 * proposer, a vote in that plain round may belong to any proposer. Any other plain round is a single ballot.
 *
 * @param brokenBy returns an invariant that the completed ballots break
 */
export function completeBallots(
  { promises, votes, proposerOf }: WrittenBallots,
  cluster: Cluster,
  brokenBy: (ballots: GivenBallots) => BrokenInvariant | undefined,
): CompletedBallots {
  const named = [...promises, ...votes.map(({ ballot }) => ballot)].filter((ballot) => ballot?.node !== undefined);
  const plain = votes.filter(({ ballot }) => ballot.node === undefined);
  const open = plain.filter(({ ballot }) => named.some((each) => each!.round === ballot.round));
  const fitting = (ballots: GivenBallots): CompletedBallots => {
    const inWords = (vote: WrittenVote) =>
      `${vote.value} in ${vote.ballot.round} is in ${ballotInWords(ballots.vote(vote).ballot, cluster)}`;
    const defaults = [...new Set(open.map(inWords))];
    const conditions = defaults.map((each) => `if ${each}`);
    return { ballots, impossible: null, wrongDefault: null, defaults, conditions };
  };
  const usual = new GivenBallots(promises, votes, proposerOf);
  const broken = brokenBy(usual);
  if (broken === undefined) return fitting(usual);
  const proposers = cluster.servers.flatMap(({ role }, id) =>
    role === null || role === 'proposer' ? (id as NodeId) : [],
  );
  const assignments = open.reduce((count) => count * proposers.length, 1);
  if (assignments > MOST_ASSIGNMENTS) return { ...fitting(usual), wrongDefault: broken.reason };
  for (const assigned of assignmentsOf(open, proposers)) {
    const ballots = new GivenBallots(promises, votes, proposerOf, assigned);
    if (brokenBy(ballots) === undefined) return fitting(ballots);
  }
  const remark = open.length > 0 ? '; no other choice of the omitted proposers fits either' : '';
  const conditions = broken.condition === undefined ? [] : [broken.condition];
  return { ...fitting(usual), impossible: broken.reason + remark, conditions };
}

function* assignmentsOf(
  [vote, ...rest]: readonly WrittenVote[],
  proposers: readonly NodeId[],
): Iterable<ReadonlyMap<WrittenVote, NodeId>> {
  if (vote === undefined) {
    yield new Map();
    return;
  }
  for (const others of assignmentsOf(rest, proposers)) {
    for (const proposer of proposers) yield new Map(others).set(vote, proposer);
  }
}

/** A state that cannot occur in one ballot for each round may occur with several proposers. */
export function premisesOf(votes: readonly WrittenVote[]): readonly string[] {
  const isPlain = votes.some(({ ballot }) => ballot.node === undefined);
  return isPlain ? ['a round in which no proposer is named is one ballot; write 5.1 and 5.2 for two'] : [];
}

export function ballotInWords({ round, node }: Ballot, { servers }: Cluster): string {
  return round === 0 ? 'no ballot' : `ballot (${round}, ${servers[node]!.name})`;
}

/** Lists the invariants of one instance that the acceptors break. */
export function* brokenByVotes(acceptors: readonly GivenAcceptor[], cluster: Cluster): Iterable<BrokenInvariant> {
  const quorum = quorumOf(1, cluster.options, acceptors.length);
  const nameOf = (ballot: Ballot) => ballotInWords(ballot, cluster);
  const votes = acceptors.flatMap(({ accepted }) => accepted ?? []);
  for (const { name, promised, accepted } of acceptors) {
    if (accepted === null) continue;
    const { ballot, value } = accepted;
    const vote = `${name} accepted ${value} in ${nameOf(ballot)}`;
    if (ballot.round === 0) yield { reason: `${name} accepted ${value} in ballot 0, but ballots start at 1` };
    if (compareBallots(ballot, promised) > 0)
      yield {
        reason: `${vote} and has promised ${nameOf(promised)}, but ${VOTE_IS_PROMISE}`,
        condition: `if, as in splitbrain, ${VOTE_IS_PROMISE}`,
      };
    const promisers = promisersOf(ballot, acceptors).length;
    if (promisers < quorum)
      yield {
        reason: `${vote}, which needs ${quorum} promises, but only ${promisers} of the acceptors promised that ballot or a higher one`,
      };
    for (const rival of votes.filter((each) => each.value !== value)) {
      const order = compareBallots(rival.ballot, ballot);
      if (order === 0)
        yield { reason: `${vote}, and another acceptor accepted ${rival.value}, but a ballot has only one value` };
      if (order < 0 && acceptors.filter((each) => mayHaveSkipped(each, rival.ballot)).length < quorum)
        yield {
          reason: `${vote}, but every quorum of promises after ${nameOf(rival.ballot)} reports ${rival.value}, which the proposer must adopt`,
        };
    }
  }
}

function promisersOf(ballot: Ballot, acceptors: readonly GivenAcceptor[]): readonly GivenAcceptor[] {
  return acceptors.filter(({ promised }) => compareBallots(promised, ballot) >= 0);
}

/** Whether an acceptor can have promised a higher ballot without voting in this one. */
function mayHaveSkipped({ promised, accepted }: GivenAcceptor, ballot: Ballot): boolean {
  return compareBallots(promised, ballot) > 0 && (accepted === null || !isSameBallot(accepted.ballot, ballot));
}

/**
 * Describes a history of one instance in which the ballots run in order, and each acceptor casts only its given vote.
 * Returns null if there is none, although a history with further votes may exist.
 */
export function historyOfVotes(acceptors: readonly GivenAcceptor[], cluster: Cluster): readonly string[] | null {
  const quorum = quorumOf(1, cluster.options, acceptors.length);
  const votes = acceptors.flatMap(({ accepted }) => accepted ?? []).sort((a, b) => compareBallots(a.ballot, b.ballot));
  const names = (some: readonly GivenAcceptor[]) => some.map(({ name }) => name).join(', ');
  const events: string[] = [];
  for (const [at, { ballot, value }] of votes.entries()) {
    if (at > 0 && isSameBallot(votes[at - 1]!.ballot, ballot)) continue;
    const reportOf = ({ accepted }: GivenAcceptor) =>
      accepted !== null && compareBallots(accepted.ballot, ballot) < 0 ? accepted : null;
    const rankOf = (acceptor: GivenAcceptor) => reportOf(acceptor)?.ballot ?? NO_BALLOT;
    const highestFirst = promisersOf(ballot, acceptors).toSorted((a, b) => compareBallots(rankOf(b), rankOf(a)));
    const first = highestFirst.findIndex((each) => (reportOf(each)?.value ?? value) === value);
    const promisers = first < 0 ? [] : highestFirst.slice(first, first + quorum);
    if (promisers.length < quorum) return null;
    const report =
      reportOf(promisers[0]!) === null ? 'no vote is reported' : `the highest reported vote is for ${value}`;
    const voters = acceptors.filter(({ accepted }) => accepted !== null && isSameBallot(accepted.ballot, ballot));
    events.push(
      `In ${ballotInWords(ballot, cluster)}, ${names(promisers)} promise, and ${report}; ${value} is accepted by ${names(voters)}.`,
    );
  }
  return [...events, 'Every other promise comes from a ballot that ends before any vote.'];
}
