import type { BugDefinition } from '../../../core/protocol/definition.ts';
import { ForgetfulCell } from '../../../core/protocol/forgetful-cell.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { type Ballot, compareBallots, NO_BALLOT } from '../shared/ballot.ts';
import type { Command, SlotVote } from './messages.ts';
import { MultiPaxos } from './multi-paxos.ts';

/** Keeps the promised ballot in memory, so a restart loses it. */
class ReplicaForgetsPromise extends MultiPaxos {
  protected override readonly promised = new ForgetfulCell<Ballot>(NO_BALLOT);
}

/** A new leader proposes no-ops regardless of the votes reported in phase 1. */
class LeaderIgnoresVotes extends MultiPaxos {
  protected override settleOpenSlots(_reported: ReadonlyMap<number, Command>): void {
    super.settleOpenSlots(new Map());
  }
}

/** Adopts the first vote reported for a slot instead of the vote with the highest ballot. */
class LeaderTakesFirstVote extends MultiPaxos {
  protected override valueToPropose([first]: readonly SlotVote[]): Command {
    return first!.value;
  }
}

/** Accepts every proposal without checking its promise. */
class ReplicaVotesUnchecked extends MultiPaxos {
  protected override mayAccept(_ballot: Ballot): boolean {
    return true;
  }
}

/** Omits the node ID from ballots and allows the same ballot to be promised twice. */
class SharedBallots extends MultiPaxos {
  protected override ballotOf(round: number): Ballot {
    return { round, node: 0 as NodeId };
  }

  protected override mayPromise(ballot: Ballot): boolean {
    return compareBallots(ballot, this.promised.value) >= 0;
  }
}

/** Treats ⌊n/2⌋ replicas as a majority. */
class HalfIsQuorum extends MultiPaxos {
  protected override quorum(): number {
    return Math.max(1, Math.floor(this.nodes.length / 2));
  }
}

/** Executes chosen commands without waiting for earlier slots. */
class ExecutesPastHoles extends MultiPaxos {
  protected override nextToExecute(): number | null {
    const next = super.nextToExecute();
    if (next !== null || this.ahead.size === 0) return next;
    const beyond = [...this.ahead.keys()].filter((slot) => slot > this.machine.applied);
    return beyond.length === 0 ? null : Math.min(...beyond);
  }
}

/**
 * A leader keeps proposing and voting in its own ballot after it has promised a higher ballot or lost contact with a
 * majority.
 */
class KeepsPhaseTwoRights extends MultiPaxos {
  protected override follow(leader: NodeId | null): void {
    if (this.role === 'leader') this.leader = leader;
    else super.follow(leader);
  }

  protected override hasQuorum(): boolean {
    return true;
  }
}

/** Deletes all votes during compaction, including those in undecided slots. */
class ForgetsOpenVotes extends MultiPaxos {
  protected override forgetUpTo(last: number): void {
    super.forgetUpTo(last);
    for (const slot of [...this.accepted.keys()]) this.accepted.delete(slot);
  }
}

/** A new leader completes the slots that have reported votes but leaves the gaps between them unfilled. */
class LeavesHolesOpen extends MultiPaxos {
  protected override fillsHoles(): boolean {
    return false;
  }
}

const SIMPLE = 'Lamport 2001 ("Paxos Made Simple")';

export const multiPaxosBugs: readonly BugDefinition[] = [
  {
    name: 'promise-forgotten',
    about: 'Promises are not persisted, so a replica that restarts can accept a lower ballot than it promised.',
    source: `${SIMPLE}, section 2.2. An acceptor remembers its promise "even if it fails and then restarts".`,
    caughtBy: 'promise-kept',
    shownBy: 'late-accept-after-restart',
    node: ReplicaForgetsPromise,
  },
  {
    name: 'own-value-always',
    about: 'A new leader proposes no-ops for undecided slots even though acceptors reported votes in them.',
    source: `${SIMPLE}, section 2.2, phase 2 (a), and P2c`,
    caughtBy: 'proposal-is-safe',
    shownBy: 'leader-crash-with-holes',
    node: LeaderIgnoresVotes,
  },
  {
    name: 'first-reported-value',
    about: 'A new leader adopts the first value reported for a slot instead of the value with the highest ballot.',
    source: `${SIMPLE}, section 2.2, phase 2 (a). The proposer must use "the value of the highest-numbered proposal among the responses".`,
    caughtBy: 'proposal-is-safe',
    shownBy: 'highest-ballot-wins',
    node: LeaderTakesFirstVote,
  },
  {
    name: 'accept-unchecked',
    about: 'A replica accepts proposals without checking the ballot that it promised.',
    source: `${SIMPLE}, P1a and section 2.2, phase 2 (b)`,
    caughtBy: 'promise-kept',
    shownBy: 'late-accept-after-restart',
    node: ReplicaVotesUnchecked,
  },
  {
    name: 'ballot-without-node',
    about: 'Ballots contain no node ID and can be promised twice, so two leaders can use the same ballot.',
    source: `${SIMPLE}, section 2.5. Proposers choose their ballot numbers "from disjoint sets of numbers".`,
    caughtBy: 'one-value-per-ballot',
    shownBy: 'rival-candidates',
    node: SharedBallots,
  },
  {
    name: 'small-quorum',
    about: 'The quorum size is half of the replicas, rounded down, so two quorums may not intersect.',
    source: `${SIMPLE}, section 2.2. Paxos relies on the fact that "any two majorities have at least one acceptor in common".`,
    caughtBy: 'learn-only-chosen',
    shownBy: 'isolated-leader',
    node: HalfIsQuorum,
  },
  {
    name: 'executes-past-holes',
    about: 'A replica executes a chosen command before it has learned the commands in earlier slots.',
    source: `${SIMPLE}, section 3. Replicas execute commands in slot order.`,
    caughtBy: 'no-holes-applied',
    shownBy: 'leader-crash-with-holes',
    node: ExecutesPastHoles,
  },
  {
    name: 'keeps-phase-two-rights',
    about: 'A leader that has promised a higher ballot keeps running phase 2 and voting in its old ballot.',
    source: `${SIMPLE}, sections 2.2 and 3. A leader proposes values only in the ballot for which it completed phase 1.`,
    caughtBy: 'promise-kept',
    shownBy: 'isolated-leader',
    node: KeepsPhaseTwoRights,
  },
  {
    name: 'forgets-open-votes',
    about: 'A replica that takes a snapshot deletes all of its votes, including those in undecided slots.',
    source: `${SIMPLE}, section 2.2. An acceptor remembers the highest-numbered proposal that it has ever accepted.`,
    caughtBy: 'vote-retention',
    shownBy: 'lagging-replica',
    node: ForgetsOpenVotes,
  },
  {
    name: 'leaves-holes-open',
    about: 'A new leader does not fill gaps in the log with no-ops, so later commands are never executed.',
    source: `${SIMPLE}, section 3. The leader must "fill the gap immediately by proposing" no-ops.`,
    caughtBy: 'holes-filled',
    shownBy: 'leader-crash-with-holes',
    node: LeavesHolesOpen,
  },
];
