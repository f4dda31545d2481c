import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { Held } from '../objects/object-type.ts';
import { UpdateLog } from '../update-log.ts';
import type { Vector } from '../vectors.ts';

/**
 * Checks each version vector against the replica's objects, because peers never resend an update that the vector lists
 * as received.
 */
class VersionVectorAccuracy implements Listener {
  private readonly context: PropertyContext;
  private readonly log: UpdateLog;
  private readonly claimed: Vector[];

  constructor(context: PropertyContext) {
    this.context = context;
    this.log = UpdateLog.sharedBy(context);
    this.claimed = eachOf(context.world.servers, () => []);
  }

  onCrash(node: NodeId): void {
    if (node < this.claimed.length)
      this.claimed[node] = this.context.world.diskOf(node).cell<Vector>('vector', []).durable;
  }

  onCell(node: NodeId, name: string, value: unknown): void {
    if (name !== 'vector') return;
    const before = this.claimed[node]!;
    const vector = value as Vector;
    this.claimed[node] = vector;
    const { world } = this.context;
    const objects = world.diskOf(node).map<Held>('objects');
    vector.forEach((count, maker) => {
      for (const { key, number } of this.log.updates[maker]!.slice(before[maker] ?? 0, count)) {
        if ((objects.get(key)?.vector[maker] ?? 0) >= number) continue;
        const now = { node, atUs: world.now() };
        this.context.violate(
          [node, maker as NodeId],
          `The version vector of ${world.nameOf(node)} includes update ${number} from ${world.nameOf(maker as NodeId)}, but its copy of ${key || 'the object'} does not.`,
          now.atUs,
          () => [now],
        );
      }
    });
  }
}

export const versionVectorAccuracy: PropertyDefinition = {
  name: 'version-vector-accuracy',
  about: "Every update in a replica's version vector is reflected in its objects.",
  source: 'Petersen et al., "Flexible Update Propagation for Weakly Consistent Replication", 1997: the prefix property',
  create: (context) => new VersionVectorAccuracy(context),
};
