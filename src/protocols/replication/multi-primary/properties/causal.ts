import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../../../../core/sim/message.ts';
import type { Held } from '../objects/object-type.ts';
import { covers, ownUpdates, type Vector } from '../vectors.ts';

/** Checks that a replica has the causal dependencies of every update that it applies. */
class Causal implements Listener {
  private readonly context: PropertyContext;
  /** The version vector of the origin node at each update, indexed by node and update number. */
  private readonly pasts: Vector[][];
  /** The objects written by the current or most recent handler. */
  private fresh: { readonly node: NodeId; readonly key: string; readonly atUs: Microseconds }[] = [];

  constructor(context: PropertyContext) {
    this.context = context;
    this.pasts = eachOf(context.world.servers, () => []);
  }

  onMap(node: NodeId, name: string, key: string | number): void {
    if (name === 'objects') this.fresh.push({ node, key: String(key), atUs: this.context.world.now() });
  }

  /** A node writes its version vector last, so the vector records the dependencies of the node's own update. */
  onCell(node: NodeId, name: string, value: unknown): void {
    if (name !== 'vector') return;
    const vector = value as Vector;
    this.pasts[node]![vector[node]!] ??= vector;
  }

  /** Forgets the updates that were lost in a crash, because their update numbers will be reused. */
  onCrash(node: NodeId): void {
    const own = this.pasts[node];
    if (own === undefined) return;
    own.length = Math.min(own.length, ownUpdates(this.context.world.diskOf(node), node) + 1);
    this.fresh = this.fresh.filter((each) => each.node !== node);
  }

  // A handler's writes are checked just before the next handler runs.
  onDeliver(): void {
    this.checkWrites();
  }

  onTimeout(): void {
    this.checkWrites();
  }

  onEnd(): void {
    this.checkWrites();
  }

  private checkWrites(): void {
    if (this.fresh.length === 0) return;
    for (const { node, key, atUs } of this.fresh) this.checkObject(node, key, atUs);
    this.fresh = [];
  }

  private checkObject(node: NodeId, key: string, atUs: Microseconds): void {
    const { world } = this.context;
    const disk = world.diskOf(node);
    const own = disk.cell<Vector>('vector', []).value;
    disk
      .map<Held>('objects')
      .get(key)
      ?.vector.forEach((number, maker) => {
        const past = number === 0 ? undefined : this.pasts[maker]![number];
        if (past === undefined || covers(own, past)) return;
        const missing = past.findIndex((count, other) => count > (own[other] ?? 0));
        const [holder, by, of] = [node, maker, missing].map((each) => world.nameOf(each as NodeId));
        this.context.violate(
          [node, maker as NodeId],
          `${holder} applied update ${number} from ${by} before its dependency, update ${past[missing]} from ${of}. ` +
            `${holder} has seen only ${own[missing] ?? 0} of the updates from ${of}.`,
          atUs,
          () => [{ node, atUs }],
        );
      });
  }
}

export const causal: PropertyDefinition = {
  name: 'causal',
  about: 'A replica that has applied an update has also seen every update on which it causally depends.',
  source: 'Lloyd, Freedman, Kaminsky & Andersen, "Don\'t Settle for Eventual", 2011: causal+ consistency',
  create: (context) => new Causal(context),
};
