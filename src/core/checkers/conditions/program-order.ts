import type { Json, Model } from '../../models/model.ts';
import { scramble } from '../linearizability/hash-json.ts';
import { type Kind, Kinds } from '../linearizability/kinds.ts';
import { Visited } from '../linearizability/search/visited.ts';
import { zobristKeys } from '../linearizability/search/zobrist.ts';
import { ILLEGAL, Transitions } from '../linearizability/transitions.ts';
import type { ClientOperation } from './operations.ts';

/** The approximate memory limit of the search, in bytes. */
const MEMORY = 160 * 2 ** 20;

/** This search does not need to count crashed operations, because each one is identified by its process. */
const NO_COUNTERS = new Int32Array(0);

/**
 * Marks an operation that never returned. Such an operation is always the last one in its process, and may be omitted
 * from the order.
 */
const OPTIONAL = 1;

/**
 * Searches for a total order of all operations on all keys. The order must respect each process's program order, but
 * not real time. Legal reads are added to the order immediately, which is safe because they do not change the state.
 * Other operations are tried in invocation order. The search memoizes failed configurations, each of which consists of
 * the position of every process and the state of every object.
 */
export class ProgramOrderSearch {
  steps = 0;
  /**
   * The largest number of operations that the search has placed in a valid order, and the position of each process at
   * that point.
   */
  deepest = -1;
  deepestPositions: readonly number[] = [];
  deepestStates: readonly Json[] = [];
  private readonly programs: readonly (readonly number[])[];
  private readonly operations: readonly ClientOperation[];
  private readonly kind: Int32Array;
  private readonly object: Int32Array;
  private readonly optional: Uint8Array;
  private readonly transitions: Transitions;
  private readonly visited = new Visited(NO_COUNTERS);
  private readonly keys;
  private readonly positions: Int32Array;
  /** The current state ID of each object. */
  private readonly states: Int32Array;
  private readonly hash = [0, 0, 0];
  /** The number of required operations that have not yet been placed in the order. */
  private left = 0;
  // The stack of search choices. Each entry records the chosen process, the previous state, and whether the choice was
  // forced.
  private readonly chosen: number[] = [];
  private readonly stateBefore: number[] = [];
  private readonly forced: boolean[] = [];

  constructor(operations: readonly ClientOperation[], model: Model) {
    const kinds = new Kinds(model);
    const relevant = operations.filter(({ readOnly, returned }) => !readOnly || returned !== undefined);
    const objects = new Map<string, number>();
    const programs = new Map<number, number[]>();
    this.operations = relevant;
    this.kind = new Int32Array(relevant.length);
    this.object = new Int32Array(relevant.length);
    this.optional = new Uint8Array(relevant.length);
    relevant.forEach((operation, number) => {
      const { process, f, key, askedKey, asked, ok, refused, returned } = operation;
      this.kind[number] = refused
        ? kinds.refused(f, askedKey, asked)
        : kinds.done(f, askedKey, asked, ok ? returned : undefined);
      this.object[number] = objects.getOrInsert(key, objects.size);
      if (ok || refused) this.left++;
      else this.optional[number] = OPTIONAL;
      programs.getOrInsert(process, []).push(number);
    });
    this.programs = [...programs.values()];
    kinds.count(this.kind);
    this.transitions = new Transitions(model, kinds.list);
    this.keys = zobristKeys(relevant.length);
    this.positions = new Int32Array(this.programs.length);
    this.states = new Int32Array(Math.max(1, objects.size)).fill(this.transitions.initial);
  }

  /**
   * Returns `none` if no valid order exists, or `unknown` if the budget ran out.
   *
   * @param countsStates whether the limits include the states, which can be many and large without a model's shortcuts
   */
  run(budget: number, countsStates: boolean): 'found' | 'none' | 'unknown' {
    for (let from = 0; ;) {
      if (from === 0) this.takeReads();
      if (this.left === 0) return 'found';
      if (countsStates) this.steps += this.transitions.takeSteps();
      const bytes = this.visited.bytes + (countsStates ? this.transitions.bytes : 0);
      if (this.steps > budget || bytes > MEMORY) return 'unknown';
      const next = this.choose(from);
      if (next !== null) from = 0;
      else {
        const back = this.takeBack();
        if (back === null) return 'none';
        from = back;
      }
    }
  }

  /**
   * Returns the next operation of each process at the deepest point that the search reached, together with the state of
   * that operation's object.
   */
  stuck(): { readonly operation: ClientOperation; readonly state: Json }[] {
    return this.programs.flatMap((program, process) => {
      const next = program[this.deepestPositions[process]!];
      if (next === undefined || this.optional[next] === OPTIONAL) return [];
      return [{ operation: this.operations[next]!, state: this.deepestStates[this.object[next]!]! }];
    });
  }

  /** Returns the operations that have been placed so far, in their order, for each object. */
  orders(): readonly (readonly Kind[])[] {
    const positions = new Int32Array(this.programs.length);
    const orders = new Map<number, Kind[]>();
    for (const process of this.chosen) {
      const operation = this.programs[process]![positions[process]!++]!;
      orders.getOrInsert(this.object[operation]!, []).push(this.transitions.kindOf(this.kind[operation]!));
    }
    return [...orders.values()];
  }

  private takeReads(): void {
    const { transitions, kind, object, states } = this;
    for (let process = 0, idle = 0; idle < this.programs.length; process = (process + 1) % this.programs.length) {
      const next = this.programs[process]![this.positions[process]!];
      this.steps++;
      const legal =
        next !== undefined &&
        transitions.preserves[kind[next]!] === 1 &&
        transitions.step(states[object[next]!]!, kind[next]!) !== ILLEGAL;
      if (legal) this.place(process, states[object[next]!]!, true);
      idle = legal ? 0 : idle + 1;
    }
    const placed = this.chosen.length;
    if (placed <= this.deepest) return;
    this.deepest = placed;
    this.deepestPositions = [...this.positions];
    this.deepestStates = Array.from(this.states, (state) => transitions.stateOf(state));
  }

  /**
   * Finds the next write that leads to a new configuration, and appends it to the order. The first `from` candidates
   * are skipped.
   */
  private choose(from: number): number | null {
    const { transitions, kind, object, states } = this;
    const writers = this.writersByCall();
    for (let rank = from; rank < writers.length; rank++) {
      const process = writers[rank]!;
      const operation = this.programs[process]![this.positions[process]!]!;
      const before = states[object[operation]!]!;
      const next = transitions.step(before, kind[operation]!);
      this.steps++;
      if (next === ILLEGAL || (next === before && this.optional[operation] === OPTIONAL)) continue;
      this.place(process, next, false);
      if (this.visited.add(this.hash[0]!, this.hash[1]!, this.hash[2]!, 0, NO_COUNTERS)) return process;
      this.unplace();
    }
    return null;
  }

  /** Returns the processes whose next operation is a write, in invocation order. */
  private writersByCall(): number[] {
    const next = (process: number) => this.programs[process]![this.positions[process]!];
    const writers: number[] = [];
    for (let process = 0; process < this.programs.length; process++) {
      const operation = next(process);
      if (operation !== undefined && this.transitions.preserves[this.kind[operation]!] === 0) writers.push(process);
    }
    // Operations are numbered in invocation order.
    return writers.sort((left, right) => next(left)! - next(right)!);
  }

  /**
   * Backtracks to the last choice that has an untried alternative. Returns the index of the next candidate to try, or
   * null if the search is exhausted.
   */
  private takeBack(): number | null {
    while (this.chosen.length > 0) {
      const process = this.chosen.at(-1)!;
      const forced = this.forced.at(-1)!;
      this.unplace();
      if (!forced) return this.writersByCall().indexOf(process) + 1;
    }
    return null;
  }

  private place(process: number, state: number, forced: boolean): void {
    const operation = this.programs[process]![this.positions[process]!]!;
    const object = this.object[operation]!;
    this.chosen.push(process);
    this.stateBefore.push(this.states[object]!);
    this.forced.push(forced);
    this.positions[process]!++;
    if (this.optional[operation] !== OPTIONAL) this.left--;
    this.flip(operation, object, this.states[object]!, state);
    this.states[object] = state;
  }

  private unplace(): void {
    const process = this.chosen.pop()!;
    const state = this.stateBefore.pop()!;
    this.forced.pop();
    this.positions[process]!--;
    const operation = this.programs[process]![this.positions[process]!]!;
    const object = this.object[operation]!;
    if (this.optional[operation] !== OPTIONAL) this.left++;
    this.flip(operation, object, this.states[object]!, state);
    this.states[object] = state;
  }

  /** Updates the configuration hash, which covers both the operations ordered so far and the states of the objects. */
  private flip(operation: number, object: number, before: number, after: number): void {
    const { hash, keys } = this;
    hash[0]! ^= keys.first[operation]! ^ nameOf(object, before, 1) ^ nameOf(object, after, 1);
    hash[1]! ^= keys.second[operation]! ^ nameOf(object, before, 2) ^ nameOf(object, after, 2);
    hash[2]! ^= keys.third[operation]! ^ nameOf(object, before, 3) ^ nameOf(object, after, 3);
  }
}

function nameOf(object: number, state: number, word: number): number {
  return scramble(scramble(Math.imul(object, 0x9e3779b1) + word) ^ Math.imul(state + 1, 0x85ebca6b));
}
