import type { BugDefinition } from '../../../core/protocol/definition.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Claim, HandOff, Held, Query } from './messages.ts';
import { Replica } from './replica.ts';
import type { Entry } from './versions.ts';

/** Returns the result of a read without writing it back to a quorum first. */
class NoWriteBack extends Replica {
  protected override mustWriteBack(): boolean {
    return false;
  }
}

/** Compares versions by number only, so if two writes have the same number, the first to arrive wins. */
class VersionsWithoutWriter extends Replica {
  protected override isNewer(entry: Entry, than: Entry | undefined): boolean {
    return than === undefined || entry.number > than.number;
  }
}

/** Derives the new version number from the first response only. */
class UsesFirstResponse extends Replica {
  protected override nextNumber(answers: readonly Held[]): number {
    return super.nextNumber(answers.slice(0, 1));
  }
}

/** Counts first-phase responses towards the second-phase quorum. */
class PhasesMixed extends Replica {
  protected override store(operation: Parameters<Replica['store']>[0], entry: Entry): void {
    const answers = [...operation.answers];
    super.store(operation, entry);
    for (const [replica, answer] of answers.slice(1)) operation.answers.set(replica, answer);
  }
}

/** Grants a coordinator the right to choose a write's version (the claim) before persisting that decision. */
class ClaimsNotForced extends Replica {
  protected override claim(coordinator: NodeId, operation: number, write: NonNullable<Query['write']>): Claim {
    const { session, sequence } = write;
    const known = this.claims.get(session);
    if (known !== undefined && known.sequence >= sequence) return known;
    const claim = { sequence, coordinator, operation, number: null };
    this.claims.setUnforced(session, claim);
    return claim;
  }
}

/** Chooses the version of a write as soon as a single replica has granted this coordinator the right to do so. */
class ChoosesTooSoon extends Replica {
  protected override claimsNeeded(): number {
    return 1;
  }
}

/** Grants the right to choose a write's version to every coordinator that asks for it. */
class RetryWritesAgain extends Replica {
  protected override claim(coordinator: NodeId, operation: number, write: NonNullable<Query['write']>): Claim {
    return { sequence: write.sequence, coordinator, operation, number: null };
  }
}

/** Restarts operation numbers at 1 after a crash. */
class CountsFromOne extends Replica {
  protected override nextOperation(): number {
    return this.latest + 1;
  }
}

/** Acknowledges a hinted handoff before the delivered write is durable. */
class TakesOverUnforced extends Replica {
  override onHandOff(from: NodeId, { hint, key, entry }: HandOff): void {
    this.keep(key, entry);
    this.sendUnforced(from, { type: 'HandedOff', hint, entry });
  }
}

/** Skips read repair. */
class SkipsReadRepair extends Replica {
  protected override repair(): void {}
}

/** Does not resume hinted handoff after a restart. */
class HintsLeftBehind extends Replica {
  override onStart(): void {}
}

/** Stores every write that arrives, as if messages were never reordered. */
class TakesOlder extends Replica {
  protected override isNewer(): boolean {
    return true;
  }
}

const sharing = 'Attiya, Bar-Noy & Dolev, "Sharing Memory Robustly in Message-Passing Systems", 1995';

const logging = 'Guerraoui & Levy, "Robust Emulations of Shared Memory in a Crash-Recovery Model", 2004';

export const quorumBugs: readonly BugDefinition[] = [
  {
    name: 'no-write-back',
    about: 'A read returns a value that only one replica may hold, so a later read can return an older value.',
    source: `${sharing}: a reader writes back the value that it returns`,
    caughtBy: 'held-by-quorum',
    shownBy: 'new-old-inversion',
    node: NoWriteBack,
  },
  {
    name: 'versions-without-writer',
    about: 'Versions have no writer ID, so replicas disagree about two concurrent writes with the same number.',
    source:
      'Lynch & Shvartsman, "Robust Emulation of Shared Memory Using Dynamic Quorum-Acknowledged Broadcasts", 1997: multi-writer tags',
    caughtBy: 'replies-are-durable',
    shownBy: 'random-faults',
    node: VersionsWithoutWriter,
  },
  {
    name: 'believes-the-first',
    about:
      'A writer derives its version from the first response alone. If that replica is stale, the write is ordered before a value that it should replace.',
    source: 'Gifford, "Weighted Voting for Replicated Data", 1979: a quorum has the latest version number',
    caughtBy: 'real-time-version-order',
    shownBy: 'random-faults',
    node: UsesFirstResponse,
  },
  {
    name: 'phases-mixed',
    about:
      'Responses from the first phase are counted towards the second-phase quorum, so a write is acknowledged before a quorum has stored it.',
    source: sharing,
    caughtBy: 'held-by-quorum',
    node: PhasesMixed,
  },
  {
    name: 'claims-not-forced',
    about:
      "A replica grants a coordinator the right to choose a write's version before persisting that decision. After a crash, the replica grants the same right to a different coordinator.",
    source: `${logging}: what must be logged`,
    caughtBy: 'one-claim-per-write',
    node: ClaimsNotForced,
  },
  {
    name: 'chooses-too-soon',
    about:
      'A coordinator chooses the version of a write without permission from a majority of the replicas, ' +
      'so one write can get two versions.',
    source: 'Lynch & Shvartsman 1997: a write has one tag',
    caughtBy: 'one-version-per-write',
    shownBy: 'impatient-clients',
    node: ChoosesTooSoon,
  },
  {
    name: 'retry-writes-again',
    about: 'A write that is retried at a different node is applied again, overwriting later writes.',
    source: 'Lynch & Shvartsman 1997: a write has one tag',
    caughtBy: 'one-claim-per-write',
    node: RetryWritesAgain,
  },
  {
    name: 'takes-older',
    about: 'A replica stores the last write to arrive, even if it already has a newer one.',
    source: sharing,
    caughtBy: 'versions-only-grow',
    node: TakesOlder,
  },
  {
    name: 'hints-left-behind',
    about: 'A fallback node never delivers its stored hints after it restarts.',
    source: 'DeCandia et al., "Dynamo: Amazon\'s Highly Available Key-value Store", 2007: hinted handoff',
    caughtBy: 'hinted-handoff-retry',
    shownBy: 'hinted-hand-off',
    node: HintsLeftBehind,
  },
  {
    name: 'takes-over-unforced',
    about:
      'A replica acknowledges a hinted write before persisting it, so the write is lost if the replica crashes after the fallback node deletes the hint.',
    source: `${logging}: what must be logged`,
    caughtBy: 'replies-are-durable',
    shownBy: 'random-faults-stand-ins',
    node: TakesOverUnforced,
  },
  {
    name: 'counts-from-one',
    about:
      'A restarted node reuses operation numbers, so late responses to an old operation are counted towards a new operation.',
    source: 'none published; specific to this implementation',
    caughtBy: 'unique-operation-ids',
    node: CountsFromOne,
  },
  {
    name: 'repairs-nobody',
    about: 'A read without write-back does not repair the stale replicas that it finds.',
    source: 'DeCandia et al., "Dynamo: Amazon\'s Highly Available Key-value Store", 2007: read repair',
    caughtBy: 'repaired',
    shownBy: 'read-repair',
    node: SkipsReadRepair,
  },
];
