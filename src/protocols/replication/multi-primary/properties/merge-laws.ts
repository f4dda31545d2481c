import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { canonicalText } from '../../../../core/models/json.ts';
import type { Hears } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { type Held, haveSameValue, merged as mergedBy, type ObjectType } from '../objects/object-type.ts';
import { objectTypeOf } from '../objects/registry.ts';
import type { MultiPrimaryOptions } from '../options.ts';

interface Merge {
  readonly key: string;
  readonly own: Held;
  readonly other: Held;
  readonly merged: Held;
}

const ALWAYS_CHECKED = 500;
const THEN_EVERY = 20;

/**
 * Checks that the merges of a run are commutative, idempotent and associative. Commutativity is checked on every merge.
 * The other two laws take six more merges to check, so a long run checks them only on a sample. The key's previous
 * merge result serves as the third operand for associativity.
 */
class MergeLaws implements Hears<'merges:versions', Merge> {
  private readonly context: PropertyContext;
  private readonly type: ObjectType | null;
  /** The last merge result for each key. */
  private readonly last = new Map<string, Held>();
  private merges = 0;

  constructor(context: PropertyContext) {
    this.context = context;
    const { resolve } = context.options as Pick<MultiPrimaryOptions, 'resolve'>;
    this.type = context.model === null ? null : objectTypeOf(resolve, context.model);
  }

  onMergesVersions(node: NodeId, { key, own, other, merged }: Merge): void {
    const third = this.last.get(key) ?? own;
    this.last.set(key, merged);
    const merge = (one: Held, two: Held) => mergedBy(this.type!, one, two);
    const laws: (readonly [law: string, one: Held, two: Held])[] = [['commutative', merged, merge(other, own)]];
    this.merges += 1;
    if (this.merges <= ALWAYS_CHECKED || this.merges % THEN_EVERY === 0) {
      laws.push(
        ['idempotent', merged, merge(merged, merged)],
        ['idempotent', merged, merge(merged, other)],
        ['associative', merge(merge(own, other), third), merge(own, merge(other, third))],
      );
    }
    const broken = laws.find(([, one, two]) => !haveSameValue(this.type!, one.content, two.content));
    if (broken === undefined) return;
    const { world } = this.context;
    const [law, one, two] = broken;
    this.context.violate(
      [node],
      `${world.nameOf(node)} merged the values ${this.format(own)} and ${this.format(other)} of ${key || 'the object'}, but the merge is not ${law}: it gives both ${this.format(one)} and ${this.format(two)}.`,
      world.now(),
      () => [{ node, atUs: world.now() }],
    );
  }

  private format({ content }: Held): string {
    return canonicalText(this.type!.value(content));
  }
}

export const mergeLaws: PropertyDefinition = {
  name: 'merge-laws',
  about:
    'Merging is commutative, associative and idempotent, so the order and number of merges do not affect the result. ' +
    'After 500 merges in a run, associativity and idempotence are checked on every 20th merge.',
  source: 'Shapiro, Preguiça, Baquero & Zawirski, "Conflict-free Replicated Data Types", 2011',
  create: (context) => new MergeLaws(context),
};
