import type { Request } from '../../../core/models/client.ts';
import type { BugDefinition } from '../../../core/protocol/definition.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { Replica } from './replica.ts';
import { ViewService } from './view-service.ts';

/** Responds to the client as soon as the update is on the primary's own disk, regardless of the replication mode. */
class AcknowledgesEarly extends Replica {
  protected override neededAcks(): number {
    return 0;
  }
}

/** Promotes any live replica, even if it is out of date. */
class PromotesUnsynced extends ViewService {
  protected override successors(primary: NodeId): readonly NodeId[] {
    return this.replicas.filter((replica) => replica !== primary && this.isAlive(replica));
  }
}

/** Changes the view without waiting for the primary to acknowledge the current one. */
class NextViewUnacknowledged extends ViewService {
  protected override mayChangeView(): boolean {
    return true;
  }
}

/** Serves reads from local state for as long as it believes that it is the primary. */
class DeposedPrimaryReads extends Replica {
  protected override mayReadAlone(request: Request): boolean {
    return this.machine.isRead(request) && this.machine.applied >= this.lengthAtStart;
  }
}

/** The primary skips the updates that arrived during a state transfer, and the backup does not check for the gap. */
class TransferNotAtomic extends Replica {
  protected override finishTransfer(follower: Parameters<Replica['finishTransfer']>[0]): void {
    super.finishTransfer(follower);
    follower.match = this.log.length;
    follower.next = this.log.length + 1;
  }

  protected override holds(index: number, view: number): boolean {
    return this.log.length === 0 ? super.holds(index, view) : true;
  }
}

/** If the priorities differ, promotes the candidate of the highest priority without comparing logs. */
class PriorityBeforePosition extends ViewService {
  protected override bestOf(candidates: readonly NodeId[]): NodeId | null {
    const { replicaPriorities: priorities } = this;
    const highest = Math.max(...candidates.map((replica) => priorities.of(replica)));
    return super.bestOf(candidates.filter((replica) => priorities.of(replica) === highest));
  }
}

const replicaOnly = (replica: typeof Replica) => ({ replica, 'view-service': ViewService });
const serviceOnly = (service: typeof ViewService) => ({ replica: Replica, 'view-service': service });

export const primaryBackupBugs: readonly BugDefinition[] = [
  {
    name: 'acknowledges-early',
    about: 'In synchronous mode, the primary responds before the backups have stored the update.',
    source:
      'Budhiraja, Marzullo, Schneider & Toueg 1993. The primary updates the backups before it responds to the client.',
    caughtBy: 'promote-only-current',
    node: replicaOnly(AcknowledgesEarly),
  },
  {
    name: 'promotes-unsynced',
    about: 'The view service promotes a replica without checking that it is up to date.',
    source: 'In the classic view service design, only a backup in an acknowledged view may become the primary.',
    caughtBy: 'promote-only-current',
    node: serviceOnly(PromotesUnsynced),
  },
  {
    name: 'next-view-unacknowledged',
    about: 'The view service moves to the next view before the primary has acknowledged the current one.',
    source:
      'In the view service used in distributed systems courses, the primary must acknowledge a view before the next view begins.',
    caughtBy: 'promote-only-current',
    node: serviceOnly(NextViewUnacknowledged),
  },
  {
    name: 'deposed-primary-reads',
    about: 'A primary serves local reads without a lease, so it returns stale data after it has been deposed.',
    source:
      'Gray & Cheriton, "Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency", 1989',
    caughtBy: 'linearizable',
    node: replicaOnly(DeposedPrimaryReads),
  },
  {
    name: 'transfer-not-atomic',
    about: 'Updates that arrive during a state transfer never reach the new backup.',
    source:
      'Budhiraja, Marzullo, Schneider & Toueg 1993. A new backup starts from the state at a single point in the sequence of updates.',
    caughtBy: 'state-machine-safety',
    node: replicaOnly(TransferNotAtomic),
  },
  {
    name: 'priority-before-position',
    about: 'If `priority` is set, the view service promotes the preferred backup even if another one has more updates.',
    source:
      'Budhiraja, Marzullo, Schneider & Toueg 1993. A new primary must have every update that a client has seen acknowledged.',
    caughtBy: 'promote-only-current',
    shownBy: 'priorities',
    huntedWith: { protocol: { mode: 'semi-synchronous' }, options: { n2: { priority: 50 } } },
    node: serviceOnly(PriorityBeforePosition),
  },
];
