import { canonicalText, compareJson, isArray } from '../../../core/models/json.ts';
import type { Effect, Json, Model, Operation } from '../../../core/models/model.ts';
import { builtIn } from '../../../core/models/origin.ts';
import type { WorkloadDefinition } from '../../../core/workloads/workload.ts';

/** A set with add and remove operations: the shopping cart of DeCandia et al. 2007. */
const cart: Model<readonly Json[]> = builtIn({
  name: 'cart',
  about: 'One shopping cart per key, initially empty. Clients add an item, remove an item or read all items.',
  initial: [],
  operations: {
    read: { about: 'returns all items, sorted', readOnly: true },
    add: { about: 'adds the value', readOnly: false },
    remove: { about: 'removes the value if it is present', readOnly: false },
  },
  perKey: true,
  apply,
});

function apply(state: readonly Json[], { f, value }: Operation): Effect<readonly Json[]> {
  if (f === 'read') return { state, ok: true, value: state };
  const text = canonicalText(value as Json);
  const others = state.filter((item) => canonicalText(item) !== text);
  if (f === 'remove') return { state: others, ok: true, value: null };
  return { state: [...others, value as Json].sort(compareJson), ok: true, value: null };
}

/**
 * The probability that a client adds an item that it has already seen in the cart. Such an addition may race with a
 * removal.
 */
const AGAIN = 0.3;

/** Clients remove and re-add only items that they have seen. */
export const cartWorkload: WorkloadDefinition = {
  name: 'cart',
  about: 'Clients add items to a few carts and remove them. Reads expose lost and resurrected items.',
  model: cart as unknown as Model,
  mix: { add: 1, remove: 1, read: 1 },
  properties: ['linearizable', 'exactly-once'],
  draw(f, key, { unique, known, chance }) {
    const seen = isArray(known as Json) ? (known as readonly Json[]) : [];
    if (f === 'read') return { f, key, value: null };
    const at = f === 'remove' ? chance : chance / AGAIN;
    return { f, key, value: seen[Math.floor(at * seen.length)] ?? unique };
  },
};
