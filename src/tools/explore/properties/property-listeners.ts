import type { PropertyDefinition } from '../../../core/checkers/property.ts';
import { ignoredVerdicts, unusedCallbacks } from '../../../core/runner/checks/property-mistakes.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { FeedTable } from '../../../core/sim/listening/feed-table.ts';
import type { Observation } from '../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { InitialState, PropertyMonitor, Violation } from '../search/system.ts';
import { PairTable } from '../search/tables.ts';
import { ClientHistories } from '../state/client-histories.ts';
import type { HandlerRunner, ListenerSet } from '../state/handler-runner.ts';
import type { Transition } from '../state/local-state.ts';
import { PropertyStates, type PropertyStep } from './property-states.ts';

/** The next observer state, given the states of the nodes that the properties read. */
interface Reading {
  readonly reads: readonly NodeId[];
  readonly states: readonly number[];
  readonly next: number;
}

/** The combined state of all properties and the client history. */
export class Observers implements PropertyMonitor {
  finding: Violation | null = null;
  private readonly monitors: readonly PropertyStates[];
  private readonly histories: ClientHistories;
  private readonly runner: HandlerRunner;
  /** The cached listener sets, keyed by the indexes of the monitors that they contain. */
  private readonly listenerSets = new Map<string, ListenerSet>();
  /** The coverage mark that the search tries to reach, or null. */
  private readonly goal: string | null;
  /**
   * The observer states, indexed by ID. Each observer state holds the state of every monitor, followed by the client
   * history.
   */
  private readonly states: (readonly number[])[] = [];
  private readonly numbers = new Map<string, number>();
  /** A cache for the common case, in which no property reads the state of another node. */
  private readonly plain = new PairTable();
  private readonly readings = new Map<number, Reading[]>();
  private heardAtStart: readonly string[] = [];
  private initial: InitialState | null = null;
  /** The states in which no `onEnd` callback reports a violation, regardless of the state of the nodes. */
  private readonly mayEnd: boolean[] = [];

  constructor(
    { live, atEnd }: { readonly live: readonly PropertyDefinition[]; readonly atEnd: readonly PropertyDefinition[] },
    scenario: Scenario,
    runner: HandlerRunner,
    goal: string | null = null,
    keepsOrder = false,
  ) {
    this.monitors = live.map((property) => new PropertyStates(property, scenario, runner, keepsOrder));
    this.histories = new ClientHistories(atEnd, scenario, runner.simulation);
    this.runner = runner;
    this.goal = goal;
  }

  /**
   * Returns the properties that examined nothing in the whole search, and any problems in the code of the other
   * properties. Properties of the client history are not included.
   *
   * @param alsoCalled the callbacks of events that another search has seen
   */
  gaps(alsoCalled: readonly string[]) {
    const called = [
      ...new Set([...alsoCalled, ...this.heardAtStart, ...this.runner.transitions.flatMap(({ heard }) => [...heard])]),
    ];
    const listeners = this.monitors.flatMap((monitor) => monitor.listeners);
    const idle = this.monitors
      .flatMap(({ checker }) => checker.properties)
      .filter(
        ({ callbacks, examinesFinalState }) => !examinesFinalState && !callbacks.some((each) => called.includes(each)),
      )
      .map(({ name, whyIdle }) => ({ property: name, why: whyIdle }));
    const problems = this.monitors.flatMap(({ checker }) => [
      ...ignoredVerdicts(checker),
      ...unusedCallbacks(checker, called, listeners).map((unused) => ({ ...unused, isDecisive: false })),
    ]);
    for (const [why, property] of this.histories.mistakes) problems.push({ property, why, isDecisive: false });
    return { idle, problems };
  }

  /** The state after all nodes have started. */
  start(): InitialState {
    this.initial ??= this.startNodes();
    return this.initial;
  }

  /** Starts all nodes in order, with the listeners of all properties attached. */
  private startNodes(): InitialState {
    const { runner } = this;
    const { recorder } = runner;
    const listenerSet = runner.listenerSet(
      new FeedTable([recorder, ...this.monitors.flatMap(({ listeners }) => listeners)]),
    );
    const { locals, results } = runner.start(listenerSet);
    this.heardAtStart = results.flatMap((result) => [...result.heard]);
    const observations = results.flatMap((result) => result.observations);
    for (const result of results) if (result.failure !== null) this.find('exception', result.failure);
    for (const monitor of this.monitors) {
      const violation = monitor.violation();
      if (violation !== null) this.find(monitor.name, violation);
    }
    if (observations.some((one) => this.isGoal(one))) this.find(this.goal!, 'reached');
    return {
      observations,
      locals: locals.map(({ id }) => id),
      sends: results.flatMap((result) => result.sends),
      observer: this.numberOf([
        ...this.monitors.map((monitor) => monitor.state()),
        this.histories.after(null, observations),
      ]),
    };
  }

  private isGoal(observation: Observation): boolean {
    return observation.kind === 'mark' && observation.name === this.goal;
  }

  /** The reason why each inconclusive property could not be checked, keyed by property name. */
  get undecided(): Map<string, string> {
    const { undecided } = this.histories;
    for (const [name, why] of this.undecidedLive) undecided.set(name, why);
    return undecided;
  }

  /** The entries of `undecided` that properties reported while they listened to events. */
  get undecidedLive(): readonly (readonly [string, string])[] {
    return this.monitors.flatMap(({ name, undecided: why }) => (why === null ? [] : [[name, why] as const]));
  }

  /**
   * Describes a construct in the untrusted properties that may hold state that snapshots do not capture. Returns null
   * if none was found.
   */
  opaqueExcept(trusted: readonly string[]): string | null {
    return this.monitors.find(({ name, opaque }) => opaque !== null && !trusted.includes(name))?.opaque ?? null;
  }

  /** The names of the user's properties in which the order of a Map or a Set was ignored. */
  get unordered(): readonly string[] {
    return this.monitors.filter(({ hasIgnoredOrder }) => hasIgnoredOrder).map(({ name }) => name);
  }

  atEnd(state: number, cells: Int32Array, base: number): Violation | null {
    if (this.mayEnd[state] === true) return null;
    let readsNodes = false;
    for (const [index, monitor] of this.monitors.entries()) {
      if (!monitor.hasEndCheck) continue;
      const result = monitor.atEnd(this.states[state]![index]!, cells.subarray(base));
      if (result.violation !== null) return { property: monitor.name, message: result.violation };
      readsNodes ||= result.readsNodes;
    }
    this.mayEnd[state] = !readsNodes;
    return null;
  }

  private find(property: string, message: string): void {
    this.finding ??= { property, message };
  }

  private numberOf(state: readonly number[]): number {
    const name = state.join();
    let number = this.numbers.get(name);
    if (number === undefined) {
      number = this.states.length;
      this.numbers.set(name, number);
      this.states.push(state);
      this.mayEnd.push(false);
    }
    return number;
  }

  /**
   * Returns the observer state after a transition. Starting at index `base`, `cells` holds the local states of the
   * nodes before the transition.
   */
  after(state: number, transition: Transition, cells: Int32Array, base: number): number {
    const plain = this.plain.get(state, transition.id);
    if (plain >= 0) return plain;
    const key = state * 2 ** 26 + transition.id;
    const readings = this.readings.get(key) ?? [];
    for (const { reads, states, next } of readings) {
      if (reads.every((node, index) => cells[base + node] === states[index])) return next;
    }
    const reading = this.observe(state, transition, cells.subarray(base));
    // The cache holds no violations, and another path may lead to the same one.
    if (this.finding !== null) return reading.next;
    if (reading.reads.length === 0) this.plain.set(state, transition.id, reading.next);
    else this.readings.set(key, [...readings, reading]);
    return reading.next;
  }

  /**
   * Returns each monitor's response to the transition, together with the monitor's index. The handler is executed only
   * once for all monitors that have no cached response.
   */
  private steps(
    states: readonly number[],
    transition: Transition,
    locals: Int32Array,
  ): readonly (readonly [number, PropertyStep])[] {
    const { monitors } = this;
    const recalled: [number, PropertyStep][] = [];
    const uncached: number[] = [];
    for (const [index, monitor] of monitors.entries()) {
      if (!monitor.hears(transition)) continue;
      const step = monitor.cached(states[index]!, transition, locals);
      if (step === undefined) uncached.push(index);
      else recalled.push([index, step]);
    }
    if (uncached.length === 0) return recalled;
    for (const index of uncached) monitors[index]!.load(states[index]!, transition, locals);
    const failure = this.runner.repeat(transition, this.listenerSetOf(uncached));
    if (failure !== null && transition.failure === null) this.find('exception', `a property failed: ${failure}`);
    return [
      ...recalled,
      ...uncached.map((index) => [index, monitors[index]!.commit(states[index]!, transition)] as const),
    ];
  }

  private listenerSetOf(monitors: readonly number[]): ListenerSet {
    const name = monitors.join();
    let listenerSet = this.listenerSets.get(name);
    if (listenerSet === undefined) {
      listenerSet = this.runner.listenerSet(
        new FeedTable(monitors.flatMap((index) => this.monitors[index]!.listeners)),
      );
      this.listenerSets.set(name, listenerSet);
    }
    return listenerSet;
  }

  private observe(state: number, transition: Transition, locals: Int32Array): Reading {
    const { observations, secondResponses, failure } = transition;
    const parts = [...this.states[state]!];
    const reads = new Set<NodeId>();
    for (const [index, { next, reads: looked, violation }] of this.steps(parts, transition, locals)) {
      parts[index] = next;
      for (const node of looked) reads.add(node);
      if (violation !== null) this.find(this.monitors[index]!.name, violation);
    }
    const last = parts.length - 1;
    const history = this.histories.after(parts[last]!, observations, secondResponses);
    parts[last] = history;
    const verdict = this.histories.verdictOf(history);
    if (verdict !== null) this.find(verdict.property, verdict.message);
    if (failure !== null) this.find('exception', failure);
    if (observations.some((one) => this.isGoal(one))) this.find(this.goal!, 'reached');
    const nodes = [...reads];
    return { reads: nodes, states: nodes.map((node) => locals[node]!), next: this.numberOf(parts) };
  }
}
