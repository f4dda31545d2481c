import type { ObjectHistory } from '../object-history.ts';
import { ILLEGAL, type Transitions } from '../transitions.ts';
import { Configurations, DOMINATED } from './configurations.ts';
import type { CrashedPaths, PathEnd } from './crashed-paths.ts';
import type { Derivation } from './derivation.ts';
import type { Layout } from './layout.ts';
import { NO_READ, nextReads } from './lookahead.ts';
import type { OpenOperations } from './open-operations.ts';

/**
 * Computes all successors of a set of configurations, up to the point where the next returning operation has taken
 * effect. Call `begin` and `add`, and then expand the configurations one at a time until `isFinished`.
 */
export class Expansion {
  steps = 0;
  /** Beyond this many steps, an expansion is abandoned halfway, after which the search cannot continue. */
  limit = Number.POSITIVE_INFINITY;
  /** The configurations reached so far. The configurations before `cursor` have already been expanded. */
  readonly reached: Configurations;
  private cursor = 0;
  private readonly history: ObjectHistory;
  private readonly transitions: Transitions;
  private readonly layout: Layout;
  private readonly open: OpenOperations;
  private readonly derivation: Derivation | null;
  private readonly paths: CrashedPaths | null;
  private readonly nextReads: Int32Array | null;
  /**
   * These fields hold the slot of the returning operation, whether that operation overwrites the state, and the
   * position of its return event.
   */
  private returning = 0;
  private returningOverwrites = false;
  private position = 0;
  /** The configuration under construction. */
  private readonly scratch: Int32Array;

  constructor(
    history: ObjectHistory,
    transitions: Transitions,
    layout: Layout,
    open: OpenOperations,
    derivation: Derivation | null,
    paths: CrashedPaths | null,
  ) {
    this.history = history;
    this.transitions = transitions;
    this.layout = layout;
    this.open = open;
    this.derivation = derivation;
    this.paths = paths;
    this.nextReads = nextReads(history, transitions);
    this.reached = new Configurations(layout, open, paths);
    this.scratch = new Int32Array(layout.stride);
  }

  get isFinished(): boolean {
    return this.cursor === this.reached.count;
  }

  begin(slot: number, position: number): void {
    this.cursor = 0;
    this.returning = slot;
    this.returningOverwrites = this.open.bind(slot);
    this.position = position;
  }

  /** Adds a configuration from the frontier. */
  add(words: Int32Array, at: number): void {
    if (isDone(words, at, this.returning)) {
      this.reached.add(words, at);
      return;
    }
    this.copyToScratch(words, at);
    this.reachHidingIt();
  }

  /**
   * Generates every successor of the next configuration by applying one more operation. A configuration in which the
   * returning operation is already linearized is not expanded.
   */
  expandNext(): void {
    const at = this.cursor++ * this.layout.stride;
    const { words } = this.reached;
    if (words[at] !== DOMINATED && !isDone(words, at, this.returning)) {
      this.takeLive(at);
      if (this.paths !== null) this.takeCrashed(at, this.paths);
    }
    // Comparing two configurations costs about a quarter of a search step.
    this.steps += this.reached.comparisons >> 2;
    this.reached.comparisons &= 3;
    this.steps += this.transitions.takeSteps();
  }

  /**
   * Adds the configuration in `scratch`. If the returning operation may have been overwritten without being observed,
   * two variants are added: one in which the operation is linearized and one in which it can still take effect.
   */
  private reachHidingIt(): void {
    const { scratch, layout, derivation, returning } = this;
    const hidden = layout.hidden + (returning >> 5);
    const bit = 1 << (returning & 31);
    const wasHidden = (scratch[hidden]! & bit) !== 0;
    scratch[hidden]! &= ~bit;
    this.reach();
    if (!wasHidden || isDone(scratch, 0, returning)) return;
    scratch[1 + (returning >> 5)]! |= bit;
    if (derivation !== null) {
      scratch[layout.origin] = derivation.add(scratch[layout.origin]!, ~this.open.operation[returning]!);
    }
    this.reached.add(scratch, 0);
  }

  /**
   * Linearizes every legal open read in `scratch` and adds the result. The configuration is discarded if a grow-only
   * object can no longer reach the states that reads returned.
   */
  private reach(): void {
    const { scratch, layout, open, transitions } = this;
    const state = scratch[0]!;
    for (let word = 0; word < layout.slotWords; word++) {
      for (let rest = this.open.readers[word]! & ~scratch[1 + word]!; rest !== 0; rest &= rest - 1) {
        const slot = word * 32 + 31 - Math.clz32(rest & -rest);
        this.steps++;
        const kind = open.kind[slot]!;
        if (transitions.step(state, kind) !== ILLEGAL) this.linearize(slot, state);
        else if (this.isHopeless(state, slot)) return;
      }
    }
    const nextRead = this.nextReads?.[this.position] ?? NO_READ;
    if (nextRead !== NO_READ && !transitions.mayBecome(state, this.history.kind[nextRead]!)) return;
    this.reached.add(scratch, 0);
  }

  /** Returns true if a grow-only object can no longer reach the state returned by an open read. */
  private isHopeless(state: number, slot: number): boolean {
    if (this.nextReads === null || this.open.operation[slot] === this.history.unforeseen) return false;
    return !this.transitions.mayBecome(state, this.open.kind[slot]!);
  }

  private takeLive(at: number): void {
    const { layout, open, transitions } = this;
    const state = this.reached.words[at]!;
    for (let word = 0; word < layout.slotWords; word++) {
      for (let rest = open.writers[word]! & ~this.reached.words[at + 1 + word]!; rest !== 0; rest &= rest - 1) {
        const slot = word * 32 + 31 - Math.clz32(rest & -rest);
        this.steps++;
        const next = transitions.step(state, open.kind[slot]!);
        if (next === ILLEGAL || open.mustWait(slot, this.reached.words, at)) continue;
        this.copyToScratch(this.reached.words, at);
        this.linearize(slot, next);
        this.reachHidingIt();
      }
    }
  }

  /** Applies crashed operations if they enable another operation or change its effect. */
  private takeCrashed(at: number, paths: CrashedPaths): void {
    for (const [target, ends] of paths.targets(this.reached.words, at)) {
      if (paths.overflowed || this.steps + this.reached.comparisons / 4 > this.limit + 1) break;
      if (this.explainsRead(at, target)) this.takePaths(at, ends, -1, target);
      else this.takeLiveAfter(at, target, ends);
    }
    this.steps += paths.steps;
    paths.steps = 0;
  }

  private explainsRead(at: number, state: number): boolean {
    const { layout, open, transitions } = this;
    for (let word = 0; word < layout.slotWords; word++) {
      for (let rest = this.open.readers[word]! & ~this.reached.words[at + 1 + word]!; rest !== 0; rest &= rest - 1) {
        this.steps++;
        if (transitions.step(state, open.kind[word * 32 + 31 - Math.clz32(rest & -rest)]!) !== ILLEGAL) return true;
      }
    }
    return false;
  }

  private takeLiveAfter(at: number, target: number, ends: readonly PathEnd[]): void {
    const { layout, open, transitions } = this;
    const state = this.reached.words[at]!;
    for (let word = 0; word < layout.slotWords; word++) {
      for (let rest = open.writers[word]! & ~this.reached.words[at + 1 + word]!; rest !== 0; rest &= rest - 1) {
        const slot = word * 32 + 31 - Math.clz32(rest & -rest);
        const kind = open.kind[slot]!;
        if (transitions.overwrites[kind] === 1) continue;
        this.steps++;
        const next = transitions.step(target, kind);
        if (next === ILLEGAL || next === transitions.step(state, kind)) continue;
        if (!open.mustWait(slot, this.reached.words, at)) this.takePaths(at, ends, slot, next);
      }
    }
  }

  /** Follows every path of crashed operations to one state, and then applies the operation in `slot`, if any. */
  private takePaths(at: number, ends: readonly PathEnd[], slot: number, next: number): void {
    const { scratch, layout, derivation } = this;
    for (const end of ends) {
      const { counters, overwrites } = end;
      this.steps++;
      this.copyToScratch(this.reached.words, at);
      for (let word = 0; word < layout.counterWords; word++) scratch[layout.counters + word] = counters[word]!;
      if (derivation !== null) this.derive(end);
      scratch[0] = next;
      if (overwrites) this.hideOverwritten();
      if (slot >= 0) this.linearize(slot, next);
      this.reach();
    }
  }

  /**
   * Appends a path's crashed operations, in order, to the derivation: the list of operations that led to the
   * configuration in `scratch`.
   */
  private derive(end: PathEnd): void {
    const path: number[] = [];
    for (let step: PathEnd | null = end; step !== null; step = step.before) path.push(step.operation);
    const { origin } = this.layout;
    for (const operation of path.reverse()) {
      this.scratch[origin] = this.derivation!.add(this.scratch[origin]!, operation);
    }
  }

  /** Linearizes the operation that occupies the given slot, updating the configuration in `scratch`. */
  private linearize(slot: number, next: number): void {
    const { scratch, layout, open, derivation } = this;
    const word = slot >> 5;
    const bit = 1 << (slot & 31);
    scratch[0] = next;
    scratch[1 + word]! |= bit;
    scratch[layout.hidden + word]! &= ~bit;
    if (derivation !== null) scratch[layout.origin] = derivation.add(scratch[layout.origin]!, open.operation[slot]!);
    if (this.transitions.overwrites[open.kind[slot]!] === 0) return;
    this.hideOverwritten();
    if (this.returningOverwrites) scratch[layout.hidden + (this.returning >> 5)]! |= 1 << (this.returning & 31);
  }

  /**
   * Marks every open overwriting operation as hidden, because each may have taken effect unobserved just before the
   * state was overwritten.
   */
  private hideOverwritten(): void {
    const { scratch, layout, open } = this;
    for (let word = 0; word < layout.slotWords; word++) {
      scratch[layout.hidden + word]! |= open.overwriters[word]! & ~scratch[1 + word]!;
    }
  }

  private copyToScratch(words: Int32Array, at: number): void {
    const { scratch, layout } = this;
    for (let word = 0; word < layout.stride; word++) scratch[word] = words[at + word]!;
  }
}

/** Returns true if the operation in a slot is linearized in the configuration at `words[at]`. */
export function isDone(words: Int32Array, at: number, slot: number): boolean {
  return (words[at + 1 + (slot >> 5)]! & (1 << (slot & 31))) !== 0;
}
