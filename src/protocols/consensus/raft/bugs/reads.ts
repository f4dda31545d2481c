import type { Request } from '../../../../core/models/client.ts';
import type { BugDefinition } from '../../../../core/protocol/definition.ts';
import { Raft } from '../raft.ts';
import { Reads } from '../reads.ts';

/** Serves reads from its own state for as long as it considers itself the leader. */
class LocalReads extends Raft {
  override readonly reads = new (class extends Reads {
    override answersWithoutLog(request: Request): boolean {
      return this.raft.log.length >= this.raft.termStart && this.raft.machine.isRead(request);
    }

    protected override isReady({ index }: { readonly index: number }): boolean {
      return index <= this.raft.machine.applied;
    }
  })(this);
}

/** Assumes that it holds a read lease for as long as it considers itself the leader. */
class LeaseByRole extends Raft {
  override readonly reads = new (class extends Reads {
    protected override holdsLease(): boolean {
      return this.raft.role === 'leader';
    }
  })(this);
}

/** Measures the lease on the wall clock instead of the monotonic clock. */
class WallClockLease extends Raft {
  override readonly reads = new (class extends Reads {
    protected override leaseClock(): number {
      return this.host.wallClock();
    }
  })(this);
}

/** Serves a read as soon as a majority confirms leadership, without waiting for the read index to be applied. */
class ReadsBeforeApplied extends Raft {
  override readonly reads = new (class extends Reads {
    protected override isReady({ round }: { readonly round: number }, confirmed: number): boolean {
      return round <= confirmed;
    }
  })(this);
}

/** Grants votes right after hearing from a leader, although that leader may still hold a lease. */
class VotesInsideLease extends Raft {
  override heardFromLeaderLately(): boolean {
    return false;
  }
}

export const readBugs: readonly BugDefinition[] = [
  {
    name: 'lease-by-role',
    about: 'If `reads` is `lease`, a server serves reads for as long as it believes that it is the leader.',
    source: 'Ongaro, thesis 2014, section 6.4.1',
    caughtBy: 'lease-exclusive',
    shownBy: 'lease-reads',
    node: LeaseByRole,
  },
  {
    name: 'wall-clock-lease',
    about: 'If `reads` is `lease`, the leader measures its lease on the wall clock, which can jump.',
    source: 'Ongaro, thesis 2014, section 6.4.1. Leases assume that clock drift is bounded.',
    caughtBy: 'lease-exclusive',
    shownBy: 'lease-reads',
    node: WallClockLease,
  },
  {
    name: 'reads-before-applied',
    about: 'If `reads` is `read-index`, the leader serves a read before it has applied the log up to the read index.',
    source: 'Ongaro, thesis 2014, section 6.4, step 4',
    caughtBy: 'linearizable',
    shownBy: 'index-reads',
    node: ReadsBeforeApplied,
  },
  {
    name: 'votes-inside-lease',
    about:
      'If `reads` is `lease`, followers elect a new leader before the lease expires, so the old leader serves stale reads.',
    source: 'Ongaro, thesis 2014, sections 6.4.1 and 4.2.3',
    caughtBy: 'lease-exclusive',
    shownBy: 'lease-overlap',
    node: VotesInsideLease,
  },
  {
    name: 'local-reads',
    about: 'The leader serves reads from its own state, without confirming that it is still the leader.',
    source: 'Ongaro, thesis 2014, section 6.4',
    caughtBy: 'linearizable',
    shownBy: 'split-brain',
    node: LocalReads,
  },
];
