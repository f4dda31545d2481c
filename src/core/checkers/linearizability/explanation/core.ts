import { isArray } from '../../../models/json.ts';
import type { Json, Model } from '../../../models/model.ts';
import { register } from '../../../models/register.ts';
import { Interner } from '../interner.ts';
import type { Kind, Kinds } from '../kinds.ts';
import { NOTHING, type ObjectHistory } from '../object-history.ts';
import { SearchPortfolio } from '../search/search-portfolio.ts';
import { Transitions } from '../transitions.ts';
import { hasNoOrder } from './has-no-order.ts';
import { BOUND, FREED, OMITTED, restrict } from './restrict.ts';

/**
 * The step budgets for the whole minimization and for a single trial. Both budgets grow with the length of the history,
 * so that a long history can still be traversed.
 */
const BUDGET = 500_000;
const BUDGET_OF_ENTRY = 100;
const TRIAL_BUDGET = 50_000;
const TRIAL_BUDGET_OF_ENTRY = 10;

/** A counterexample is computed only if the history has at most this many calls and returns. */
const LONGEST = 2 ** 20;

/**
 * The number of operations that the first trial keeps in addition to the failing operation, and the factor by which
 * later trials increase that number.
 */
const FIRST_TRIED = 2;
const MORE_TRIED = 3;

/**
 * Finds a small set of operations that conflict regardless of what all others did, and returns their event indexes.
 *
 * Freeing an operation allows it to take effect at any time or never (a freed read is ignored). Freeing can only add
 * linearizations, so if the history still fails, the operation is not part of the conflict. The search first finds a
 * sufficient set, starting with the latest operations on the same value. It then removes chunks of decreasing size, as
 * in delta debugging (Zeller & Hildebrandt 2002). When the budget runs out, the remaining operations are kept, which
 * affects only the length of the report. A second pass then tries to begin at a later write (see `fromLatestWrite`).
 *
 * @param entry the position of the return that cannot be linearized
 * @param named the return event of the operation that the violation message mentions. That operation is freed last, so
 * that the message and the counterexample describe the same conflict.
 */
export function coreOf(
  model: Model,
  kinds: Kinds,
  object: ObjectHistory,
  entry: number,
  named: number | null,
): number[] {
  const trials = new Trials(model, kinds, object, entry + 1);
  const failing = ~object.entries[entry]!;
  const isNamed = (operation: number) => object.completion[operation] === named;
  const fixed = [...trials.candidates.filter(isNamed), failing];
  // Each trial takes time proportional to the length of the history, so very long histories are not minimized.
  if (object.entries.length > LONGEST) return [];
  const bound = withoutChunks(enough(trials, failing, fixed), trials, fixed);
  const needed = fixed.length > 1 && trials.fails([...bound, failing]) ? [failing] : fixed;
  // The second pass matters most for a long list, on which the first pass may have spent the whole budget.
  trials.budget = budgetFor(entry + 1);
  return eventsOf(object, [...fromLatestWrite(bound, trials, failing, needed), ...needed]);
}

function budgetFor(entries: number): number {
  return BUDGET + BUDGET_OF_ENTRY * entries;
}

/** Returns the event indexes of the given operations, in order. */
export function eventsOf(object: ObjectHistory, operations: readonly number[]): number[] {
  const events = operations.flatMap((operation) => [object.source[operation]!, object.completion[operation]!]);
  return events.filter((event) => event >= 0).sort((left, right) => left - right);
}

/**
 * Returns a set of operations that is sufficient to cause the violation. The operations are listed in invocation order.
 */
function enough(trials: Trials, failing: number, fixed: readonly number[]): readonly number[] {
  const all = trials.candidates.filter((operation) => !fixed.includes(operation));
  const latest = all.toReversed();
  const tried = [
    ...latest.filter((each) => trials.areAlike(each, failing)),
    ...latest.filter((each) => !trials.areAlike(each, failing)),
  ];
  for (let count = FIRST_TRIED; count < all.length && trials.budget > 0; count *= MORE_TRIED) {
    const some = tried.slice(0, count).sort((left, right) => left - right);
    if (trials.fails([...some, ...fixed])) return some;
  }
  return all;
}

/**
 * Shortens a conflict whose values repeat. A freed write may take effect last, so every write of a stale value has to
 * stay bound. However, a later write erases the effects of all operations that returned before its call. The conflict
 * can therefore start at the latest write that shares a value with the failing operation, and from which it still fails.
 */
function fromLatestWrite(
  bound: readonly number[],
  trials: Trials,
  failing: number,
  fixed: readonly number[],
): readonly number[] {
  const { callAt, returnAt } = trials.object;
  const writes = [...bound, ...fixed].filter((each) => trials.isBlindWrite(each) && trials.areAlike(each, failing));
  for (const start of writes.sort((left, right) => right - left)) {
    const later = bound.filter((each) => returnAt[each]! > callAt[start]!);
    if (later.length === bound.length || trials.budget <= 0) break;
    if (trials.fails([...later, ...fixed], start)) return withoutChunks(later, trials, fixed, start);
  }
  return bound;
}

/**
 * Tries to remove each chunk of operations, starting with the oldest chunk. A chunk is removed if the history is still
 * not linearizable without it. The size of the chunks is then halved, down to one operation.
 */
function withoutChunks(
  bound: readonly number[],
  trials: Trials,
  fixed: readonly number[],
  start = NOTHING,
): readonly number[] {
  let kept = bound;
  for (let size = Math.ceil(bound.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < kept.length && trials.budget > 0;) {
      const rest = [...kept.slice(0, from), ...kept.slice(from + size)];
      if (trials.fails([...rest, ...fixed], start)) kept = rest;
      else from += size;
    }
  }
  return kept;
}

/**
 * Runs trial checks on a prefix of an object's history. Each trial keeps a chosen set of operations unchanged and lets
 * all other operations take effect at any time or not at all (see `coreOf`).
 */
class Trials {
  /** The operations in the prefix that constrain the order, in invocation order. */
  readonly candidates: readonly number[];
  /** The number of steps remaining for further trials. */
  budget: number;
  readonly object: ObjectHistory;
  private readonly kinds: readonly Kind[];
  private readonly length: number;
  private readonly transitions: Transitions;
  /** For each operation, the ID of the operation kind to use when its result is treated as unknown. */
  private readonly freeKind: Int32Array;
  /** For each operation kind, the IDs of the values that it involves. */
  private readonly values: readonly (readonly number[])[];
  /** True for a register, where a write replaces the entire state. */
  private readonly holdsOneValue: boolean;

  constructor(model: Model, kinds: Kinds, object: ObjectHistory, length: number) {
    this.object = object;
    this.kinds = kinds.list;
    this.length = length;
    this.budget = budgetFor(length);
    this.freeKind = Int32Array.from(object.kind, (kind) => {
      const { operation } = kinds.list[kind]!;
      return kinds.done(operation.f, operation.key, operation.value as Json, undefined);
    });
    this.transitions = new Transitions(model, kinds.list, true);
    this.holdsOneValue = model.apply === register.apply;
    const numbers = new Interner();
    this.values = kinds.list.map(({ operation, returned, expectation, preserves }) => {
      const asked = (operation.value ?? null) as Json;
      const given =
        preserves && expectation === 'returned' ? [] : isArray(asked) && operation.f === 'cas' ? asked : [asked];
      return [...given, ...(expectation === 'returned' ? [returned] : [])].map((value) => numbers.idOf(value));
    });
    const { preserves } = this.transitions;
    this.candidates = Array.from(object.entries.subarray(0, length)).filter((entry) => {
      return entry >= 0 && (object.returnAt[entry]! < length || preserves[object.kind[entry]!] === 0);
    });
  }

  /** Returns true if two operations involve the same value. */
  areAlike(one: number, other: number): boolean {
    const values = this.valuesOf(other);
    return this.valuesOf(one).some((value) => values.includes(value));
  }

  /** Returns true if an operation replaces the state, and has no result that could depend on the earlier state. */
  isBlindWrite(operation: number): boolean {
    const kind = this.object.kind[operation]!;
    return this.transitions.overwrites[kind] === 1 && this.kinds[kind]!.expectation === 'done';
  }

  private valuesOf(operation: number): readonly number[] {
    return this.values[this.object.kind[operation]!]!;
  }

  /**
   * Builds the `free` array for `restrict`. An unconstrained register write is omitted if no other operation needs its
   * value, because otherwise thousands of such writes would be tried at every position.
   */
  private freeWithout(bound: readonly number[], start: number): Uint8Array {
    const { object, transitions, kinds } = this;
    const free = new Uint8Array(object.operations).fill(FREED);
    for (const operation of bound) free[operation] = BOUND;
    if (bound.includes(start)) this.eraseBefore(start, free);
    if (!this.holdsOneValue || bound.some((each) => kinds[object.kind[each]!]!.expectation === 'refused')) return free;
    const wanted = new Set<number>();
    for (let operation = 0; operation < object.operations; operation++) {
      const kind = object.kind[operation]!;
      const needsValue =
        transitions.overwrites[kind] === 0 && (free[operation] === BOUND || transitions.preserves[kind] === 0);
      if (needsValue) for (const value of this.valuesOf(operation)) wanted.add(value);
    }
    for (let operation = 0; operation < object.operations; operation++) {
      if (free[operation] === BOUND || transitions.overwrites[object.kind[operation]!] === 0) continue;
      if (!this.valuesOf(operation).some((value) => wanted.has(value))) free[operation] = OMITTED;
    }
    return free;
  }

  /**
   * Omits the operations that returned before the call of a blind write. An operation that overlaps the write is freed,
   * because its result may depend on the omitted ones. An overlapping blind write has no such result, and stays bound:
   * if it were freed, it could take effect last, and explain the failing operation.
   */
  private eraseBefore(write: number, free: Uint8Array): void {
    const { operations, callAt, returnAt } = this.object;
    for (let operation = 0; operation < operations && callAt[operation]! < returnAt[write]!; operation++) {
      if (returnAt[operation]! < callAt[write]!) free[operation] = OMITTED;
      else if (!this.isBlindWrite(operation)) free[operation] = FREED;
    }
  }

  /** @param start a blind write. If it is among the bound operations, the history starts with it. */
  fails(bound: readonly number[], start = NOTHING): boolean {
    const { object, length, freeKind, transitions } = this;
    const free = this.freeWithout(bound, start);
    const { preserves } = transitions;
    const weakened = restrict(object, { length, free, freeKind, preserves, without: NOTHING, unforeseen: NOTHING });
    const portfolio = new SearchPortfolio(weakened, transitions, false);
    const hasFailed = hasNoOrder(portfolio, TRIAL_BUDGET + TRIAL_BUDGET_OF_ENTRY * length);
    // Setting up a trial costs about one step per history event, and that cost dominates if the search ends quickly.
    this.budget -= portfolio.steps + length;
    return hasFailed;
  }
}
