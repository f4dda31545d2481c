import { isBuiltIn, type PropertyContext, type PropertyDefinition } from '../../../core/checkers/property.ts';
import { ObjectStates, type Saved } from '../../../core/models/object-states.ts';
import { PropertyChecker } from '../../../core/runner/checks/property-checker.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Listener } from '../../../core/sim/listening/listener.ts';
import { callbackNames } from '../../../core/sim/listening/listener-index.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { HistoryRecorder } from '../../../core/workloads/history-recorder.ts';
import { READS_HISTORY } from '../state/client-histories.ts';
import type { HandlerRunner } from '../state/handler-runner.ts';
import type { Transition } from '../state/local-state.ts';
import { undecidedIn } from './undecided.ts';
import { WatchedWorld } from './watched-world.ts';

/** A property's response to a transition, given the states of the nodes that it read. */
export interface PropertyStep {
  readonly reads: readonly NodeId[];
  readonly states: readonly number[];
  readonly next: number;
  readonly violation: string | null;
}

/**
 * The states of one property. An uncached transition is run again with the property attached as a listener, because a
 * property may read a disk in the middle of a handler.
 */
export class PropertyStates {
  readonly name: string;
  /** The listeners to which events are sent. */
  readonly listeners: readonly Listener[];
  readonly checker: PropertyChecker;
  /** The objects that hold the property's state. */
  private readonly roots: readonly Listener[];
  private readonly runner: HandlerRunner;
  private readonly methods: ReadonlySet<string>;
  private readonly objects: ObjectStates;
  /** A user's property may read the order of a Map or a Set. */
  private readonly mayReadOrder: boolean;
  private readonly numbers = new Map<string, number>();
  private readonly saved: Saved[] = [];
  private readonly steps = new Map<number, PropertyStep[]>();
  /** The ID of the state that the property's listeners are currently in. */
  private current = -1;
  private hasReadHistory = false;
  /**
   * The cached results of `onEnd`. The results are keyed by property state, then by the set of nodes that `onEnd` read,
   * and then by the local states of those nodes.
   */
  private readonly endings: Map<
    string,
    { readonly reads: readonly NodeId[]; readonly results: Map<string, string | null> }
  >[] = [];
  /**
   * While a transition runs, these fields hold the active node, the local states of all nodes, and the nodes that the
   * property has read.
   */
  private active: NodeId | null = null;
  private locals: ArrayLike<number> = [];
  private readonly reads = new Set<NodeId>();

  constructor(
    property: PropertyDefinition,
    { clients, protocol, options }: Scenario,
    runner: HandlerRunner,
    keepsOrder: boolean,
  ) {
    this.name = property.name;
    this.runner = runner;
    this.mayReadOrder = !isBuiltIn(property);
    this.objects = new ObjectStates({ isOrdered: keepsOrder && this.mayReadOrder });
    const { objects } = this;
    const world = new WatchedWorld(runner.simulation, {
      look: (node) => this.look(node),
      lend: (file, name) => objects.keep(file, name),
    });
    objects.keep(world, 'world');
    objects.keep(world.servers, 'servers');
    const history = new HistoryRecorder(world);
    const model = clients.workload?.model ?? null;
    objects.keep(options, 'options');
    if (model !== null) objects.keep(model, 'model');
    const create = (context: PropertyContext) => property.create(this.withoutHistory(context, history));
    this.checker = new PropertyChecker([{ ...property, create }], {
      world,
      model,
      options,
      leaderRole: protocol.leaderRole,
      history,
      inspections: () => this.reads.size,
    });
    this.listeners = [world.membership, ...this.checker.listeners];
    this.roots = [world.membership, ...this.checker.states];
    for (const [index, listener] of this.roots.entries()) objects.keep(listener, `listener ${index}`);
    this.methods = new Set(this.listeners.flatMap((listener) => callbackNames(listener)));
  }

  /**
   * Hides the client history from the property, because the history depends on the whole path and a search state does
   * not record the path. A property that reads the history becomes inconclusive.
   */
  private withoutHistory(context: PropertyContext, history: HistoryRecorder): PropertyContext {
    const refuse = (empty: unknown) => ({
      get: () => {
        this.hasReadHistory = true;
        return empty;
      },
    });
    const guarded: PropertyContext = Object.create(context, { history: refuse([]), events: refuse(history) });
    this.objects.keep(guarded, 'context');
    this.objects.keep(history, 'history');
    return guarded;
  }

  /** Returns true if a transition triggers any of the property's callbacks. */
  hears({ heard }: Transition): boolean {
    for (const method of heard) if (this.methods.has(method)) return true;
    return false;
  }

  /** The id of the listeners' current state. */
  state(): number {
    const name = this.objects.nameOf(this.roots);
    let number = this.numbers.get(name);
    if (number === undefined) {
      number = this.saved.length;
      this.numbers.set(name, number);
      this.saved.push(this.objects.save(this.roots));
    }
    this.current = number;
    return number;
  }

  /**
   * Returns the property's cached response to a transition, if any. `locals` holds the states of all nodes before the
   * transition.
   */
  cached(state: number, transition: Transition, locals: ArrayLike<number>): PropertyStep | undefined {
    const known = this.steps.get(keyOf(state, transition));
    return known?.find(({ reads, states }) => reads.every((node, index) => locals[node] === states[index]));
  }

  /** Restores the listeners to a saved state and starts tracking which nodes they read. */
  load(state: number, transition: Transition, locals: ArrayLike<number>): void {
    this.enter(state, transition.action.node, locals);
  }

  private enter(state: number, active: NodeId, locals: ArrayLike<number>): void {
    if (this.current !== state) this.objects.restore(this.roots, this.saved[state]!);
    this.checker.violations.length = 0;
    this.locals = locals;
    this.reads.clear();
    this.active = active;
  }

  /** Stops tracking reads, and returns the nodes that were read. */
  private leave(): readonly NodeId[] {
    this.active = null;
    for (const node of this.reads) this.runner.nodes.leave(node);
    return [...this.reads];
  }

  /** Records the response to the transition that has just run. */
  commit(state: number, transition: Transition): PropertyStep {
    const { locals } = this;
    const reads = this.leave();
    const states = reads.map((node) => locals[node]!);
    const step = { reads, states, next: this.state(), violation: this.violation() };
    const key = keyOf(state, transition);
    this.steps.set(key, [...(this.steps.get(key) ?? []), step]);
    return step;
  }

  get hasEndCheck(): boolean {
    return this.methods.has('onEnd');
  }

  /**
   * A description of a construct in the property that may hold state that snapshots do not capture, or null if none was
   * found.
   */
  get opaque(): string | null {
    return this.objects.opaque;
  }

  /** Whether states that the property could distinguish may have counted as equal. */
  get hasIgnoredOrder(): boolean {
    return this.mayReadOrder && this.objects.hasIgnoredOrder;
  }

  /** The reason why the property could not be checked, or null if it was checked. */
  get undecided(): string | null {
    return this.hasReadHistory ? READS_HISTORY : (undecidedIn(this.checker)[0]?.why ?? null);
  }

  /**
   * Returns the violation that `onEnd` reports in a state, and whether that result depends on the state of the nodes.
   */
  atEnd(state: number, locals: ArrayLike<number>): { readonly violation: string | null; readonly readsNodes: boolean } {
    this.endings[state] ??= new Map();
    const known = this.endings[state];
    const statesOf = (reads: readonly NodeId[]) => reads.map((node) => locals[node]).join();
    for (const { reads, results } of known.values()) {
      const violation = results.get(statesOf(reads));
      if (violation !== undefined) return { violation, readsNodes: reads.length > 0 };
    }
    this.enter(state, NO_NODE, locals);
    for (const listener of this.listeners) listener.onEnd?.();
    this.current = -1;
    const reads = this.leave();
    const entry = known.getOrInsertComputed(reads.join(), () => ({ reads, results: new Map() }));
    entry.results.set(statesOf(reads), this.violation());
    return { violation: this.violation(), readsNodes: reads.length > 0 };
  }

  /** The violation reported since the state was loaded, or null. */
  violation(): string | null {
    // Ignore the violation if the property read the client history, because the property was given an empty placeholder
    // instead of the real history.
    return this.hasReadHistory ? null : (this.checker.violations[0]?.message ?? null);
  }

  private look(node: NodeId): void {
    if (this.active === null || node === this.active || this.reads.has(node)) return;
    this.reads.add(node);
    this.runner.nodes.enter(this.runner.nodes.all[this.locals[node]!]!);
  }
}

const NO_NODE = -1 as NodeId;

function keyOf(state: number, { id }: Transition): number {
  return state * 2 ** 26 + id;
}
