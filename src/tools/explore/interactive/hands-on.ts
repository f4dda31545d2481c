import { link } from '../../../core/faults/verbs/link.ts';
import { checkedProperties } from '../../../core/runner/checks/observers.ts';
import { NodeNames } from '../../../core/runner/recording/node-names.ts';
import type { RunResult, TraceRow } from '../../../core/runner/scenario-result.ts';
import { SteppedRun } from '../../../core/runner/stepped-run.ts';
import { commandOf, type Delivery, Interpreter } from '../../../core/runner/steps/interpreter.ts';
import { PLAY_SLICE_MS } from '../../../core/runner/steps/play-command.ts';
import type { Schedule, Takeover } from '../../../core/runner/steps/schedule.ts';
import { dueUsOf } from '../../../core/runner/steps/scheduled-queue.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { parseCommand } from '../../../core/scenario/text/step-syntax.ts';
import { describeEvent } from '../../../core/sim/events/describe-event.ts';
import { DELIVERY, SYNC } from '../../../core/sim/events/event.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Status } from '../../../core/sim/world.ts';
import { scheduledScenario } from '../explored-scenario.ts';
import { stateGoalOf, viewsOf } from '../goals/state-goal.ts';
import { SchedulePlayer } from '../replay/play.ts';
import type { ScheduledStep } from '../replay/schedule.ts';
import { THE_STATE, twoLeaders } from '../search/search-goal.ts';
import type { Position } from './position.ts';

/** The maximum number of messages, and of keys, that a position lists. */
const MAX_LISTED = 200;

/** The commands that take several events, between which a user can act. */
const DIVISIBLE: ReadonlySet<string> = new Set(['play', 'wait', 'flush']);

/** Returns the `Takeover` for the point at which a run has produced its first `rows` trace rows. */
export function takeoverAt(scenario: Scenario, at: Omit<Takeover, 'events'>, rows: number): Takeover {
  const run = new SteppedRun(scenario, at.seed, { record: true, strict: at.strict });
  let events = 0;
  if (run.start()) while (run.record()!.trace.length < rows && run.advance()) events += 1;
  run.simulation.stop();
  return { ...at, atUs: Math.round(at.atUs), events };
}

/**
 * Moves a takeover into another run of the same seed, such as one with a planted bug. It keeps its time, because that run
 * may need more or fewer events to get there.
 */
export function takeoverAtSameTime(scenario: Scenario, takeover: Takeover): Takeover {
  const { seed, strict, atUs } = takeover;
  const run = new SteppedRun(scenario, seed, { record: false, strict });
  const isDue = (events: number) =>
    run.simulation.now() < atUs || (run.simulation.now() === atUs && events < takeover.events);
  let events = 0;
  if (run.start()) while (run.advance() && isDue(events)) events += 1;
  run.simulation.stop();
  return { ...takeover, events };
}

/**
 * A run that a user steers with commands such as `deliver n1 n2 RequestVote`. Each command becomes steps of a schedule,
 * which the explorer's `SchedulePlayer` executes. To undo a command, play the earlier commands in a new session.
 */
export class HandsOnSession {
  readonly scenario: Scenario;
  readonly player: SchedulePlayer;
  /** The part of the run that precedes the user's commands. */
  readonly origin: Schedule;
  /** The commands that have been executed. */
  readonly commands: string[] = [];
  /** The number of trace rows that precede the user's commands. */
  rowsAtStart = 0;
  private readonly steps: ScheduledStep[] = [];
  private readonly interpreter: Interpreter;

  /** @param from a point in an ordinary run, or a schedule to continue */
  constructor(scenario: Scenario, from: Takeover | Schedule) {
    this.origin = 'steps' in from ? from : { clocks: 'true', takeover: from, steps: [] };
    this.scenario = scheduledScenario(scenario, this.origin);
    this.player = new SchedulePlayer(this.scenario, this.origin, { steps: this.origin.steps.length, record: true });
    this.interpreter = new Interpreter(this.scenario, this.player);
  }

  /** Plays the run up to the point at which the user takes over. */
  start(): void {
    this.player.start();
    for (const step of this.origin.steps) this.player.take(step);
    this.rowsAtStart = this.trace.length;
  }

  get trace(): readonly TraceRow[] {
    return this.player.run.record()!.trace;
  }

  get hasPendingSync(): boolean {
    return this.player.pending().some(({ kind }) => kind === SYNC);
  }

  get schedule(): Schedule {
    return { ...this.origin, steps: [...this.origin.steps, ...this.steps] };
  }

  /** The scenario's own steps. A session that takes over at the start has not taken them. */
  get givenCommands(): readonly string[] {
    return (this.scenario.steps ?? []).map(({ command }) => command);
  }

  /** Whether the run has reached the mark in `explore.reach`, or is now in the state that the field describes. */
  hasReachedGoal({ marks }: Pick<RunResult, 'marks'>): boolean {
    const { scenario, player } = this;
    const reach = scenario.explore?.reach;
    if (reach === undefined) return false;
    const views = viewsOf(scenario, player);
    if (typeof reach !== 'string') return stateGoalOf(THE_STATE, scenario)!.reachedIn(views, views).length > 0;
    const leaders = views.filter(({ role }) => role === scenario.protocol.leaderRole);
    return marks.includes(reach) || (reach === twoLeaders(scenario) && leaders.length > 1);
  }

  /** @throws CommandError */
  execute(command: string): void {
    for (const step of this.interpreter.stepsOf(command)) {
      this.player.take(step);
      this.steps.push(step);
    }
    this.commands.push(command);
  }

  get syncsAutomatically(): boolean {
    return this.interpreter.syncsAutomatically;
  }

  /**
   * Returns commands that repeat the beginning of `command`, up to a point in its trace. The caller must execute each
   * of them before it asks for the next. They may leave the disks on `manual`, because an automatic sync after a single
   * event would change the order of the events.
   */
  *commandsUpTo(command: string, { rows, atUs }: { readonly rows: number; readonly atUs: number }): Iterable<string> {
    const { player, scenario } = this;
    const { verb } = parseCommand(command);
    const isReached = () => this.trace.length >= rows;
    if (verb === 'play') {
      // The last slice is left out, because it may hold later events of the same instant.
      const slices = Math.ceil((atUs - player.now) / (PLAY_SLICE_MS * 1_000)) - 1;
      if (slices > 0) yield `play ${slices * PLAY_SLICE_MS}ms`;
    }
    if (isReached()) return;
    const steps = new Interpreter(scenario, player);
    steps.syncsAutomatically = this.syncsAutomatically;
    const canSync = scenario.disk.sync.max > 0 || this.hasPendingSync;
    if (canSync && this.syncsAutomatically) yield 'disks manual';
    if (!DIVISIBLE.has(verb)) yield command;
    // Only the automatic syncs are left of a command that cannot be divided.
    for (const step of DIVISIBLE.has(verb) ? steps.stepsOf(command) : steps.automaticSyncs()) {
      if (isReached() || 'until' in step) return;
      yield commandOf(step);
    }
  }

  /** Describes what the user can do next. */
  position(): Position {
    const { player, scenario, interpreter } = this;
    const { simulation } = player.run;
    const names = new NodeNames(simulation, scenario.protocol.nodeFields);
    const pending = player.run.hasFailed ? [] : player.pending();
    const inFlight = pending.filter(({ kind }) => kind === DELIVERY);
    const nameOf = (node: number) => simulation.nameOf(node as NodeId);
    return {
      nowUs: player.now,
      messages: inFlight.slice(0, MAX_LISTED).map((event) => {
        const { from, to, deliver, nth } = player.stepFor(event) as Delivery;
        const isFifo = interpreter.isFifo(from, to);
        const isNext =
          !isFifo || inFlight.find((each) => each.from === event.from && each.node === event.node) === event;
        return {
          id: [from, to, deliver, nth ?? []].flat().join(' '),
          from,
          to,
          type: deliver,
          content: names.within(event.message),
          canDeliver: isNext,
          canDuplicate: isNext && !(isFifo && scenario.protocol.links === 'connections'),
        };
      }),
      inFlight: inFlight.length,
      events: pending
        .filter(({ kind }) => kind !== DELIVERY)
        .map((event) => ({
          command: commandOf(player.stepFor(event)),
          node: nameOf(event.node),
          timer: event.timer === null ? null : [event.timer.name, event.timer.about ?? []].flat().join(' '),
          text: describeEvent(event, simulation),
          dueUs: dueUsOf(event),
        })),
      next: pending[0] === undefined ? null : describeEvent(pending[0], simulation),
      nodes: interpreter.nodes.map((node) => ({
        name: nameOf(node),
        isServer: simulation.servers.includes(node),
        isDown: simulation.isDown(node),
        status: (simulation.servers.includes(node) ? names.within(simulation.statusOf(node)) : null) as Status | null,
      })),
      faults: interpreter.faults().map(({ id, entry, nodes, cut }) => ({
        id,
        verb: entry.verb,
        nodes: nodes.map(nameOf),
        cut: cut.map((pair) => pair.map(nameOf)),
      })),
      requests: { ...interpreter.requests(), keys: keysOf(scenario) },
      syncsAutomatically: interpreter.syncsAutomatically,
      caveats: caveatsOf(scenario),
    };
  }
}

function keysOf({ clients: { workload, keys } }: Scenario): readonly string[] {
  const length = workload?.model.perKey === true ? Math.min(keys, MAX_LISTED) : 0;
  return Array.from({ length }, (_, index) => `x${index + 1}`);
}

function caveatsOf(scenario: Scenario): readonly string[] {
  const { protocol, options, network } = scenario;
  const isRandom = [network, ...network.links].some(({ loss, duplicate, corrupt }) => loss || duplicate || corrupt);
  const timing = protocol.needsTime?.(options) ?? null;
  return [
    ...(checkedProperties(scenario).length === 0 ? ['This scenario has no safety property to check.'] : []),
    ...(isRandom ? ["The scenario's network still loses or duplicates messages at random."] : []),
    ...(timing === null
      ? []
      : [`This protocol depends on timing (${timing}), so delaying events may break its assumptions.`]),
    ...(protocol.survives.includes(link.verb)
      ? []
      : ['This protocol is not designed to tolerate lost, delayed or duplicated messages.']),
  ];
}
