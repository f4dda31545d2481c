import type { Reply, Request } from '../../../core/models/client.ts';
import type { BugDefinition } from '../../../core/protocol/definition.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Push } from './messages.ts';
import type { Held } from './objects/object-type.ts';
import type { Counts } from './objects/pn-counter.ts';
import { Replica } from './replica.ts';

/** Discards tombstones without waiting for the other replicas to see them. */
class CollectsEarly extends Replica {
  protected override isKnownToAll(): boolean {
    return true;
  }
}

/** Replies without waiting for the update to be durable. */
class AnswersEarly extends Replica {
  protected override reply(client: NodeId, reply: Reply): void {
    this.sendUnforced(client, reply);
  }
}

/** Orders version vectors by the first component in which they differ. */
class ComparesOneComponent extends Replica {
  protected override isCoveredBy(one: Held, other: Held): boolean {
    const first = one.vector.findIndex((count, node) => count !== other.vector[node]);
    return first === -1 || one.vector[first]! < other.vector[first]!;
  }
}

/** Merges counters by summing each client's counts instead of taking their maximum. */
class AddsCounts extends Replica {
  protected override merged(own: Held, other: Held): Held {
    const both = super.merged(own, other);
    if (this.options.resolve !== 'crdt' || this.options.model!.name !== 'counter') return both;
    const [mine, theirs] = [own, other].map(({ content }) => content as Counts) as [Counts, Counts];
    const content = Object.fromEntries(
      Object.entries(both.content as Counts).map(([session, [added, subtracted]]) => {
        const sum = (mine[session]?.[0] ?? 0) + (theirs[session]?.[0] ?? 0);
        return [session, [Math.max(added, sum), subtracted]];
      }),
    );
    return { ...both, content };
  }
}

/** Applies updates without waiting for their causal dependencies. */
class IgnoresCauses extends Replica {
  protected override isReady(from: NodeId, { vector }: Push): boolean {
    return vector[from] === this.vector.value[from]! + 1;
  }
}

/** Ignores the updates that a client has seen at other replicas. */
class ForgetsSessions extends Replica {
  protected override hasSeen(): boolean {
    return true;
  }
}

/** When an update arrives from a node, assumes that all earlier updates from that node have also been received. */
class SkipsLostUpdates extends Replica {
  protected override isReady(from: NodeId, push: Push): boolean {
    const before = push.vector[from]! - 1;
    if (before > this.vector.value[from]!) {
      this.vector.value = this.vector.value.map((count, node) => (node === from ? before : count));
    }
    return super.isReady(from, push);
  }
}

/** Discards out-of-order updates instead of buffering them. */
class DropsEarly extends Replica {
  override onPush(from: NodeId, push: Push): void {
    if (this.isReady(from, push)) super.onPush(from, push);
  }
}

/** Discards waiting client requests at each gossip round. */
class ForgetsWaiting extends Replica {
  override onGossipTimeout(): void {
    this.waiting = [];
    super.onGossipTimeout();
  }
}

/** Uses the client's clock as the timestamp, even if the client has seen later writes. */
class TrustsClientClock extends Replica {
  protected override timeOf(request: Request): number {
    return this.options.clock === 'client' ? (request.time ?? this.wallClock()) : super.timeOf(request);
  }
}

/** Trusts the stored version vector after a crash, instead of rebuilding it from the stored objects. */
class CountsByVector extends Replica {
  protected override recount(): void {}
}

const shapiro = 'Shapiro, Preguiça, Baquero & Zawirski, "Conflict-free Replicated Data Types", 2011';

export const multiPrimaryBugs: readonly BugDefinition[] = [
  {
    name: 'answers-early',
    about: 'An update is acknowledged before it is durable, so a crash can lose it.',
    source: 'Petersen et al., "Flexible Update Propagation for Weakly Consistent Replication", 1997',
    caughtBy: 'acknowledged-is-durable',
    shownBy: 'random-faults',
    node: AnswersEarly,
  },
  {
    name: 'collects-early',
    about: 'Tombstones are discarded before all replicas have seen them, so removed items reappear.',
    source: `${shapiro}: garbage collection requires stability`,
    caughtBy: 'converges',
    shownBy: 'random-faults',
    node: CollectsEarly,
  },
  {
    name: 'compares-one-component',
    about: 'Version vectors are compared by a single component, so an object is overwritten by a concurrent version.',
    source: 'Parker et al., "Detection of Mutual Inconsistency in Distributed Systems", 1983',
    caughtBy: 'version-vector-accuracy',
    node: ComparesOneComponent,
  },
  {
    name: 'adds-counts',
    about: 'Counters are merged by addition, so an increment that both replicas have seen is counted twice.',
    source: `${shapiro}: merges are idempotent`,
    caughtBy: 'merge-laws',
    node: AddsCounts,
  },
  {
    name: 'ignores-causes',
    about: "A replica applies an update before it has applied the update's causal dependencies.",
    source: 'Birman, Schiper & Stephenson, "Lightweight Causal and Atomic Group Multicast", 1991',
    caughtBy: 'causal',
    shownBy: 'random-faults',
    node: IgnoresCauses,
  },
  {
    name: 'forgets-sessions',
    about: 'A client that switches to a different replica does not see its own writes.',
    source: 'Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", 1994',
    caughtBy: 'read-your-writes',
    shownBy: 'roaming-clients',
    node: ForgetsSessions,
  },
  {
    name: 'skips-lost-updates',
    about:
      "A replica that receives an update assumes that it has all the sender's earlier updates, " +
      'so it never fetches one that was lost in transit.',
    source: 'Petersen et al., "Flexible Update Propagation for Weakly Consistent Replication", 1997',
    caughtBy: 'version-vector-accuracy',
    node: SkipsLostUpdates,
  },
  {
    name: 'drops-early',
    about: 'An update that arrives before its dependencies is discarded, so gossip has to deliver it again.',
    source: 'Birman, Schiper & Stephenson, "Lightweight Causal and Atomic Group Multicast", 1991',
    caughtBy: 'prompt-delivery',
    shownBy: 'lossy-network-with-restarts',
    node: DropsEarly,
  },
  {
    name: 'forgets-waiting',
    about: 'A request that is waiting for the replica to catch up is dropped without a reply or a redirect.',
    source: 'Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", 1994',
    caughtBy: 'bounded-response-time',
    shownBy: 'roaming-clients',
    node: ForgetsWaiting,
  },
  {
    name: 'believes-clocks',
    about:
      'A client with a slow clock tries to overwrite a value that it has read, but the new write gets an earlier timestamp than that value.',
    source: 'Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978',
    caughtBy: 'writes-follow-reads',
    shownBy: 'clocks-apart',
    node: TrustsClientClock,
  },
  {
    name: 'counts-by-vector',
    about: 'A node that crashes after writing an object but before writing its version vector reuses an update number.',
    source:
      'Petersen et al., "Flexible Update Propagation for Weakly Consistent Replication", 1997: the prefix property',
    caughtBy: 'causal',
    shownBy: 'torn-writes',
    node: CountsByVector,
  },
];
