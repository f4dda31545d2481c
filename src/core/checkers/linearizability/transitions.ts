import type { FirstInFirstOut, Json, Model } from '../../models/model.ts';
import { collectionStates } from './collections/index.ts';
import { Interner } from './interner.ts';
import { isOutcomeOf, type Kind } from './kinds.ts';
import { readableStates } from './search/readable.ts';
import { ILLEGAL, type States } from './states.ts';

export { ILLEGAL };

export interface SearchedModel extends Model {
  /** Distinguishes states that are equal as JSON. */
  readonly $hashOfState?: (state: Json) => number;
  /** If true, reads are searched as writes are. */
  readonly $mayReadsChange?: boolean;
}

/** If a history has more operation kinds than this limit, a dense transition table would be mostly empty. */
const DENSE_KINDS = 256;
const DENSE_CELLS = 2 ** 18;
const CACHE_SLOTS = 2 ** 16;

/** The maximum number of known states that `canLeadTo` tries as predecessors. */
const STATES_TRIED = 256;

/**
 * Represents the model as a state machine whose states and operations are integers. States are interned. Transitions
 * are memoized in a dense table if there are few operation kinds, and in a fixed-size cache otherwise.
 */
export class Transitions {
  /** The ID of the model's initial state. */
  readonly initial: number;
  /**
   * The single ID for all states that no read can observe (see `readableStates`), or ILLEGAL if states are not merged.
   */
  readonly unread: number = ILLEGAL;
  /** For each operation kind, the value is 1 if such operations never change the state. */
  readonly preserves: Uint8Array;
  /** For each operation kind, the value is 1 if the resulting state does not depend on the current state. */
  readonly overwrites: Uint8Array;
  /** For each operation kind, the value is 1 if such operations never remove data (see Growth). */
  readonly grows: Uint8Array;
  /** The queue operations (see Model), or null if the object is not a queue. */
  readonly firstInFirstOut: FirstInFirstOut | null;
  private readonly model: Model;
  private readonly kinds: readonly Kind[];
  private readonly states: Interner;
  /** The compact representation of a large collection's states, or null if each state is stored as a separate value. */
  private readonly long: States | null;
  private readonly readable: { has(state: Json): boolean } | null;
  private readonly width: number;
  /**
   * The transition table, indexed by `state * width + kind`. A cell holds 0 if the transition has not been computed, 1
   * if it is illegal, and the next state's ID + 2 otherwise.
   */
  private table: Int32Array;
  /** Each cache slot has three cells, which hold the state ID + 1, the operation kind and the next state. */
  private cache = new Int32Array(0);
  private mask = 0;

  /**
   * @param merges true to merge states that no read can distinguish, which shrinks the search if only a verdict is
   * needed
   * @param states the states that are already interned
   * @param many if the history of a collection has at least this many operation kinds, its states share common data
   * instead of each holding a full copy
   */
  constructor(
    model: SearchedModel,
    kinds: readonly Kind[],
    merges = false,
    states = new Interner(model.$hashOfState),
    many?: number,
  ) {
    this.model = model;
    this.kinds = kinds;
    this.states = states;
    this.readable = merges ? readableStates(model, kinds) : null;
    this.preserves = new Uint8Array(kinds.length);
    this.overwrites = new Uint8Array(kinds.length);
    this.grows = new Uint8Array(kinds.length);
    this.firstInFirstOut = model.firstInFirstOut ?? null;
    const { growth } = model;
    for (let kind = 0; kind < kinds.length; kind++) {
      const { operation, expectation } = kinds[kind]!;
      const preserves = model.$mayReadsChange ? expectation === 'refused' : kinds[kind]!.preserves;
      if (preserves) this.preserves[kind] = 1;
      else if (model.operations[operation.f]!.overwrites === true) this.overwrites[kind] = 1;
      if (growth !== undefined && (preserves || growth.grows(operation))) this.grows[kind] = 1;
    }
    this.long = collectionStates(model, kinds, many);
    this.initial = this.long?.initial ?? this.states.idOf(model.initial);
    // The stored value is irrelevant, because only an overwriting operation can leave this state.
    if (this.readable !== null) this.unread = this.states.values.push(model.initial) - 1;
    // The results of `mayBecome` are memoized in the same table, in a second set of columns.
    this.width = growth === undefined ? kinds.length : 2 * kinds.length;
    const dense = this.width <= DENSE_KINDS;
    this.table = new Int32Array(dense ? this.width * 16 : 0);
    this.resizeCache(dense ? 1 : Math.min(CACHE_SLOTS, this.width * 4));
  }

  /** Returns an equivalent state machine that uses the same IDs but does not merge states. */
  apart(): Transitions {
    return this.readable === null ? this : new Transitions(this.model, this.kinds, false, this.states);
  }

  /** The approximate memory used by the states, in bytes. */
  get bytes(): number {
    return this.states.bytes + (this.long?.bytes ?? 0);
  }

  /**
   * Returns true if an operation of this kind can change another state into this one. At most `STATES_TRIED` known
   * states are tried as the previous state.
   */
  canLeadTo(kind: number, state: number): boolean {
    if (this.preserves[kind] === 1) return false;
    if (this.long !== null) return this.long.canLeadTo(kind, state);
    const met = Math.min(this.states.values.length, STATES_TRIED);
    for (let before = 0; before < met; before++) {
      if (before !== state && this.step(before, kind) === state) return true;
    }
    return false;
  }

  /** Returns and resets the number of steps spent computing new transitions. */
  takeSteps(): number {
    const { states, long } = this;
    const steps = states.steps + (long?.steps ?? 0);
    states.steps = 0;
    if (long !== null) long.steps = 0;
    return steps;
  }

  kindOf(kind: number): Kind {
    return this.kinds[kind]!;
  }

  stateOf(state: number): Json {
    return this.long === null ? this.states.values[state]! : this.long.valueOf(state);
  }

  /** Returns the state after an operation of this kind, or ILLEGAL if its outcome is impossible in this state. */
  step(state: number, kind: number): number {
    const cell = state * this.width + kind;
    if (cell < this.table.length) {
      const known = this.table[cell]!;
      return known !== 0 ? known - 2 : this.fill(cell, state, kind);
    }
    return this.lookUp(state, kind);
  }

  /** Returns true if a grow-only object can get from this state to one that matches a read of this kind. */
  mayBecome(state: number, kind: number): boolean {
    return this.kinds[kind]!.expectation !== 'returned' || this.step(state, this.kinds.length + kind) !== ILLEGAL;
  }

  private fill(cell: number, state: number, kind: number): number {
    const next = this.compute(state, kind);
    this.table[cell] = next + 2;
    return next;
  }

  private lookUp(state: number, kind: number): number {
    const slot = 3 * (((Math.imul(state, 0x9e3779b1) + Math.imul(kind, 0x85ebca6b)) >>> 7) & this.mask);
    const { cache } = this;
    if (cache[slot] === state + 1 && cache[slot + 1] === kind) return cache[slot + 2]!;
    const next = this.compute(state, kind);
    cache[slot] = state + 1;
    cache[slot + 1] = kind;
    cache[slot + 2] = next;
    if (this.table.length > 0) this.widen(state);
    return next;
  }

  /**
   * Grows the transition table to hold more states. Once the table reaches its maximum size, the cache is used instead.
   */
  private widen(state: number): void {
    let size = this.table.length;
    while (size <= state * this.width) size *= 2;
    if (size > DENSE_CELLS) {
      if (this.mask < DENSE_CELLS / 16) this.resizeCache(DENSE_CELLS / 8);
      return;
    }
    const wider = new Int32Array(size);
    wider.set(this.table);
    this.table = wider;
  }

  /** Replaces the cache with an empty one that has at least this many slots. */
  private resizeCache(slots: number): void {
    this.mask = 2 ** Math.ceil(Math.log2(slots)) - 1;
    this.cache = new Int32Array(3 * (this.mask + 1));
  }

  private compute(state: number, kind: number): number {
    if (kind >= this.kinds.length) return this.computeGrowth(state, kind - this.kinds.length);
    if (this.long !== null) return this.long.step(state, kind);
    if (state === this.unread && this.overwrites[kind] === 0) {
      return this.kinds[kind]!.expectation === 'returned' ? ILLEGAL : state;
    }
    const effect = this.model.apply(this.states.values[state]!, this.kinds[kind]!.operation);
    if (!isOutcomeOf(this.kinds[kind]!, effect)) return ILLEGAL;
    if (effect.state === this.states.values[state] && state !== this.unread) return state;
    return this.readable?.has(effect.state) === false ? this.unread : this.states.idOf(effect.state);
  }

  private computeGrowth(state: number, kind: number): number {
    if (state === this.unread) return ILLEGAL;
    if (this.long !== null) return this.long.mayBecome(state, kind) ? state : ILLEGAL;
    return this.model.growth!.mayBecome(this.states.values[state]!, this.kinds[kind]!.returned) ? state : ILLEGAL;
  }
}
