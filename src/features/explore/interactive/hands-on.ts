import { keepsDown } from '../../../faults/traits.js';
import { link } from '../../../faults/verbs/link.js';
import { checkedProperties } from '../../../runner/checks/observers.js';
import { NodeNames } from '../../../runner/recording/node-names.js';
import { Run } from '../../../runner/run.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { describeEvent } from '../../../sim/events/describe-event.js';
import { DELIVERY, type SimulationEvent, SYNC } from '../../../sim/events/event.js';
import type { NodeId } from '../../../sim/message.js';
import type { Status } from '../../../sim/world.js';
import type { ClientOptions } from '../../../workloads/client.js';
import { takenOverScenario } from '../explored-scenario.js';
import { SchedulePlayer } from '../replay/play.js';
import type { Schedule, ScheduledStep, Takeover } from '../replay/schedule.js';
import { dueUsOf } from '../replay/scheduled-queue.js';
import { LONGEST_PLAY_MS, PLAY_SLICE_MS } from './play-command.js';
import type { Position } from './position.js';

/** Thrown if a command is malformed or impossible in the current state. The state is then unchanged. */
export class CommandError extends Error {}

/** The maximum number of steps in one command, because nodes may keep responding to each other forever. */
const MAX_STEPS = 2_000;
/** The maximum number of messages, and of keys, that a position lists. */
const MAX_LISTED = 200;

/** The syntax of each command. */
export const COMMANDS = {
  deliver: 'FROM TO TYPE [N]',
  drop: '[FROM TO TYPE [N]]',
  duplicate: 'FROM TO TYPE [N]',
  flush: '[NODE...]',
  fire: 'NODE TIMER [KEY]',
  crash: 'NODE',
  restart: 'NODE',
  cut: 'NODE [NODE...]',
  heal: '[NODE NODE]',
  end: 'FAULT',
  request: 'CLIENT SERVER OPERATION [KEY]',
  next: '',
  wait: 'DURATION',
  play: 'DURATION',
  disks: 'manual|auto',
  sync: 'NODE',
  handle: 'NODE EVENT [N]',
} as const;

type Verb = keyof typeof COMMANDS;

/** Returns the `Takeover` for the point at which a run has produced its first `rows` trace rows. */
export function takeoverAt(scenario: Scenario, at: Omit<Takeover, 'events'>, rows: number): Takeover {
  const run = new Run(scenario, at.seed, { record: true, strict: at.strict });
  let events = 0;
  if (run.start()) while (run.record()!.trace.length < rows && run.advance()) events += 1;
  run.simulation.stop();
  return { ...at, atUs: Math.round(at.atUs), events };
}

/**
 * A run that a user steers with commands such as `deliver n1 n2 RequestVote`. Each command becomes steps of a schedule,
 * which the explorer's `SchedulePlayer` executes. To undo a command, play the earlier commands in a new session.
 */
export class HandsOnSession {
  readonly scenario: Scenario;
  readonly player: SchedulePlayer;
  private readonly takeover: Takeover;
  private readonly steps: ScheduledStep[] = [];
  private syncsAutomatically = true;

  constructor(scenario: Scenario, takeover: Takeover) {
    this.scenario = takenOverScenario(scenario);
    this.takeover = takeover;
    this.player = new SchedulePlayer(this.scenario, { clocks: 'true', takeover }, { steps: 0, record: true });
  }

  get schedule(): Schedule {
    return { clocks: 'true', takeover: this.takeover, steps: this.steps };
  }

  /** @throws CommandError */
  execute(command: string): void {
    const [verb = '', ...words] = command.trim().split(/\s+/);
    if (!Object.hasOwn(COMMANDS, verb)) {
      throw new CommandError(`Unknown command '${verb}'. Expected one of: ${Object.keys(COMMANDS).join(', ')}.`);
    }
    if (this.player.run.hasFailed) throw new CommandError('The run has ended with an exception.');
    const syntax = COMMANDS[verb as Verb];
    const required = syntax.replace(/\[.*/, '').split(' ').filter(Boolean).length;
    const allowed = /\.\.\.|KEY/.test(syntax) ? words.length : syntax.split(' ').filter(Boolean).length;
    if (words.length < required || words.length > allowed) throw usage(verb as Verb);
    this.commands[verb as Verb](words);
    // While the cluster plays, syncs take their usual time.
    if (this.syncsAutomatically && verb !== 'play') this.takeWhile(({ kind }) => kind === SYNC);
  }

  private readonly commands: Readonly<Record<Verb, (words: readonly string[]) => void>> = {
    deliver: (words) => this.take(this.message(words, true)),
    duplicate: (words) => {
      const step = this.message(words, true);
      if (this.isFifo(step.from, step.to) && this.scenario.protocol.links === 'connections') {
        throw new CommandError('A connection never duplicates a message.');
      }
      this.take({ ...step, again: true });
    },
    drop: (words) => {
      if (words.length > 0) this.drop(this.message(words, false));
      else for (const event of this.inFlight()) this.drop(this.player.stepFor(event) as Delivery);
    },
    flush: (names) => {
      const nodes = names.map((name) => this.node(name) as number);
      const isInside = ({ from, node }: SimulationEvent) => nodes.includes(from) && nodes.includes(node);
      this.takeWhile((event) => {
        if (event.kind === SYNC) return this.syncsAutomatically;
        return event.kind === DELIVERY && (nodes.length === 0 || isInside(event));
      });
    },
    fire: (words) => this.takeNamed(`fire ${words.join(' ')}`),
    sync: (words) => this.takeNamed(`sync ${words.join(' ')}`),
    handle: (words) => this.takeNamed(`handle ${words.join(' ')}`),
    crash: ([name]) => {
      if (this.server(name!).process === null) throw new CommandError(`${name} is already down.`);
      this.take({ crash: name! });
    },
    restart: ([name]) => {
      const { process, diskHolds } = this.server(name!);
      if (diskHolds > 0) throw new CommandError(`${name} cannot start until its disk fault ends.`);
      if (process !== null) this.take({ crash: name! });
      this.take({ start: name! });
    },
    cut: ([name, ...given]) => {
      const from = this.node(name!);
      const { simulation } = this.player.run;
      const others = (given.length > 0 ? given.map((each) => this.node(each)) : simulation.servers)
        .filter((to) => to !== from && !(simulation.isBlocked(from, to) && simulation.isBlocked(to, from)))
        .map((to) => simulation.nameOf(to));
      if (others.length === 0)
        throw new CommandError(`The selected links from ${name} are already cut or do not exist.`);
      this.take({ cut: name!, others });
    },
    heal: (names) => {
      if (names.length === 1)
        throw new CommandError('To heal one link, name both of its nodes. To heal all links, name no nodes.');
      const ends = names.map((name) => this.node(name));
      const cuts = this.faults().filter(({ cut }) => cut.some((pair) => ends.every((end) => pair.includes(end))));
      if (cuts.length === 0) throw new CommandError('There is no such cut to heal.');
      for (const { id } of cuts) this.take({ end: id });
    },
    end: ([id]) => {
      if (!this.faults().some((fault) => String(fault.id) === id)) throw new CommandError(`Fault ${id} is not active.`);
      this.take({ end: Number(id) });
    },
    request: ([by, to, f, key]) => {
      const { clients, operations } = this.requests();
      const { servers } = clients.find(({ name }) => name === by) ?? unknown('client', by!, clients);
      if (!servers.includes(to!)) unknown(`server for ${by}:`, to!, servers);
      if (!operations.includes(f!)) unknown('operation', f!, operations);
      this.take({ request: f!, by: by!, to: to!, ...(key === undefined ? {} : { key }) });
    },
    next: () => {
      const [event] = this.player.pending();
      if (event === undefined) throw new CommandError('No event is pending.');
      this.take(this.player.stepFor(event));
    },
    wait: ([duration]) => this.wait(microsecondsOf(duration!)),
    play: ([duration]) => {
      const totalMs = microsecondsOf(duration!) / 1_000;
      if (totalMs % PLAY_SLICE_MS !== 0 || totalMs > LONGEST_PLAY_MS) {
        throw new CommandError(`Expected a multiple of ${PLAY_SLICE_MS}ms, up to ${LONGEST_PLAY_MS / 1_000}s.`);
      }
      for (let playedMs = 0; playedMs < totalMs; playedMs += PLAY_SLICE_MS) this.wait(PLAY_SLICE_MS * 1_000);
    },
    disks: ([mode]) => {
      if (mode !== 'manual' && mode !== 'auto') throw usage('disks');
      this.syncsAutomatically = mode === 'auto';
    },
  };

  private wait(durationUs: number): void {
    const untilUs = this.player.now + durationUs;
    const isDue = (event: SimulationEvent) => dueUsOf(event) <= untilUs;
    this.takeWhile(isDue);
    if (!this.player.pending().some(isDue)) this.take({ until: untilUs });
  }

  private take(step: ScheduledStep): void {
    this.player.take(step);
    this.steps.push(step);
  }

  /**
   * Executes the pending events that satisfy `matches`, in their usual order, until none is left. Matching events that
   * are created in the meantime are executed too.
   */
  private takeWhile(matches: (event: SimulationEvent) => boolean): void {
    for (let done = 0; done < MAX_STEPS && !this.player.run.hasFailed; done += 1) {
      const event = this.player.pending().find(matches);
      if (event === undefined) return;
      this.take(this.player.stepFor(event));
    }
  }

  private drop({ deliver, ...rest }: Delivery): void {
    this.take({ lose: deliver, ...rest });
  }

  private takeNamed(command: string): void {
    const steps = this.player
      .pending()
      .flatMap((event) => (event.kind === DELIVERY ? [] : [this.player.stepFor(event)]));
    const step = steps.find((each) => commandOf(each) === command);
    if (step !== undefined) {
      this.take(step);
      return;
    }
    const start = command.split(' ', 2).join(' ');
    const others = steps.map(commandOf).filter((each) => `${each} `.startsWith(`${start} `));
    throw new CommandError(`No such event is pending.${others.length === 0 ? '' : ` Possible: ${others.join(', ')}.`}`);
  }

  private inFlight(): readonly SimulationEvent[] {
    return this.player.pending().filter(({ kind }) => kind === DELIVERY);
  }

  private message([from, to, type, nth = '1']: readonly string[], mustBeNext: boolean): Delivery {
    if (type === undefined) throw usage('drop');
    const [sender, receiver] = [this.node(from!), this.node(to!)];
    const onLink = this.inFlight()
      .filter((event) => event.from === sender && event.node === receiver)
      .map((event) => this.player.stepFor(event) as Delivery);
    const step = onLink.find((each) => each.deliver === type && String(each.nth ?? 1) === nth);
    if (step === undefined) {
      const types = onLink.map(({ deliver }) => deliver).join(', ') || 'none';
      throw new CommandError(`No such message is in flight. Messages from ${from} to ${to}: ${types}.`);
    }
    if (mustBeNext && step !== onLink[0] && this.isFifo(from!, to!)) {
      throw new CommandError(`This link keeps messages in order: deliver or drop ${onLink[0]!.deliver} first.`);
    }
    return step;
  }

  private isFifo(from: string, to: string): boolean {
    return this.player.run.simulation.isFifo(this.node(from), this.node(to));
  }

  private get nodes(): readonly NodeId[] {
    const { servers, clients, services } = this.player.run.simulation;
    return [...servers, ...clients, ...services];
  }

  private node(name: string): NodeId {
    const names = this.nodes.map((node) => this.player.machine(node).name);
    return this.nodes[names.indexOf(name)] ?? unknown('node', name, names);
  }

  private server(name: string) {
    const node = this.node(name);
    if (!this.player.run.simulation.servers.includes(node)) throw new CommandError(`${name} is not a server.`);
    return this.player.machine(node);
  }

  /** The faults that a user can end. A node that is down is restarted instead. */
  private faults() {
    return this.player.run.faults.active.filter(({ entry }) => !keepsDown(entry));
  }

  private requests(): Position['requests'] {
    const { simulation } = this.player.run;
    const { workload, keys, mix } = this.scenario.clients;
    const { unsupportedOperations = [] } = this.scenario.protocol;
    const clients = simulation.clients.map((client) => {
      const { name, plan } = this.player.machine(client);
      return { name, servers: (plan.options as unknown as ClientOptions).servers.map((id) => simulation.nameOf(id)) };
    });
    const length = workload?.model.perKey === true ? Math.min(keys, MAX_LISTED) : 0;
    return {
      clients,
      operations: Object.keys({ ...workload?.mix, ...mix }).filter((f) => !unsupportedOperations.includes(f)),
      keys: Array.from({ length }, (_, index) => `x${index + 1}`),
    };
  }

  /** Describes what the user can do next. */
  position(): Position {
    const { player, scenario } = this;
    const { simulation } = player.run;
    const names = new NodeNames(simulation, scenario.protocol.nodeFields);
    const pending = player.run.hasFailed ? [] : player.pending();
    const inFlight = pending.filter(({ kind }) => kind === DELIVERY);
    const nameOf = (node: number) => simulation.nameOf(node as NodeId);
    return {
      nowUs: player.now,
      messages: inFlight.slice(0, MAX_LISTED).map((event) => {
        const { from, to, deliver, nth } = player.stepFor(event) as Delivery;
        const isFifo = this.isFifo(from, to);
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
      nodes: this.nodes.map((node) => ({
        name: nameOf(node),
        isServer: simulation.servers.includes(node),
        isDown: simulation.isDown(node),
        status: (simulation.servers.includes(node) ? names.within(simulation.statusOf(node)) : null) as Status | null,
      })),
      faults: this.faults().map(({ id, entry, nodes, cut }) => ({
        id,
        verb: entry.verb,
        nodes: nodes.map(nameOf),
        cut: cut.map((pair) => pair.map(nameOf)),
      })),
      requests: this.requests(),
      syncsAutomatically: this.syncsAutomatically,
      caveats: caveatsOf(scenario),
    };
  }
}

type Delivery = Extract<ScheduledStep, { readonly deliver: string }>;

/** Returns the command that executes a timer, a sync or another engine event. */
function commandOf(step: ScheduledStep): string {
  if ('timeout' in step) return ['fire', step.on, step.timeout, step.about ?? []].flat().join(' ');
  if ('handle' in step) return ['handle', step.on, step.handle, step.nth ?? []].flat().join(' ');
  return 'sync' in step ? `sync ${step.sync}` : '';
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

function microsecondsOf(duration: string): number {
  const [, amount, unit] = /^(\d{1,6}(?:\.\d+)?)(ms|s)$/.exec(duration) ?? [];
  if (amount === undefined) throw new CommandError(`Invalid duration '${duration}'. For example: wait 50ms`);
  return Math.round(Number(amount) * (unit === 's' ? 1e6 : 1e3));
}

function usage(verb: Verb): CommandError {
  return new CommandError(`Expected: ${verb} ${COMMANDS[verb]}`.trim());
}

function unknown(what: string, name: string, known: readonly (string | { readonly name: string })[]): never {
  const names = known.map((each) => (typeof each === 'string' ? each : each.name));
  throw new CommandError(
    `Unknown ${what} '${name}'. ${names.length === 0 ? 'There are none' : `Expected one of: ${names.join(', ')}`}.`,
  );
}
