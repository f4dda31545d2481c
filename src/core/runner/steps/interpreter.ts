import { asSeconds } from '../../base/text/written-durations.ts';
import { keepsDown } from '../../faults/traits.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { argumentsOf } from '../../scenario/sections/examples/request-arguments.ts';
import { checkNames, operationsOf } from '../../scenario/sections/examples/step-names.ts';
import {
  CommandError,
  fileMeantBy,
  flushedBy,
  forgottenBy,
  microsecondsOf,
  parseCommand,
  unknown,
  type Verb,
} from '../../scenario/text/step-syntax.ts';
import { DELIVERY, type SimulationEvent, SYNC } from '../../sim/events/event.ts';
import type { NodeId } from '../../sim/message.ts';
import type { ClientOptions } from '../../workloads/client.ts';
import { checkForgettable } from './disk-edits.ts';
import { LONGEST_PLAY_MS, PLAY_SLICE_MS } from './play-command.ts';
import { dueUsOf } from './scheduled-queue.ts';
import type { ScheduledStep } from './scheduled-step.ts';
import type { Steering } from './steering.ts';

/**
 * The maximum number of events in one `flush`, because nodes may keep responding to each other forever. A user sees
 * what is still in flight and can go on, but a script cannot, so it ends with an error.
 */
const MOST_FLUSHED = { interactive: 2_000, scripted: 50_000 } as const;
/** The maximum number of commands that an error suggests. */
const MAX_SUGGESTED = 12;

type Steps = Iterable<ScheduledStep>;

/** Translates commands such as `deliver n1 n2 RequestVote` into the steps of a schedule. */
export class Interpreter {
  syncsAutomatically = true;
  private requested = 0;
  private readonly scenario: Scenario;
  private readonly steering: Steering;
  private readonly mode: keyof typeof MOST_FLUSHED;

  constructor(scenario: Scenario, steering: Steering, mode: Interpreter['mode'] = 'interactive') {
    this.mode = mode;
    this.scenario = scenario;
    this.steering = steering;
  }

  /**
   * Each step depends on the effects of the previous one, so the caller must take a step before it asks for the next.
   *
   * @throws CommandError before the first step, except for a script's endless `flush`
   */
  *stepsOf(command: string): Steps {
    const { verb, words } = parseCommand(command);
    checkNames({ verb, words }, this.scenario);
    if (this.steering.run.hasFailed) throw new CommandError('The run has ended early, so it cannot continue.');
    yield* this.commands[verb](words);
    // While the cluster plays, syncs take their usual time.
    if (verb !== 'play') yield* this.automaticSyncs();
  }

  /** The syncs that follow a command. */
  automaticSyncs(): Steps {
    return this.syncsAutomatically ? this.untilQuiet(({ kind }) => kind === SYNC) : [];
  }

  private readonly commands: Readonly<Record<Verb, (words: readonly string[]) => Steps>> = {
    deliver: (words) => [this.message(words, true)],
    duplicate: (words) => {
      const step = this.message(words, true);
      if (this.isFifo(step.from, step.to) && this.scenario.protocol.links === 'connections') {
        throw new CommandError('A connection never duplicates a message.');
      }
      return [{ ...step, again: true }];
    },
    drop: (words) => (words.length > 0 ? [lossOf(this.message(words, false))] : this.dropAll()),
    flush: (words) => this.flush(words),
    fire: (words) => [this.named(`fire ${words.join(' ')}`)],
    sync: (words) => [this.named(`sync ${words.join(' ')}`)],
    handle: (words) => [this.named(`handle ${words.join(' ')}`)],
    crash: ([name]) => {
      if (this.server(name!).process === null) throw new CommandError(`${name} is already down.`);
      return [{ crash: name! }];
    },
    restart: ([name]) => {
      const { process, diskHolds } = this.server(name!);
      if (diskHolds > 0) throw new CommandError(`${name} cannot start until its disk fault ends.`);
      return process === null ? [{ start: name! }] : [{ crash: name! }, { start: name! }];
    },
    forget: (words) => {
      const { node, ...lost } = forgottenBy(words);
      const machine = this.server(node);
      const names = machine.disk.files.map(({ name }) => name);
      const files = lost.files.map((word) => fileMeantBy(word, names));
      for (const file of files) checkForgettable(machine, file, lost.from);
      const step = { forget: node, ...lost, files };
      if (machine.process === null) return [step];
      const [crash, start] = this.commands.restart([node]);
      return [crash!, step, start!];
    },
    cut: ([name, ...given]) => {
      const from = this.node(name!);
      const { simulation } = this.steering.run;
      const others = (given.length > 0 ? given.map((each) => this.node(each)) : simulation.servers)
        .filter((to) => to !== from && !(simulation.isBlocked(from, to) && simulation.isBlocked(to, from)))
        .map((to) => simulation.nameOf(to));
      if (others.length === 0)
        throw new CommandError(`The selected links from ${name} are already cut or do not exist.`);
      return [{ cut: name!, others }];
    },
    heal: (names) => {
      const ends = names.map((name) => this.node(name));
      const cuts = this.faults().filter(({ cut }) => cut.some((pair) => ends.every((end) => pair.includes(end))));
      if (cuts.length === 0) throw new CommandError('There is no such cut to heal.');
      return cuts.map(({ id }) => ({ end: id }));
    },
    end: ([id]) => {
      if (!this.faults().some((fault) => String(fault.id) === id)) throw new CommandError(`Fault ${id} is not active.`);
      return [{ end: Number(id) }];
    },
    request: ([by, to, f, ...words]) => {
      const { clients } = this.requests();
      const { servers } = clients.find(({ name }) => name === by) ?? unknown('client', by!, clients);
      if (!servers.includes(to!)) unknown(`server for ${by}:`, to!, servers);
      const given = argumentsOf(f!, words, this.scenario, this.requested + 1);
      this.requested += 1;
      return [{ request: f!, by: by!, to: to!, ...given }];
    },
    next: () => {
      const [event] = this.steering.pending();
      if (event === undefined) throw new CommandError('No event is pending.');
      return [this.steering.stepFor(event)];
    },
    wait: ([duration]) => this.wait(microsecondsOf(duration!)),
    play: ([duration]) => this.play(microsecondsOf(duration!) / 1_000),
    disks: ([mode]) => {
      this.syncsAutomatically = mode === 'auto';
      return [];
    },
  };

  private flush(words: readonly string[]): Steps {
    const { nodes: names, held } = flushedBy(words);
    const nodes = names.map((name) => this.node(name) as number);
    const isInside = ({ from, node }: SimulationEvent) => nodes.includes(from) && nodes.includes(node);
    const waits = (event: SimulationEvent) => this.withEarlier(event).some(({ type }) => held.includes(type!.name));
    return this.untilQuiet((event) => {
      if (event.kind === SYNC) return this.syncsAutomatically;
      return event.kind === DELIVERY && (nodes.length === 0 || isInside(event)) && !(held.length > 0 && waits(event));
    });
  }

  /** Returns a message, and those that its link must deliver first. */
  private withEarlier(message: SimulationEvent): readonly SimulationEvent[] {
    const { from, node, sequence } = message;
    if (!this.steering.run.simulation.isFifo(from as NodeId, node as NodeId)) return [message];
    return this.inFlight().filter((each) => each.from === from && each.node === node && each.sequence <= sequence);
  }

  private *play(totalMs: number): Steps {
    if (totalMs % PLAY_SLICE_MS !== 0 || totalMs > LONGEST_PLAY_MS) {
      throw new CommandError(`Expected a multiple of ${PLAY_SLICE_MS}ms, up to ${asSeconds(LONGEST_PLAY_MS * 1_000)}.`);
    }
    for (let playedMs = 0; playedMs < totalMs; playedMs += PLAY_SLICE_MS) yield* this.wait(PLAY_SLICE_MS * 1_000);
  }

  private *wait(durationUs: number): Steps {
    const longestUs = Math.max(LONGEST_PLAY_MS * 1_000, this.scenario.run.forUs);
    if (durationUs > longestUs)
      throw new CommandError(`Expected at most ${asSeconds(longestUs)}, or a longer 'run.for'.`);
    const untilUs = this.steering.now + durationUs;
    yield* this.eachPending((event) => dueUsOf(event) <= untilUs);
    if (this.isRunning) yield { until: untilUs };
  }

  private get isRunning(): boolean {
    return this.steering.isRunning && !this.steering.run.hasFailed;
  }

  private *untilQuiet(matches: (event: SimulationEvent) => boolean): Steps {
    const most = MOST_FLUSHED[this.mode];
    let taken = 0;
    for (const step of this.eachPending(matches)) {
      if (taken === most && this.mode === 'interactive') return;
      if (taken === most) throw new CommandError(`Messages are still in flight after ${most} events. Use 'wait'.`);
      taken += 1;
      yield step;
    }
  }

  /**
   * Yields the pending events that satisfy `matches`, in their usual order, until none is left. Matching events that
   * are created in the meantime are included.
   */
  private *eachPending(matches: (event: SimulationEvent) => boolean): Steps {
    while (this.isRunning) {
      const event = this.steering.pending().find(matches);
      if (event === undefined) return;
      yield this.steering.stepFor(event);
    }
  }

  private *dropAll(): Steps {
    for (const event of this.inFlight()) yield lossOf(this.steering.stepFor(event) as Delivery);
  }

  private named(command: string): ScheduledStep {
    const steps = this.steering
      .pending()
      .flatMap((event) => (event.kind === DELIVERY ? [] : [this.steering.stepFor(event)]));
    const step = steps.find((each) => commandOf(each) === command);
    if (step !== undefined) return step;
    throw new CommandError(`No such event is pending.${this.possible(command.split(' ', 2).join(' '))}`);
  }

  /** Lists the commands for the pending events. If some of them begin with `start`, only those are listed. */
  private possible(start = 'deliver'): string {
    const all = this.steering.pending().map((event) => commandOf(this.steering.stepFor(event)));
    const similar = all.filter((each) => `${each} `.startsWith(`${start} `));
    const commands = similar.length > 0 ? similar : all;
    const more = commands.length > MAX_SUGGESTED ? ` and ${commands.length - MAX_SUGGESTED} more` : '';
    return commands.length === 0 ? '' : ` Possible: ${commands.slice(0, MAX_SUGGESTED).join(', ')}${more}.`;
  }

  private inFlight(): readonly SimulationEvent[] {
    return this.steering.pending().filter(({ kind }) => kind === DELIVERY);
  }

  private message([from, to, type, nth = '1']: readonly string[], mustBeNext: boolean): Delivery {
    const [sender, receiver] = [this.node(from!), this.node(to!)];
    const onLink = this.inFlight()
      .filter((event) => event.from === sender && event.node === receiver)
      .map((event) => this.steering.stepFor(event) as Delivery);
    const step = onLink.find((each) => each.deliver === type && String(each.nth ?? 1) === nth);
    if (step === undefined) {
      const types = onLink.map(({ deliver }) => deliver).join(', ') || 'none';
      throw new CommandError(
        `No such message is in flight. Messages from ${from} to ${to}: ${types}.${onLink.length === 0 ? this.possible() : ''}`,
      );
    }
    if (mustBeNext && step !== onLink[0] && this.isFifo(from!, to!)) {
      throw new CommandError(`This link keeps messages in order: deliver or drop ${onLink[0]!.deliver} first.`);
    }
    return step;
  }

  isFifo(from: string, to: string): boolean {
    return this.steering.run.simulation.isFifo(this.node(from), this.node(to));
  }

  get nodes(): readonly NodeId[] {
    const { servers, clients, services } = this.steering.run.simulation;
    return [...servers, ...clients, ...services];
  }

  private node(name: string): NodeId {
    return this.steering.find(name);
  }

  private server(name: string) {
    return this.steering.machine(this.node(name));
  }

  /** The faults that a user can end. A node that is down is restarted instead. */
  faults() {
    return this.steering.run.faults.active.filter(({ entry }) => !keepsDown(entry));
  }

  /** The clients and operations that `request` accepts. */
  requests() {
    const { simulation } = this.steering.run;
    const { commands, stepClients = 0 } = this.scenario.clients;
    // The clients of a search send only their own commands.
    const steerable = commands ? simulation.clients.slice(0, stepClients) : simulation.clients;
    const clients = steerable.map((client) => {
      const { name, plan } = this.steering.machine(client);
      return { name, servers: (plan.options as unknown as ClientOptions).servers.map((id) => simulation.nameOf(id)) };
    });
    return { clients, operations: operationsOf(this.scenario) };
  }
}

export type Delivery = Extract<ScheduledStep, { readonly deliver: string }>;

/** Returns the command that executes a pending event. */
export function commandOf(step: ScheduledStep): string {
  if ('deliver' in step) return ['deliver', step.from, step.to, step.deliver, step.nth ?? []].flat().join(' ');
  if ('timeout' in step) return ['fire', step.on, step.timeout, step.about ?? []].flat().join(' ');
  if ('handle' in step) return ['handle', step.on, step.handle, step.nth ?? []].flat().join(' ');
  return 'sync' in step ? `sync ${step.sync}` : '';
}

function lossOf({ deliver, ...rest }: Delivery): ScheduledStep {
  return { lose: deliver, ...rest };
}
