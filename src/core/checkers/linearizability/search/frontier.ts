import { NEVER, type ObjectHistory } from '../object-history.ts';
import type { Transitions } from '../transitions.ts';
import { DOMINATED } from './configurations.ts';
import { CrashedPaths } from './crashed-paths.ts';
import { Derivation } from './derivation.ts';
import { Expansion, isDone } from './expansion.ts';
import { type Layout, layoutOf } from './layout.ts';
import { OpenOperations } from './open-operations.ts';
import { type Blocked, type Search, type SearchVerdict, STATES_KEPT } from './search.ts';

const NOTHING_RETURNS = -1;

/**
 * A breadth-first search that processes the history event by event. After each event, the frontier holds all possible
 * configurations of the object, except dominated ones. Operations are linearized lazily: only when a return requires
 * it, and only as many as that return needs.
 * When an operation such as a write overwrites the state, any other open overwriting operation may have taken effect
 * just before it without being observed. Those operations are marked as hidden, which means that they can later be
 * treated as either linearized or not.
 * Completed operations are discarded, so memory use depends on the number of open operations rather than on the length
 * of the history. The earliest violation is the first return that leaves the frontier empty.
 */
export class Frontier implements Search {
  private readonly history: ObjectHistory;
  private readonly transitions: Transitions;
  private readonly layout: Layout;
  private readonly open: OpenOperations;
  private readonly derivation: Derivation | null;
  /** The effects of the crashed operations invoked so far, or null if the history has none. */
  private readonly paths: CrashedPaths | null;
  private readonly classOf = new Map<number, number>();
  private readonly expansion: Expansion;

  /** The configurations in the frontier after the most recent event. `count` gives their number. */
  private frontier: Int32Array;
  private count = 1;
  private position = 0;
  /** The slot of the operation whose return is being processed. */
  private returning = NOTHING_RETURNS;

  /**
   * @param keepOrder true to record the data that `order` needs, which costs memory for every configuration reached
   * @param counted for each class of crashed operations, 0 to let them repeat without limit, or null to count all
   * classes. If some classes are not counted, an order that the search finds may be invalid. A violation that it finds
   * is still real, but may not be the earliest.
   */
  constructor(history: ObjectHistory, transitions: Transitions, keepOrder: boolean, counted: Uint8Array | null = null) {
    this.history = history;
    this.transitions = transitions;
    this.layout = layoutOf(history);
    this.open = new OpenOperations(history, transitions, this.layout);
    this.derivation = keepOrder ? new Derivation() : null;
    const { classes } = this.layout;
    const counts = counted ?? new Uint8Array(classes.length).fill(1);
    this.paths = classes.length === 0 ? null : new CrashedPaths(this.layout, transitions, counts);
    classes.forEach(({ kind }, number) => {
      this.classOf.set(kind, number);
    });
    this.expansion = new Expansion(history, transitions, this.layout, this.open, this.derivation, this.paths);
    this.frontier = new Int32Array(this.layout.stride * 16);
    this.frontier[0] = transitions.initial;
  }

  get steps(): number {
    return this.expansion.steps;
  }

  get bytes(): number {
    const recorded = (this.derivation?.bytes ?? 0) + (this.paths?.bytes ?? 0);
    return this.expansion.reached.bytes + this.frontier.byteLength + this.history.operations * 4 + recorded;
  }

  /**
   * Like `run`, for a search that is never resumed. Unlike `run`, this method can stop in the middle of an expansion,
   * because a single expansion can take millions of steps.
   */
  runOnce(steps: number): SearchVerdict {
    this.expansion.limit = steps;
    return this.run(steps);
  }

  run(steps: number): SearchVerdict {
    const { expansion } = this;
    while (expansion.steps < steps) {
      if (this.paths?.overflowed) return 'gave-up';
      if (this.returning === NOTHING_RETURNS) {
        if (this.position === this.history.entries.length) return 'linearizable';
        this.readEntry(this.history.entries[this.position]!);
      } else if (!expansion.isFinished) expansion.expandNext();
      else if (!this.finishReturn()) return 'not-linearizable';
    }
    return 'running';
  }

  blocked(): Blocked {
    const { reached } = this.expansion;
    const { stride } = this.layout;
    const states = new Set<number>();
    for (let at = 0; at < reached.count * stride && states.size < STATES_KEPT; at += stride) {
      if (reached.words[at] !== DOMINATED) states.add(reached.words[at]!);
    }
    // States reachable through crashed operations are not stored as configurations, so add them here.
    for (let at = 0; at < reached.count * stride && states.size < STATES_KEPT; at += stride) {
      if (reached.words[at] === DOMINATED) continue;
      for (const state of this.paths?.targets(reached.words, at).keys() ?? []) states.add(state);
    }
    return {
      entry: this.position,
      states: [...states].slice(0, STATES_KEPT),
      mayBeMore: states.size >= STATES_KEPT || (this.paths?.overflowed ?? false),
      isEarliest: this.paths?.countsAll ?? true,
    };
  }

  order(): number[] | null {
    const replacesState = (operation: number) => this.transitions.overwrites[this.history.kind[operation]!] === 1;
    return this.derivation?.path(this.frontier[this.layout.origin]!, replacesState) ?? null;
  }

  private readEntry(entry: number): void {
    this.expansion.steps++;
    if (entry < 0) {
      this.startReturn(this.open.slotOf[~entry]!);
      return;
    }
    const kind = this.history.kind[entry]!;
    if (this.history.returnAt[entry] === NEVER) this.paths!.called(this.classOf.get(kind)!);
    else this.open.open(entry);
    this.position++;
  }

  /** Starts processing a return event. The returning operation must now be linearized in every configuration. */
  private startReturn(slot: number): void {
    const { frontier, expansion, count } = this;
    const { stride } = this.layout;
    expansion.steps += count;
    let done = 0;
    for (let i = 0; i < count; i++) {
      if (isDone(frontier, i * stride, slot)) done++;
    }
    if (done === count) {
      for (let i = 0; i < count; i++) this.forget(i * stride, slot);
      this.open.close(slot);
      this.position++;
      return;
    }
    this.returning = slot;
    expansion.begin(slot, this.position);
    // First add the configurations in which the operation is already linearized, because they dominate most successors
    // of the other configurations.
    for (const isSurvivor of [true, false]) {
      for (let i = 0; i < count; i++) {
        if (isDone(frontier, i * stride, slot) === isSurvivor) expansion.add(frontier, i * stride);
      }
    }
  }

  /** Releases an operation's slot in one configuration of the frontier. */
  private forget(at: number, slot: number): void {
    this.frontier[at + 1 + (slot >> 5)]! &= ~(1 << (slot & 31));
  }

  /** Keeps only the configurations in which the returning operation is linearized. Returns false if there are none. */
  private finishReturn(): boolean {
    const { returning } = this;
    const { reached } = this.expansion;
    const { stride } = this.layout;
    if (this.frontier.length < reached.count * stride) this.frontier = new Int32Array(reached.words.length);
    let kept = 0;
    for (let number = 0; number < reached.count; number++) {
      const from = number * stride;
      if (reached.words[from] === DOMINATED || !isDone(reached.words, from, returning)) continue;
      const to = kept++ * stride;
      for (let offset = 0; offset < stride; offset++) this.frontier[to + offset] = reached.words[from + offset]!;
      this.forget(to, returning);
    }
    if (kept === 0) return false;
    this.count = kept;
    reached.clear();
    this.open.close(returning);
    this.returning = NOTHING_RETURNS;
    this.position++;
    return true;
  }
}
