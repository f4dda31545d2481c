import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { commandName } from '../../../../core/checkers/state-machine-safety.ts';
import type { Reply } from '../../../../core/models/client.ts';
import type { Hears, Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { Held } from '../objects/object-type.ts';
import type { TakenUpdate } from '../update-log.ts';
import { ownUpdates } from '../vectors.ts';

/** Whenever a reply is sent, checks that the update is on the disk of the node that accepted it. */
class AcknowledgedIsDurable implements Pick<Listener, 'onSend' | 'onCrash'>, Hears<'takes:update', TakenUpdate> {
  private readonly context: PropertyContext;
  /** The latest update of each session at each node that accepted it. */
  private readonly latest = new Map<number, Map<NodeId, TakenUpdate>>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onTakesUpdate(node: NodeId, update: TakenUpdate): void {
    const ofSession = this.latest.get(update.session) ?? new Map<NodeId, TakenUpdate>();
    this.latest.set(update.session, ofSession.set(node, update));
  }

  /**
   * Forgets the updates that were lost in a crash. The node may receive those updates again from a peer before it
   * replies to the client.
   */
  onCrash(node: NodeId): void {
    if (!this.context.world.servers.includes(node)) return;
    const left = ownUpdates(this.context.world.diskOf(node), node);
    for (const ofSession of this.latest.values()) {
      if ((ofSession.get(node)?.number ?? 0) > left) ofSession.delete(node);
    }
  }

  onSend(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Reply') return;
    const { session, sequence, result } = message as Reply;
    const update = this.latest.get(session)?.get(from);
    if (update?.sequence !== sequence || result.outcome !== 'ok') return;
    const { world } = this.context;
    const held = world.diskOf(from).map<Held>('objects').durable(update.operation.key);
    if ((held?.vector[from] ?? 0) >= update.number) return;
    const now = { node: from, atUs: world.now() };
    reportViolation(
      this.context,
      [from],
      {
        text: `${world.nameOf(from)} acknowledged ${commandName({ session, sequence })} before the update was durable, so a crash could lose it.`,
        commands: [{ session, sequence }],
      },
      now.atUs,
      () => [now],
    );
  }
}

export const acknowledgedIsDurable: PropertyDefinition = {
  name: 'acknowledged-is-durable',
  about: 'A node persists an update before it acknowledges the update to the client.',
  source: 'Petersen et al., "Flexible Update Propagation for Weakly Consistent Replication", 1997',
  create: (context) => new AcknowledgedIsDurable(context),
};
