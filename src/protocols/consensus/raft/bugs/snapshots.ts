import type { BugDefinition } from '../../../../core/protocol/definition.ts';
import type { Snapshot } from '../messages.ts';
import { Raft } from '../raft.ts';
import { Snapshots } from '../snapshots.ts';

/** Overwrites currentTerm with the term of the snapshot's last entry. */
class SnapshotOverwritesTerm extends Raft {
  override readonly snapshots = new (class extends Snapshots {
    protected override install(snapshot: Snapshot): void {
      super.install(snapshot);
      this.raft.currentTerm.value = snapshot.lastTerm;
    }
  })(this);
}

/** Installs a snapshot even if the state machine is already ahead of it. */
class StaleSnapshotAccepted extends Raft {
  override readonly snapshots = new (class extends Snapshots {
    protected override isStale(): boolean {
      return false;
    }

    protected override install(snapshot: Snapshot): void {
      const { machine } = this.raft;
      const before = machine.applied;
      super.install(snapshot);
      machine.applied = Math.max(before, machine.applied);
    }
  })(this);
}

export const snapshotBugs: readonly BugDefinition[] = [
  {
    name: 'snapshot-overwrites-term',
    about: 'A follower that installs a snapshot sets currentTerm to the term of the snapshot, so its term decreases.',
    source:
      'Ongaro & Ousterhout 2014, Figures 2 and 13. The lastIncludedTerm field is the "term of lastIncludedIndex", not the current term.',
    caughtBy: 'vote-durability',
    shownBy: 'late-snapshot',
    node: SnapshotOverwritesTerm,
  },
  {
    name: 'stale-snapshot-accepted',
    about: 'A delayed snapshot rolls back the state machine, so the commands applied after that snapshot are lost.',
    source:
      'Ongaro & Ousterhout 2014, section 7. If a follower receives a snapshot that describes "a prefix of its log", the follower keeps the entries after that prefix.',
    caughtBy: 'linearizable',
    shownBy: 'late-snapshot',
    node: StaleSnapshotAccepted,
  },
];
