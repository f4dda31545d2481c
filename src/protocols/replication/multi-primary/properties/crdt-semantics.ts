import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { canonicalText, compareJson } from '../../../../core/models/json.ts';
import type { Json } from '../../../../core/models/model.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Held } from '../objects/object-type.ts';
import { objectTypeOf } from '../objects/registry.ts';
import type { MultiPrimaryOptions } from '../options.ts';
import { type LoggedUpdate, UpdateLog } from '../update-log.ts';
import { joined, type Vector } from '../vectors.ts';

/**
 * At the end of a run, compares each replica's values with the expected values. A declarative specification computes
 * the expected values from the updates that the replica has seen.
 */
class CrdtSemantics implements Listener {
  private readonly context: PropertyContext;
  private readonly log: UpdateLog;

  constructor(context: PropertyContext) {
    this.context = context;
    this.log = UpdateLog.sharedBy(context);
  }

  onEnd(): void {
    const { world, model } = this.context;
    const { resolve } = this.context.options as Pick<MultiPrimaryOptions, 'resolve'>;
    const makeOf = model === null ? null : specified(resolve, model.name);
    if (makeOf === null) return;
    const type = objectTypeOf(resolve, model!);
    for (const node of world.servers) {
      const objects = world.diskOf(node).map<Held>('objects');
      for (const key of objects.keys()) {
        const object = objects.get(key)!;
        const [held, expected] = [type.value(object.content), makeOf(this.log.of(key, object))].map(canonicalText);
        if (held === expected) continue;
        const what = key === '' ? 'the object' : key;
        this.context.violate(
          [node],
          `${world.nameOf(node)} has the value ${held} for ${what}, but the updates that it has seen should produce ${expected}.`,
        );
      }
    }
  }
}

type Specified = (seen: readonly LoggedUpdate[]) => Json;

/** Returns the specification of a data type in terms of update visibility, or null if none is defined. */
function specified(resolve: MultiPrimaryOptions['resolve'], model: string): Specified | null {
  if (model === 'register') return resolve === 'siblings' ? unseenByOthers : latest;
  if (resolve !== 'crdt') return null;
  return model === 'counter' ? sum : notRemoved;
}

/**
 * The write with the highest timestamp wins. If timestamps are equal, the write with the highest session number wins.
 */
function latest(seen: readonly LoggedUpdate[]): Json {
  const [last] = seen.toSorted((a, b) => b.time - a.time || b.session - a.session || b.sequence - a.sequence);
  return (last?.operation.value ?? null) as Json;
}

/** Returns the values of all writes that were not visible to any other write. */
function unseenByOthers(seen: readonly LoggedUpdate[]): Json {
  const past = seen.reduce<Vector>((all, update) => (all.length === 0 ? update.past : joined(all, update.past)), []);
  const left = seen.filter(({ node, number }) => number > past[node]!).map(({ operation }) => operation.value as Json);
  const values = [...new Map(left.map((value) => [canonicalText(value), value])).values()].sort(compareJson);
  return values.length < 2 ? (values[0] ?? null) : values;
}

/** Every increment counts once, even if its client sent it to several nodes. */
function sum(seen: readonly LoggedUpdate[]): Json {
  const amounts = new Map(
    seen.map(({ session, sequence, operation }) => [`${session} ${sequence}`, (operation.value ?? 1) as number]),
  );
  return [...amounts.values()].reduce((total, amount) => total + amount, 0);
}

/**
 * An item is present if at least one of its additions was not visible to any removal. All copies of a retried addition
 * count as a single addition, which is removed if any copy was visible to a removal.
 */
function notRemoved(seen: readonly LoggedUpdate[]): Json {
  const removals = new Map<string, Vector>();
  for (const { operation, past } of seen) {
    if (operation.f !== 'remove') continue;
    const text = canonicalText(operation.value as Json);
    removals.set(text, joined(past, removals.get(text) ?? past));
  }
  const added = seen.filter(({ operation }) => operation.f === 'add');
  const isRemoved = ({ operation, node, number }: LoggedUpdate) => {
    return number <= (removals.get(canonicalText(operation.value as Json))?.[node] ?? 0);
  };
  const request = ({ session, sequence }: LoggedUpdate) => `${session} ${sequence}`;
  const removed = new Set(added.filter(isRemoved).map(request));
  const left = added.filter((update) => !removed.has(request(update)));
  const items = new Map(left.map(({ operation }) => [canonicalText(operation.value as Json), operation.value as Json]));
  return [...items.values()].sort(compareJson);
}

export const crdtSemantics: PropertyDefinition = {
  name: 'crdt-semantics',
  about:
    "A replica's value matches the specification of its data type: each increment counts once, removed items are absent, and a register holds the last write or all concurrent writes.",
  source:
    'Burckhardt, Gotsman, Yang & Zawirski, "Replicated Data Types: Specification, Verification, Optimality", 2014',
  create: (context) => new CrdtSemantics(context),
};
