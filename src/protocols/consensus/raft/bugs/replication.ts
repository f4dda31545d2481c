import type { BugDefinition } from '../../../../core/protocol/definition.ts';
import { ReplicatedMachine } from '../../../../core/protocol/replicated-machine.ts';
import type { Entry } from '../messages.ts';
import { Raft } from '../raft.ts';

/** Commits any entry that is stored on a majority, regardless of its term. */
class CommitsEarlierTerms extends Raft {
  override mayCommit(_index: number): boolean {
    return true;
  }
}

/** Truncates the log after prevLogIndex even if there is no conflict. */
class TruncatesAlways extends Raft {
  override storeEntries(prevLogIndex: number, entries: readonly Entry[]): void {
    if (this.log.length > prevLogIndex) this.truncateFrom(prevLogIndex + 1);
    for (const entry of entries) this.append(entry);
  }
}

/** Treats a heartbeat as an instruction to truncate the log after prevLogIndex. */
class HeartbeatTruncates extends Raft {
  override storeEntries(prevLogIndex: number, entries: readonly Entry[]): void {
    if (entries.length === 0 && this.log.length > prevLogIndex) this.truncateFrom(prevLogIndex + 1);
    else super.storeEntries(prevLogIndex, entries);
  }
}

/** Skips the prevLogTerm check. */
class IgnoresPreviousTerm extends Raft {
  override containsPrevious(prevLogIndex: number): boolean {
    return prevLogIndex <= this.log.length;
  }
}

/** Scans forward from the first uncommitted entry and stops at an entry from an earlier term. */
class StopsAtEarlierTerm extends Raft {
  override mayCommit(index: number): boolean {
    return this.termAt(this.commitIndex + 1) === this.currentTerm.value && super.mayCommit(index);
  }
}

/** Applies every copy of a retried command. */
class NoDeduplication extends Raft {
  override machine = new ForgetfulMachine(this.host);
}

class ForgetfulMachine extends ReplicatedMachine {
  protected override resultOf(): undefined {
    return undefined;
  }
}

export const replicationBugs: readonly BugDefinition[] = [
  {
    name: 'commits-earlier-terms',
    about: 'A leader commits entries from earlier terms by counting replicas.',
    source: 'Ongaro & Ousterhout 2014, section 5.4.2 and Figure 8',
    caughtBy: 'committed-is-durable',
    shownBy: 'figure-8-overwritten',
    node: CommitsEarlierTerms,
  },
  {
    name: 'truncates-always',
    about:
      'A follower truncates its log after prevLogIndex on every AppendEntries, so a delayed request deletes entries ' +
      'that the follower has already acknowledged.',
    source:
      'Ongaro & Ousterhout 2014, Figure 2, AppendEntries step 3. A follower truncates its log only "if an existing entry conflicts" with a new one.',
    caughtBy: 'committed-is-durable',
    shownBy: 'lossy-network-with-restarts',
    node: TruncatesAlways,
  },
  {
    name: 'heartbeat-truncates',
    about: 'A follower truncates its log after prevLogIndex when it receives an empty AppendEntries.',
    source:
      'Ongaro & Ousterhout 2014, Figure 2, AppendEntries step 3. A follower truncates its log only "if an existing entry conflicts" with a new one.',
    caughtBy: 'committed-is-durable',
    shownBy: 'diverging-logs',
    node: HeartbeatTruncates,
  },
  {
    name: 'ignores-previous-term',
    about: 'A follower appends entries without checking prevLogTerm.',
    source: 'Ongaro & Ousterhout 2014, Figure 2, AppendEntries step 2',
    caughtBy: 'log-matching',
    shownBy: 'diverging-logs',
    node: IgnoresPreviousTerm,
  },
  {
    name: 'stops-at-earlier-term',
    about: 'A leader stops committing when it finds an uncommitted entry from an earlier term.',
    source:
      'Ongaro & Ousterhout 2014, Figure 2, "Rules for Servers". See the rule for leaders that begins "if there exists an N".',
    caughtBy: 'progress',
    shownBy: 'leader-crash',
    node: StopsAtEarlierTerm,
  },
  {
    name: 'no-deduplication',
    about: 'A retried command that appears twice in the log is applied twice.',
    source: 'Ongaro & Ousterhout 2014, section 8; thesis, section 6.3',
    caughtBy: 'exactly-once',
    shownBy: 'lossy-network-with-restarts',
    node: NoDeduplication,
  },
];
