import type { BugDefinition } from '../../../../core/protocol/definition.ts';
import { type Change, type Configuration, MembershipChanges } from '../membership.ts';
import { Raft } from '../raft.ts';

/** Applies a configuration only when it commits, like an ordinary command. */
class ConfigurationAtCommit extends Raft {
  override readonly membership = new (class extends MembershipChanges {
    protected override inForce(): Configuration {
      return this.committed;
    }
  })(this);
}

/** Starts a membership change without waiting for the previous change to commit. */
class TwoChangesInFlight extends Raft {
  override readonly membership = new (class extends MembershipChanges {
    protected override mayReconfigure(): boolean {
      return this.raft.commitIndex >= this.raft.termStart;
    }
  })(this);
}

/** Keeps using a configuration after its log entry has been truncated. */
class ConfigurationNotRolledBack extends Raft {
  override readonly membership = new (class extends MembershipChanges {
    protected override rollBack(): void {}
  })(this);
}

/** Adds a server without checking whether it is already a member. */
class MemberAddedTwice extends Raft {
  override readonly membership = new (class extends MembershipChanges {
    protected override isMade(wanted: Change): boolean {
      return wanted.change === 'remove' && super.isMade(wanted);
    }
  })(this);
}

export const membershipBugs: readonly BugDefinition[] = [
  {
    name: 'configuration-at-commit',
    about:
      'A new configuration takes effect only when it commits, so it is committed by a quorum of the old configuration.',
    source:
      'Ongaro, thesis 2014, section 4.1. A configuration takes effect on a server "as soon as it is added to that server\'s log".',
    caughtBy: 'latest-configuration',
    shownBy: 'grow-and-shrink',
    node: ConfigurationAtCommit,
  },
  {
    name: 'two-changes-in-flight',
    about: 'A leader starts a membership change before the previous one commits, so two majorities may not overlap.',
    source:
      'Ongaro, thesis 2014, section 4.1 and Figure 4.3. The old and new majorities are guaranteed to overlap only if one server is added or removed at a time.',
    caughtBy: 'one-change-at-a-time',
    shownBy: 'reconfigured-apart',
    node: TwoChangesInFlight,
  },
  {
    name: 'configuration-not-rolled-back',
    about: 'A server keeps using an uncommitted configuration after truncating it from its log.',
    source: 'Ongaro, thesis 2014, section 4.1. A server "must be prepared to fall back to the previous configuration".',
    caughtBy: 'latest-configuration',
    shownBy: 'configuration-rolled-back',
    node: ConfigurationNotRolledBack,
  },
  {
    name: 'member-added-twice',
    about: 'An existing member is added again and counts twice towards a quorum.',
    source: 'Ongaro, thesis 2014, section 4.1. A majority consists of distinct servers.',
    caughtBy: 'one-change-at-a-time',
    shownBy: 'member-added-twice',
    node: MemberAddedTwice,
  },
];
