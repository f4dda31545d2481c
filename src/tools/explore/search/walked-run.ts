import { asStored } from '../../../core/models/json.ts';
import type { Schedule } from '../../../core/runner/steps/schedule.ts';
import { STEP_US } from '../../../core/runner/steps/scheduled-step.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { DELIVERY, type SimulationEvent, SYNC } from '../../../core/sim/events/event.ts';
import type { Message, NodeId } from '../../../core/sim/message.ts';
import type { Machine } from '../../../core/sim/process/machine.ts';
import type { RandomStream } from '../../../core/sim/random/random.ts';
import { hasCommands } from '../../../core/workloads/workload.ts';
import { SchedulePlayer } from '../replay/play.ts';
import type { ScheduledStep } from '../replay/schedule.ts';

/** The number of random values that are generated in advance for each node's first start. */
const START_DRAWS = 6;

/** A strategy that chooses the steps of one run at random. */
export interface Walk {
  readonly run: WalkedRun;
  /** Takes the walk, and returns true if it violated a property. */
  fails(): boolean;
}

/** A run whose steps a walk chooses. Any message that was sent can be delivered any number of times. */
export class WalkedRun {
  length = 0;
  /** A server whose random draws are low, so that its randomised timeouts are short. */
  favourite: number | null = null;
  private readonly player: SchedulePlayer;
  private readonly tearsWrites: boolean;
  private readonly invokesOnSend: boolean;
  private readonly startDraws: readonly (readonly number[])[];
  /** Each step with the message that it delivered, or null if the walk is not recorded. */
  private readonly steps: (readonly [step: ScheduledStep, delivered: SimulationEvent | null])[] | null;
  private readonly source: NonNullable<SchedulePlayer['random']>;
  private readonly draws: number[] = [];
  /** The node whose step is being taken. */
  private active = -1;

  /**
   * @param scenario a scenario that has been adapted for exploration
   * @param isRecorded whether to record the steps. Recording is much slower, but does not change the walk.
   */
  constructor(scenario: Scenario, random: RandomStream, isRecorded: boolean, mostSteps: number) {
    this.steps = isRecorded ? [] : null;
    this.tearsWrites = scenario.explore!.tornWrites;
    this.invokesOnSend = hasCommands(scenario.clients) && scenario.clients.invokesOnSend === true;
    this.startDraws = scenario.nodes.map(() => Array.from({ length: START_DRAWS }, random));
    this.player = new SchedulePlayer(scenario, this.schedule(false), { steps: mostSteps, record: false });
    const next = () => {
      const value = this.active === this.favourite ? random() / 10 : random();
      if (isRecorded) this.draws.push(value);
      return value;
    };
    this.source = { next, share: next };
  }

  get hasFailed(): boolean {
    return this.player.hasFailed;
  }

  /** The names of the properties that the walk has violated. */
  get violated(): readonly string[] {
    return this.player.run.checks.violations.map(({ property }) => property);
  }

  start(): void {
    this.player.start();
    for (const node of this.player.run.simulation.servers) this.sync(node);
  }

  /** Returns true if the run violated a property. */
  finish(): boolean {
    if (!this.player.awaitsCommands) this.player.finish();
    return this.hasFailed;
  }

  machine(node: number): Machine {
    return this.player.machine(node as NodeId);
  }

  /** Returns the messages sent and the observations made since the last call. */
  takeEffects(): ReturnType<SchedulePlayer['takeEffects']> {
    // Remove sent messages from the queue, because a long queue makes every step slow. A recorded walk leaves the
    // messages in the queue, because its steps look them up there.
    if (this.steps === null) this.player.withdrawMessages();
    return this.player.takeEffects();
  }

  /** The timers that are set, starting with the one that is due first. */
  timers(): readonly SimulationEvent[] {
    return this.player.pending().filter(({ timer }) => timer !== null);
  }

  /** Returns the timer that is due first on the nodes that `includes` selects. */
  firstTimer(includes: (node: number) => boolean): SimulationEvent | undefined {
    let first: SimulationEvent | undefined;
    for (const event of this.player.queued) {
      if (event.timer === null || !includes(event.node) || !this.player.isLive(event)) continue;
      if (first === undefined || byDeadline(event, first) < 0) first = event;
    }
    return first;
  }

  overdueTimers(node: number): readonly SimulationEvent[] {
    return this.player.queued.filter((event) => event.node === node && this.isOverdue(event)).sort(byDeadline);
  }

  /** Returns true if the event is a timer that is due before the next step. */
  isOverdue(event: SimulationEvent): boolean {
    return event.timer !== null && event.timer.deadline <= this.player.now + STEP_US && this.player.isLive(event);
  }

  /** Completes a node's syncs until all its forced writes are durable. */
  sync(node: number): void {
    const { player } = this;
    while (this.machine(node).disk.journal.isSyncing && !this.hasFailed)
      this.take(player.queued.find((event) => event.kind === SYNC && event.node === node && player.isLive(event))!);
  }

  take(event: SimulationEvent): void {
    if (this.hasFailed) return;
    const { player, steps } = this;
    const isMessage = event.kind === DELIVERY;
    const step = steps && player.stepFor(event);
    this.active = event.node;
    player.takeEvent(event, isMessage, this.source);
    this.count(step, isMessage ? event : null);
  }

  act(step: ScheduledStep): void {
    if (this.hasFailed) return;
    this.active = -1;
    this.player.take(step, this.source);
    this.count(step, null);
  }

  /**
   * Crashes a server and restarts it immediately. Longer outages are unnecessary, because losing messages has the same
   * effect.
   */
  restart(node: number): void {
    const { name, disk } = this.machine(node);
    this.act({ crash: name, ...(this.tearsWrites && disk.journal.inFlight > 1 && { draws: [] }) });
    this.act({ start: name });
    this.sync(node);
  }

  private count(step: ScheduledStep | null, delivered: SimulationEvent | null): void {
    this.length += 1;
    this.steps?.push([this.draws.length === 0 ? step! : { ...step!, draws: this.draws.splice(0) }, delivered]);
  }

  /** @param byContent whether steps identify messages by their contents, which stay valid if other steps are removed */
  schedule(byContent: boolean): Schedule {
    const last = new Map(this.steps?.map(([, delivered], at) => [delivered, at]));
    const steps = (this.steps ?? []).map(([step, delivered], at): ScheduledStep => {
      if (delivered === null) return step;
      if (!byContent) return { ...step, again: true };
      const { nth, ...rest } = step;
      const message = asStored(delivered.message!) as unknown as Message;
      return { ...rest, message, ...(last.get(delivered)! > at && { again: true }) };
    });
    return { clocks: 'true', steps, startDraws: this.startDraws, ...(this.invokesOnSend && { invokesOnSend: true }) };
  }
}

function byDeadline({ timer: a }: SimulationEvent, { timer: b }: SimulationEvent): number {
  return a!.deadline - b!.deadline || a!.sequence - b!.sequence;
}
