import { equalJson } from '../../../models/json.ts';
import type { Effect, Json, Model, Operation } from '../../../models/model.ts';
import { modelWith } from '../../../models/origin.ts';
import { exactHash } from './exact-hash.ts';

/** The number of recent operations, and of recent pairs of states, that are tested. */
const MOST_TESTED = 32;

/**
 * Finds state that a search cannot see, such as the contents of a `WeakMap`. A search keeps only one of the states that
 * look equal, so it can miss an order if `apply` distinguishes them.
 */
export class HiddenState {
  /** Search with this model. It notes the states that look equal. */
  readonly model: Model;
  private readonly original: Model;
  private readonly firstByHash = new Map<number, Json>();
  private readonly lookalikes: (readonly [Json, Json])[] = [];
  private readonly operations = new Set<Operation>();

  constructor(model: Model) {
    this.original = model;
    this.noteState(model.initial);
    this.model = modelWith(model, {
      apply: (state, operation) => {
        const effect = model.apply(state, operation);
        this.noteOperation(operation);
        if (effect.state !== state) this.noteState(effect.state);
        return effect;
      },
    });
  }

  /** Whether two states that look equal respond differently to one operation, or to all of them in turn. */
  get isEvident(): boolean {
    const operations = [...this.operations];
    const sequences = [...operations.map((operation) => [operation]), operations];
    return this.lookalikes.some(([left, right]) => sequences.some((each) => this.distinguishes(each, left, right)));
  }

  private noteOperation(operation: Operation): void {
    this.operations.add(operation);
    if (this.operations.size > MOST_TESTED) this.operations.delete(this.operations.values().next().value!);
  }

  private noteState(state: Json): void {
    if (typeof state !== 'object' || state === null) return;
    const first = this.firstByHash.getOrInsert(exactHash(state), state);
    if (first === state || !equalJson(first, state)) return;
    this.lookalikes.push([first, state]);
    if (this.lookalikes.length > MOST_TESTED) this.lookalikes.shift();
  }

  private distinguishes(operations: readonly Operation[], left: Json, right: Json): boolean {
    let states = [left, right];
    for (const operation of operations) {
      const [one = null, other = null] = states.map((state) => this.attempted(state, operation));
      if (exactHash(one) !== exactHash(other)) return true;
      if (one !== null && other !== null) states = [one.state, other.state];
    }
    return false;
  }

  /** Returns null for an exception, because a model need not accept an order that no client has produced. */
  private attempted(state: Json, operation: Operation): Effect<Json> | null {
    try {
      return this.original.apply(state, operation);
    } catch {
      return null;
    }
  }
}
