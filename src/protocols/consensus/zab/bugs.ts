import type { BugDefinition } from '../../../core/protocol/definition.ts';
import type { NewLeader, Recency } from './messages.ts';
import { Zab } from './zab.ts';

/** Acknowledges the new leader without waiting for the disk sync. */
class AcknowledgesBeforeDurable extends Zab {
  protected override acknowledgeLeader(): void {
    this.sendUnforced(this.leader!, { type: 'AckNewLeader', epoch: this.epoch, index: this.history.length });
  }
}

/** Prefers the longer history regardless of its epoch. */
class ComparesCounters extends Zab {
  protected override compareHistories(a: Recency, b: Recency): number {
    return a.last.index - b.last.index;
  }
}

/** Accepts updates as soon as discovery completes, without waiting for synchronisation. */
class ProposesTooEarly extends Zab {
  protected override mayBroadcast(): boolean {
    return this.state === 'leading' && this.phase !== 'discovery';
  }
}

/** Delivers the new leader's history before a quorum has stored it. */
class DeliversUncommitted extends Zab {
  protected override adopt(message: NewLeader): void {
    super.adopt(message);
    this.deliverUpTo(this.history.length);
  }
}

/** Loses its accepted epoch on restart. */
class ForgetsAcceptedEpoch extends Zab {
  override onStart(): void {
    this.acceptedEpoch.value = this.currentEpoch.value;
    super.onStart();
  }
}

/** Persists the new epoch before the history of that epoch. */
class EpochBeforeHistory extends Zab {
  protected override adopt(message: NewLeader): void {
    this.currentEpoch.value = message.epoch;
    super.adopt(message);
  }
}

/** Assumes that it is still the leader, as ZooKeeper's own `sync` does. */
class SyncsWithoutQuorum extends Zab {
  protected override confirmedSync(): number {
    return this.latestSync;
  }
}

/** Serves local reads without checking what the client has already seen on other servers. */
class ForgetsWhatClientsSaw extends Zab {
  protected override leastIndexFor(): number {
    return 0;
  }
}

export const zabBugs: readonly BugDefinition[] = [
  {
    name: 'acknowledges-before-durable',
    about: 'A follower acknowledges the new leader before the synchronised history is durable.',
    source: 'Junqueira, Reed & Serafini 2011, phase 2',
    caughtBy: 'committed-is-durable',
    shownBy: 'crashes-while-synchronising',
    node: AcknowledgesBeforeDurable,
  },
  {
    name: 'compares-counters',
    about: 'The election prefers the longer history and ignores epochs.',
    source: 'Junqueira, Reed & Serafini 2011, phase 1. The history with the latest epoch takes precedence.',
    caughtBy: 'most-recent-history',
    shownBy: 'longer-is-not-newer',
    node: ComparesCounters,
  },
  {
    name: 'proposes-too-early',
    about: 'A leader starts broadcasting before a quorum has synchronised with its history.',
    source:
      'Junqueira, Reed & Serafini 2011. Broadcast (phase 3) starts only after synchronisation (phase 2) has finished.',
    caughtBy: 'primary-integrity',
    shownBy: 'crashes-while-synchronising',
    node: ProposesTooEarly,
  },
  {
    name: 'delivers-uncommitted',
    about: 'A follower delivers the synchronised history before it is committed.',
    source:
      'Junqueira, Reed & Serafini 2011, phase 2. A follower delivers the history when it receives the COMMIT-LD message.',
    caughtBy: 'committed-is-durable',
    shownBy: 'leader-crash',
    node: DeliversUncommitted,
  },
  {
    name: 'forgets-accepted-epoch',
    about: 'A server loses its accepted epoch in a crash and can then accept the same epoch from another leader.',
    source: 'Junqueira, Reed & Serafini 2011, phase 1. A follower keeps its accepted epoch (f.p) on stable storage.',
    caughtBy: 'epoch-promise-kept',
    shownBy: 'epoch-promised-twice',
    node: ForgetsAcceptedEpoch,
  },
  {
    name: 'epoch-before-history',
    about:
      'A follower persists the new epoch before the history of that epoch, so a crash between the two writes makes an old history look recent.',
    source:
      'Junqueira, Reed & Serafini 2011, phase 2. A follower updates its current epoch and its history in one atomic step.',
    caughtBy: 'epoch-history-complete',
    shownBy: 'crashes-while-synchronising',
    node: EpochBeforeHistory,
  },
  {
    name: 'syncs-without-quorum',
    about:
      'A leader responds to a sync request without confirming its leadership with a quorum, so later reads can be stale.',
    source: 'Hunt, Konar, Junqueira & Reed 2010. A read that follows a sync operation observes all earlier writes.',
    caughtBy: 'linearizable',
    shownBy: 'deposed-leader-reads',
    node: SyncsWithoutQuorum,
  },
  {
    name: 'forgets-what-clients-saw',
    about: 'A client that switches servers can read a state that is older than one it has already seen.',
    source: 'Hunt, Konar, Junqueira & Reed, "ZooKeeper: Wait-free coordination for Internet-scale systems", 2010',
    caughtBy: 'ordered-sequential-consistency',
    shownBy: 'clients-change-servers',
    node: ForgetsWhatClientsSaw,
  },
];
