import type { Moment, PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { canonicalText } from '../../../../core/models/json.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { type Held, haveSameValue, type ObjectType } from '../objects/object-type.ts';
import { objectTypeOf } from '../objects/registry.ts';
import type { MultiPrimaryOptions } from '../options.ts';
import { ownUpdates } from '../vectors.ts';

interface Seen extends Moment {
  readonly content: unknown;
  /** The number of updates in the object that originated at this node. */
  readonly own: number;
}

/** The maximum number of versions remembered per object. The oldest versions are evicted first. */
const REMEMBERED = 1000;

/**
 * Compares each object version that a replica writes with the first recorded version that included the same updates.
 */
class Converges implements Listener {
  private readonly context: PropertyContext;
  private readonly type: ObjectType | null;
  private readonly values = new Map<string, Map<string, Seen>>();

  constructor(context: PropertyContext) {
    this.context = context;
    const { resolve } = context.options as Pick<MultiPrimaryOptions, 'resolve'>;
    this.type = context.model === null ? null : objectTypeOf(resolve, context.model);
  }

  /**
   * Forgets the object versions that were lost in a crash. No other node saw those versions, and their update numbers
   * will be reused.
   */
  onCrash(node: NodeId): void {
    const durable = ownUpdates(this.context.world.diskOf(node), node);
    for (const known of this.values.values()) {
      for (const [vector, seen] of known) if (seen.node === node && seen.own > durable) known.delete(vector);
    }
  }

  onMap(node: NodeId, name: string, key: string | number, object: unknown): void {
    if (name !== 'objects' || this.type === null) return;
    const { vector, content } = object as Held;
    const known = this.values.getOrInsertComputed(String(key), () => new Map<string, Seen>());
    const { world } = this.context;
    const now = { node, atUs: world.now(), content, own: vector[node]! };
    const first = known.get(vector.join());
    if (first === undefined) {
      if (known.size === REMEMBERED) known.delete(known.keys().next().value!);
      known.set(vector.join(), now);
    } else if (!haveSameValue(this.type, first.content, content)) {
      const [before, after] = [first.content, content].map((each) => canonicalText(this.type!.value(each)));
      const what = key === '' ? 'the object' : String(key);
      this.context.violate(
        [first.node, node],
        `${world.nameOf(first.node)} and ${world.nameOf(node)} have seen the same updates to ${what}, but hold ${before} and ${after}.`,
        now.atUs,
        () => [first, now],
      );
    }
  }
}

export const converges: PropertyDefinition = {
  name: 'converges',
  about: 'Replicas that have seen the same updates of an object hold the same value.',
  source:
    'Shapiro, Preguiça, Baquero & Zawirski, "Conflict-free Replicated Data Types", 2011: strong eventual consistency',
  create: (context) => new Converges(context),
};
