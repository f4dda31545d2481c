import type { BugDefinition } from '../../../core/protocol/definition.ts';
import { ForgetfulCell } from '../../../core/protocol/forgetful-cell.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { type Ballot, compareBallots, NO_BALLOT } from '../shared/ballot.ts';
import { Paxos } from './paxos.ts';

/** Keeps the promised ballot in memory, so a restart loses it. */
class PromiseForgotten extends Paxos {
  protected override readonly promised = new ForgetfulCell<Ballot>(NO_BALLOT);
}

/** Proposes its own value regardless of the votes reported in phase 1. */
class OwnValueAlways extends Paxos {
  protected override reportedValue(): string | null {
    return null;
  }
}

/** Adopts the first reported vote instead of the vote with the highest ballot. */
class FirstReportedValue extends Paxos {
  protected override reportedValue(): string | null {
    for (const vote of this.promises.values()) if (vote !== null) return vote.value;
    return null;
  }
}

/** Accepts every proposal without checking its promise. */
class AcceptUnchecked extends Paxos {
  protected override mayAccept(_ballot: Ballot): boolean {
    return true;
  }
}

/** Omits the node ID from ballots and allows the same ballot to be promised twice. */
class BallotWithoutNode extends Paxos {
  protected override ballotOf(round: number): Ballot {
    return { round, node: 0 as NodeId };
  }

  protected override mayPromise(ballot: Ballot): boolean {
    return compareBallots(ballot, this.promised.value) >= 0;
  }
}

/** Does not reset the vote count when it starts a new ballot. */
class VotesAcrossBallots extends Paxos {
  protected override startTally(): void {}
}

/** Treats ⌊n/2⌋ acceptors as a majority. */
class SmallQuorum extends Paxos {
  protected override quorum(): number {
    return Math.max(1, Math.floor(this.acceptors.length / 2));
  }
}

export const paxosBugs: readonly BugDefinition[] = [
  {
    name: 'promise-forgotten',
    about: 'Promises are not persisted, so an acceptor that restarts can accept a lower ballot than it promised.',
    source: 'Lamport 2001, section 2.2. An acceptor remembers its promise "even if it fails and then restarts".',
    caughtBy: 'promise-kept',
    node: PromiseForgotten,
  },
  {
    name: 'own-value-always',
    about: 'A proposer proposes its own value even though an acceptor reported an earlier vote.',
    source: 'Lamport 2001, section 2.2, phase 2 (a), and P2c',
    caughtBy: 'proposal-is-safe',
    node: OwnValueAlways,
  },
  {
    name: 'first-reported-value',
    about: 'A proposer adopts the first reported value instead of the value with the highest ballot.',
    source:
      'Lamport 2001, section 2.2, phase 2 (a). The proposer must use "the value of the highest-numbered proposal among the responses".',
    caughtBy: 'proposal-is-safe',
    node: FirstReportedValue,
  },
  {
    name: 'accept-unchecked',
    about: 'An acceptor accepts proposals without checking the ballot that it promised.',
    source: 'Lamport 2001, P1a and section 2.2, phase 2 (b)',
    caughtBy: 'promise-kept',
    node: AcceptUnchecked,
  },
  {
    name: 'ballot-without-node',
    about: 'Ballots contain no proposer ID and can be promised twice, so two proposers can use the same ballot.',
    source: 'Lamport 2001, section 2.5. Proposers choose their ballot numbers "from disjoint sets of numbers".',
    caughtBy: 'one-value-per-ballot',
    node: BallotWithoutNode,
  },
  {
    name: 'votes-across-ballots',
    about: 'A learner combines votes from different ballots into one quorum.',
    source:
      'Lamport 2001, section 2.2. A value is chosen when "a large enough set of acceptors have accepted it". All of those acceptors must have accepted the same proposal.',
    caughtBy: 'learn-only-chosen',
    node: VotesAcrossBallots,
  },
  {
    name: 'small-quorum',
    about: 'The quorum size is half of the acceptors, rounded down, so two quorums may not intersect.',
    source:
      'Lamport 2001, section 2.2. Paxos relies on the fact that "any two majorities have at least one acceptor in common".',
    caughtBy: 'proposal-is-safe',
    node: SmallQuorum,
  },
];
