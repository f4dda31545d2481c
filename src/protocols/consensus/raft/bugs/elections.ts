import type { BugDefinition } from '../../../../core/protocol/definition.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { Raft } from '../raft.ts';

/** Counts replies instead of voters, so a duplicated reply counts as two votes. */
class VotesNotASet extends Raft {
  private replies = 0;

  override becomeCandidate(transfer?: boolean): void {
    this.replies = 0;
    super.becomeCandidate(transfer);
  }

  override countVote(from: NodeId): void {
    if (from === this.id) this.votes.add(from);
    else this.replies += 1;
    if (this.votes.size + this.replies >= this.quorum) this.becomeLeader();
  }
}

/** Skips the check that the candidate's log is up to date. */
class GrantsAnyLog extends Raft {
  override isUpToDate(): boolean {
    return true;
  }
}

/** A witness grants its vote without comparing logs, as though it stored no positions either. */
class WitnessGrantsAnyLog extends Raft {
  override isUpToDate(lastLogIndex: number, lastLogTerm: number): boolean {
    return this.options.witness || super.isUpToDate(lastLogIndex, lastLogTerm);
  }
}

/** Treats half of the servers as a majority. */
class QuorumTooSmall extends Raft {
  override get quorum(): number {
    return Math.floor(this.members.length / 2);
  }
}

/** Uses the same election timeout on every server, which causes repeated split votes. */
class TimeoutNotRandomised extends Raft {
  override electionDelay(): number {
    return this.electionTimeout.min;
  }
}

/** Resets the election timer on every incoming message. */
class TimerResetByAnyMessage extends Raft {
  override adoptTerm(term: number): void {
    super.adoptTerm(term);
    if (this.role !== 'leader') this.resetElectionTimer();
  }
}

export const electionBugs: readonly BugDefinition[] = [
  {
    name: 'votes-not-a-set',
    about: 'A candidate counts replies instead of voters, so a duplicated reply counts as a second vote.',
    source: 'Ongaro & Ousterhout 2014, section 5.2. A candidate needs votes "from a majority of the servers".',
    caughtBy: 'elected-by-majority',
    shownBy: 'duplicated-votes',
    node: VotesNotASet,
  },
  {
    name: 'grants-any-log',
    about: 'A server votes for a candidate whose log is less up to date than its own.',
    source: 'Ongaro & Ousterhout 2014, section 5.4.1',
    caughtBy: 'leader-completeness',
    shownBy: 'diverging-logs',
    node: GrantsAnyLog,
  },
  {
    name: 'quorum-too-small',
    about: 'The quorum size is half of the servers, rounded down, instead of a majority.',
    source:
      'Ongaro & Ousterhout 2014, section 5.3. An entry is committed once it is stored on "a majority of the servers".',
    caughtBy: 'committed-is-durable',
    shownBy: 'minority-partition',
    node: QuorumTooSmall,
  },
  {
    name: 'timeout-not-randomised',
    about: 'All servers use the same election timeout, so split votes repeat indefinitely.',
    source: 'Ongaro & Ousterhout 2014, section 5.2. Raft uses "randomized election timeouts" to make split votes rare.',
    caughtBy: 'progress',
    shownBy: 'split-votes',
    node: TimeoutNotRandomised,
  },
  {
    name: 'timer-reset-by-any-message',
    about:
      'Every Raft message resets the election timer, including messages from deposed leaders and rival candidates.',
    source:
      'Ongaro & Ousterhout 2014, Figure 2, Followers. A follower resets its election timer only when it grants a vote or receives an "AppendEntries RPC from current leader".',
    caughtBy: 'progress',
    shownBy: 'stale-leader',
    node: TimerResetByAnyMessage,
  },
  {
    name: 'witness-grants-any-log',
    about:
      'If `witness` is set, a witness votes for a candidate that lacks entries which the witness has acknowledged.',
    source:
      'Ongaro & Ousterhout 2014, section 5.4.1. Every server that counts towards a commit must compare logs when it votes.',
    caughtBy: 'leader-completeness',
    shownBy: 'witness-ahead',
    // A correct cluster also stops while only its witness has the latest entries.
    huntedWith: { options: { n2: { witness: true } }, expect: { eventually: [] } },
    node: WitnessGrantsAnyLog,
  },
];
