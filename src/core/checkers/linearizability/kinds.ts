import { equalJson } from '../../models/json.ts';
import type { Effect, Json, Model, Operation } from '../../models/model.ts';
import { ignoresKeys, isBuiltIn } from '../../models/origin.ts';
import { exactHash } from './user-models/exact-hash.ts';
import { ValueNumbers } from './value-numbers.ts';

/** The recorded outcome of an operation. The operation is legal only in states that produce this outcome. */
export type Expectation =
  | 'done' // The operation succeeded, and its result is not checked.
  | 'returned' // The operation succeeded and returned `returned`.
  | 'refused'; // The object rejected the operation.

/**
 * A group of operations that have the same arguments and outcome. All operations in the group behave identically in
 * every state.
 */
export interface Kind {
  readonly operation: Operation;
  readonly expectation: Expectation;
  readonly returned: Json;
  /** True if the operation never changes the state, because it is a read or was rejected. */
  readonly preserves: boolean;
  /** True if the history has several operations of this kind. */
  isRepeated: boolean;
}

/** Whether the model's effect is what the history recorded for operations of this kind. */
export function isOutcomeOf({ expectation, returned }: Kind, effect: Effect<Json>): boolean {
  if (effect.ok === (expectation === 'refused')) return false;
  return expectation !== 'returned' || equalJson(effect.value, returned);
}

/** The kinds of operations in a history, numbered from 0. */
export class Kinds {
  readonly list: Kind[] = [];
  private readonly model: Model;
  /** If true, operations on different keys share a kind, and therefore its memoized transitions. */
  private readonly sharesKeys: boolean;
  private readonly values: ValueNumbers;
  private readonly byFunction = new Map<string, KindsOfFunction>();

  constructor(model: Model, sharesKeys = ignoresKeys(model)) {
    this.model = model;
    this.sharesKeys = sharesKeys;
    this.values = isBuiltIn(model) ? new ValueNumbers() : new ValueNumbers(exactHash);
  }

  /** Returns the operation kind ID for a successful operation. `returned` is undefined if the result is unknown. */
  done(f: string, key: string, value: Json, returned: Json | undefined): number {
    const known = this.of(f);
    const asked = this.argumentsOf(key, value);
    if (returned === undefined) return this.find(known.done, asked, f, key, value, 'done', null);
    const seen = this.values.numberOf(returned);
    let returns = known.returned.get(asked);
    if (returns === undefined) {
      returns = new Map();
      known.returned.set(asked, returns);
    }
    return this.find(returns, seen, f, key, value, 'returned', returned);
  }

  /** Sets `isRepeated` on the operation kinds that occur more than once. */
  count(kinds: Int32Array): void {
    const isMet = new Uint8Array(this.list.length);
    for (const kind of kinds) {
      if (kind < 0) continue;
      if (isMet[kind] === 1) this.list[kind]!.isRepeated = true;
      isMet[kind] = 1;
    }
  }

  refused(f: string, key: string, value: Json): number {
    return this.find(this.of(f).refused, this.argumentsOf(key, value), f, key, value, 'refused', null);
  }

  private argumentsOf(key: string, value: Json): number {
    return this.values.numberOf(this.sharesKeys ? value : [key, value]);
  }

  private of(f: string): KindsOfFunction {
    let known = this.byFunction.get(f);
    if (known === undefined) {
      known = { done: new Map(), returned: new Map(), refused: new Map() };
      this.byFunction.set(f, known);
    }
    return known;
  }

  private find(
    known: Map<number, number>,
    id: number,
    f: string,
    key: string,
    value: Json,
    expectation: Expectation,
    returned: Json,
  ): number {
    const kind = known.get(id);
    if (kind !== undefined) return kind;
    const preserves = expectation === 'refused' || this.model.operations[f]!.readOnly;
    known.set(id, this.list.length);
    return this.list.push({ operation: { f, key, value }, expectation, returned, preserves, isRepeated: false }) - 1;
  }
}

/** The operation kinds of one function, indexed by argument ID, and also by result ID if the result is known. */
interface KindsOfFunction {
  readonly done: Map<number, number>;
  readonly returned: Map<number, Map<number, number>>;
  readonly refused: Map<number, number>;
}
