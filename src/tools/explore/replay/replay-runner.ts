import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Machine } from '../../../core/sim/process/machine.ts';
import { type Action, type ActionKind, FIRE_TIMER } from '../search/action.ts';
import type { InitialState, PathTo, PropertyMonitor, TransitionSystem, Violation } from '../search/system.ts';
import { isTooEarly } from '../state/client-histories.ts';
import type { HandlerRunner } from '../state/handler-runner.ts';
import type { NodeState, Transition } from '../state/local-state.ts';
import { timersOf } from '../state/node-states.ts';
import type { SteppedClock } from '../state/stepped-clock.ts';
import type { SchedulePlayer } from './play.ts';
import { type Effects, keyOf, Replay } from './replay.ts';

/** The results of checking the properties on a path, both during the run and at its end. */
interface Checked {
  readonly violation: Violation | null;
  readonly atEnd: Violation | null;
}

export interface ReplayOptions {
  /** Properties whose end-of-run check is valid for any prefix of a run. */
  readonly byHistory: readonly string[];
  /** The coverage mark that the search tries to reach. If a goal is set, only exceptions count as violations. */
  readonly goal: string | null;
}

/**
 * Implements stateless model checking: every transition is computed by executing its whole path on fresh nodes and
 * properties. Nothing is saved or restored, so nodes may store their state in any form. Paths are never merged, so this
 * method covers far fewer runs than snapshots do in the same time.
 */
export class ReplayRunner implements TransitionSystem, PropertyMonitor {
  readonly expansionsPerTurn = 8;
  readonly transitions: Transition[] = [];
  readonly undecided = new Map<string, string>();
  readonly nodes = { all: [] as NodeState[], rested: (local: number) => this.rested(local) };
  finding: Violation | null = null;
  private readonly scenario: Scenario;
  private readonly runner: HandlerRunner;
  private readonly options: ReplayOptions;
  /**
   * The property results, indexed by observer state. State 0 is the initial state, and each transition adds a new
   * state.
   */
  private readonly checked: Checked[] = [];
  private readonly restedStates = new Map<number, number>();
  private initial: InitialState | null = null;
  private path: PathTo = { steps: [], isRested: false };
  private readonly cache = new Map<number, readonly Transition[]>();

  /** @param runner assigns IDs to actions, and records random draws and clock reads */
  constructor(scenario: Scenario, runner: HandlerRunner, options: ReplayOptions) {
    this.scenario = scenario;
    this.runner = runner;
    this.options = options;
  }

  get simulation(): TransitionSystem['simulation'] {
    return this.runner.simulation;
  }

  get actions(): readonly Action[] {
    return this.runner.actions;
  }

  action(kind: ActionKind, node: NodeId, name?: string, given?: Partial<Action>): Action {
    return this.runner.action(kind, node, name, given);
  }

  crashing(action: Action, crashesAfter: number): Action {
    return this.runner.crashing(action, crashesAfter);
  }

  start(): InitialState {
    if (this.initial !== null) return this.initial;
    const replay = this.replay();
    const effects = replay.start();
    const { servers, clients } = this.simulation;
    const locals = [...servers, ...clients].map((node) => this.add(this.stateOf(replay.player.machine(node))).id);
    this.checked[0] = this.check(replay.player, effects);
    this.finding = this.checked[0].violation;
    this.initial = { locals, observer: 0, sends: Array.from(effects.sends), observations: effects.observations };
    return this.initial;
  }

  focus(path: PathTo): void {
    this.path = path;
    this.cache.clear();
    // Replay the path here, because a path that has no successor would otherwise never be executed a second time.
    this.replayPath();
  }

  /**
   * If the second argument is an action, returns the transitions of that action in the current state. If it is a
   * transition, returns the observer state after that transition.
   */
  after(local: number, action: number): readonly Transition[];
  after(state: number, transition: Transition): number;
  after(local: number, step: number | Transition): readonly Transition[] | number {
    if (typeof step !== 'number') return this.observe(step);
    const transitions = this.cache.get(step) ?? this.execute(this.nodes.all[local]!, this.actions[step]!);
    this.cache.set(step, transitions);
    return transitions;
  }

  private observe({ id }: Transition): number {
    this.finding ??= this.checked[id + 1]!.violation;
    return id + 1;
  }

  atEnd(state: number): Violation | null {
    return this.checked[state]!.atEnd;
  }

  private replay(): Replay {
    return new Replay(this.scenario, this.runner, this.runner.startDraws, this.path.steps.length + 1);
  }

  /** @throws Divergence */
  private replayPath(): Replay {
    const replay = this.replay();
    replay.verifyStart(this.initial!);
    for (const step of this.path.steps) replay.verify(step);
    return replay;
  }

  private execute(before: NodeState, action: Action): readonly Transition[] {
    const { runner } = this;
    const outcomes = runner.outcomes.of(runner.handlerOf(action), () => this.executeOnce(action));
    return outcomes.map(({ effects, state, checked, draws }) => {
      const transition: Transition = {
        id: this.transitions.length,
        action,
        before,
        next: this.add(state),
        sends: Int32Array.from(effects.sends),
        observations: effects.observations,
        heard: NO_METHODS,
        isIdle: false,
        draws,
        failure: null,
      };
      this.transitions.push(transition);
      this.checked[transition.id + 1] = checked;
      return transition;
    });
  }

  private executeOnce(action: Action) {
    const { runner, path } = this;
    const { draws } = runner.outcomes;
    const replay = this.replayPath();
    const machine = replay.player.machine(action.node);
    const clock = machine.clock as SteppedClock;
    clock.takeDelays();
    const pending = { action, draws: action.isTorn ? [0] : [] } as Partial<Transition> as Transition;
    const effects = replay.take({ action, transition: pending, isCopied: false, isRested: path.isRested }, draws);
    const state = this.stateOf(machine);
    const delays = clock.takeDelays();
    const checked = this.check(replay.player, effects);
    const timers = state.timers.map(({ id }) => id).join();
    // A random draw might change hidden state without any visible effect. Unless the handler set a timer, different
    // draws therefore count as different outcomes.
    const hidden = delays === '' ? draws.taken.map((value) => Math.floor(value * 8)).join() : '';
    const key = `${keyOf(effects)}/${timers}/${checked.violation?.property}/${hidden}`;
    return { key, delays, draws: draws.taken, effects, state, checked };
  }

  private check(player: SchedulePlayer, { observations }: Effects): Checked {
    const { goal, byHistory } = this.options;
    if (goal !== null) {
      const isReached = observations.some((each) => each.kind === 'mark' && each.name === goal);
      const thrown = player.violations.find(({ property }) => property === 'exception') ?? null;
      return { violation: thrown ?? (isReached ? { property: goal, message: 'reached' } : null), atEnd: null };
    }
    const [live] = player.violations;
    if (live !== undefined) return { violation: live, atEnd: null };
    player.finish();
    for (const each of player.undecided) {
      const isEarly = isTooEarly(this.scenario.clients, player.run.observers.history, each);
      if (!(isEarly && byHistory.includes(each.property))) this.undecided.set(each.property, each.why);
    }
    const violations = player.violations.filter(
      ({ property }) => !(player.awaitsCommands && byHistory.includes(property)),
    );
    return {
      violation: violations.find(({ property }) => byHistory.includes(property)) ?? null,
      atEnd: violations[0] ?? null,
    };
  }

  private stateOf(machine: Machine): Omit<NodeState, 'id'> {
    const { id: node, process, role, epoch, disk } = machine;
    const timers = timersOf(machine).map(({ name, about }) => this.action(FIRE_TIMER, node, name, { about }));
    timers.sort((a, b) => a.id - b.id);
    const view = this.runner.nodes.viewOf(machine);
    return { node, isUp: process !== null, isSyncing: disk.journal.isSyncing, role, epoch, timers, view };
  }

  private add(state: Omit<NodeState, 'id'>): NodeState {
    const added = { ...state, id: this.nodes.all.length };
    this.nodes.all.push(added);
    return added;
  }

  /** Advancing the clocks counts as a search step only if a node reads its clock. */
  private rested(local: number): number {
    if (!this.runner.readsClock) return local;
    let rested = this.restedStates.get(local);
    if (rested === undefined) {
      rested = this.add(this.nodes.all[local]!).id;
      this.restedStates.set(local, rested).set(rested, rested);
    }
    return rested;
  }
}

const NO_METHODS: ReadonlySet<string> = new Set();
