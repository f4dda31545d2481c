import type { Operation } from '../../../core/models/model.ts';
import type { BugDefinition } from '../../../core/protocol/definition.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { Coordinator } from './coordinator.ts';
import type { Entries } from './entries.ts';
import type { Range } from './messages.ts';
import { type Placement, placementOf } from './placement.ts';
import { Replica } from './replica.ts';

/** Places replicas at the next tokens on the ring, even if several of those tokens belong to the same node. */
class CountsVirtualNodes extends Coordinator {
  protected override mayHoldToo(): boolean {
    return true;
  }
}

/** Serves a key range as soon as the range is assigned to this node, without fetching the data. */
class ServesBeforeTheData extends Replica {
  protected override takeOver(range: number): void {
    this.copyToOthers(range);
  }
}

/** Accepts writes from any range owner, including an owner that has been replaced. */
class FollowsEarlierOwners extends Replica {
  protected override takeIn(range: number, epoch: number, entries: Entries): boolean {
    return super.takeIn(range, Math.max(epoch, this.heldOf(range).epoch), entries);
  }
}

/** Acknowledges a write once it is durable locally, and replicates it asynchronously. */
class AnswersAlone extends Replica {
  protected override needed(nodes: readonly NodeId[], operation: Operation | null): number {
    return operation === null ? super.needed(nodes, operation) : 1;
  }
}

/** Serves reads without confirming that this node still owns the key range. */
class ReadsAlone extends Replica {
  protected override needed(nodes: readonly NodeId[], operation: Operation | null): number {
    return operation?.f === 'read' ? 1 : super.needed(nodes, operation);
  }
}

/** Makes a new owner fetch from the previous epoch's replicas, even if that epoch was never activated. */
class FetchesFromInactiveEpoch extends Coordinator {
  protected override sourcesOf({ holders }: Range): readonly NodeId[] {
    return holders;
  }
}

/** Reassigns a range without starting a new epoch. */
class KeepsTheEpoch extends Coordinator {
  protected override epochAfter({ epoch }: Range): number {
    return epoch;
  }
}

/** Accepts Ready messages from earlier epochs. */
class AcceptsStaleReady extends Coordinator {
  protected override isOfNow(): boolean {
    return true;
  }
}

/** Deletes a range as soon as it is assigned to other nodes. */
class DropsTooEarly extends Replica {
  protected override isGone({ holders }: Range): boolean {
    return !holders.includes(this.id);
  }
}

/** Announces a new cluster layout before persisting it. */
class AnnouncesBeforeSync extends Coordinator {
  protected override tell(node: NodeId): void {
    this.sendUnforced(node, { type: 'News', layout: this.layout.value });
  }
}

/** Makes token positions depend on the number of nodes. */
class ReshufflesRing extends Coordinator {
  protected override placementOn(nodes: readonly NodeId[]): Placement {
    return placementOf(this.options, nodes, this.layout.value.salt + nodes.length);
  }
}

/** Stops retransmitting a write once a majority of the replicas has responded. */
class ForgetsStragglers extends Replica {
  override onRetryTimeout(): void {
    for (const [number, { missing }] of this.rounds) if (missing <= 0) this.rounds.delete(number);
    super.onRetryTimeout();
  }
}

const replicaOnly = (replica: typeof Replica) => ({ replica, coordinator: Coordinator });
const coordinatorOnly = (coordinator: typeof Coordinator) => ({ replica: Replica, coordinator });
const dynamo = 'DeCandia et al., "Dynamo: Amazon\'s Highly Available Key-value Store", 2007';
const vertical = 'Lamport, Malkhi & Zhou, "Vertical Paxos and Primary-Backup Replication", 2009';

export const hashRingBugs: readonly BugDefinition[] = [
  {
    name: 'counts-virtual-nodes',
    about:
      'Replicas are placed on consecutive virtual nodes even if they belong to one machine, so one crash loses several replicas.',
    source: `${dynamo}, section 4.3`,
    caughtBy: 'distinct-replicas',
    shownBy: 'node-crash',
    node: coordinatorOnly(CountsVirtualNodes),
  },
  {
    name: 'serves-before-the-data',
    about: 'A new owner serves a range before it has fetched the data.',
    source: `${dynamo}, section 4.9`,
    caughtBy: 'handover-order',
    shownBy: 'everything-moves',
    node: replicaOnly(ServesBeforeTheData),
  },
  {
    name: 'asks-the-unfinished',
    about:
      'If a new owner fails during a handover, its successor fetches the range from replicas that never received the data.',
    source: vertical,
    caughtBy: 'handover-order',
    shownBy: 'everything-moves',
    node: coordinatorOnly(FetchesFromInactiveEpoch),
  },
  {
    name: 'believes-old-news',
    about:
      'The coordinator treats a delayed Ready message from an earlier epoch as if it described the current replicas.',
    source: `${vertical}: activation`,
    caughtBy: 'handover-order',
    shownBy: 'everything-moves',
    node: coordinatorOnly(AcceptsStaleReady),
  },
  {
    name: 'drops-too-early',
    about: 'A former replica deletes a range while the new replicas are still fetching it.',
    source: `${dynamo}, section 4.9: the receiving node confirms the transfer of a key range`,
    caughtBy: 'handover-order',
    shownBy: 'everything-moves',
    node: replicaOnly(DropsTooEarly),
  },
  {
    name: 'answers-alone',
    about: 'An owner acknowledges a write that is only on its own disk, so the write is lost if the owner fails.',
    source: `${dynamo}, section 4.5`,
    caughtBy: 'held-by-majority',
    shownBy: 'node-crash',
    node: replicaOnly(AnswersAlone),
  },
  {
    name: 'reads-alone',
    about:
      'An owner serves reads without contacting a quorum, so it returns stale data if it was partitioned and has been replaced.',
    source: 'Gray & Cheriton, "Leases", 1989: local reads require a lease',
    caughtBy: 'linearizable',
    shownBy: 'owner-cut-off',
    node: replicaOnly(ReadsAlone),
  },
  {
    name: 'follows-earlier-owners',
    about: 'Replicas accept writes from earlier epochs, so a replaced owner can keep serving requests.',
    source: `${vertical}: acceptors reject earlier ballots`,
    caughtBy: 'linearizable',
    shownBy: 'unheard-owner',
    node: replicaOnly(FollowsEarlierOwners),
  },
  {
    name: 'tells-too-early',
    about:
      'The coordinator announces a layout before it is durable, and may assign the same epoch to a different owner after a crash.',
    source: vertical,
    caughtBy: 'one-owner',
    shownBy: 'coordinator-crash',
    node: coordinatorOnly(AnnouncesBeforeSync),
  },
  {
    name: 'keeps-the-epoch',
    about: 'A range gets a new owner without a new epoch, so replicas cannot distinguish the two owners.',
    source: `${vertical}: each ballot has one leader`,
    caughtBy: 'one-owner',
    shownBy: 'node-crash',
    node: coordinatorOnly(KeepsTheEpoch),
  },
  {
    name: 'draws-the-ring-anew',
    about: 'Token positions depend on the number of nodes, so a join moves almost every key.',
    source: 'Karger et al., "Consistent Hashing and Random Trees", 1997: monotone hash functions',
    caughtBy: 'monotone',
    shownBy: 'join-under-load',
    node: coordinatorOnly(ReshufflesRing),
  },
  {
    name: 'forgets-stragglers',
    about:
      'An owner stops retransmitting a write once a majority has it, so the remaining replicas may never receive it.',
    source: `${dynamo}, section 4.7`,
    caughtBy: 'fully-replicated',
    shownBy: 'deaf-replica',
    node: replicaOnly(ForgetsStragglers),
  },
];
