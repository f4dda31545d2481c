import type { Lie } from '../../../src/core/sim/lie.ts';
import type { Listener } from '../../../src/core/sim/listening/listener.ts';
import type { Message, NodeId } from '../../../src/core/sim/message.ts';
import type { LinkOptions } from '../../../src/core/sim/network/link.ts';
import type { Host, Process } from '../../../src/core/sim/node.ts';
import type { Capacity, NodePlan } from '../../../src/core/sim/node-plan.ts';
import type { Distribution } from '../../../src/core/sim/random/distribution.ts';
import { constant } from '../../../src/core/sim/random/distributions.ts';
import { Simulation } from '../../../src/core/sim/simulation.ts';
import type { Status } from '../../../src/core/sim/world.ts';

export interface Ping extends Message {
  readonly type: 'Ping';
  readonly n: number;
}

export function ping(n: number): Ping {
  return { type: 'Ping', n };
}

/** The handlers of a test's nodes. Omitted handlers do nothing. */
export interface Script {
  start?(host: Host): void;
  ping?(host: Host, from: NodeId, n: number): void;
  /** `argument` is the timer's key or the finished job. */
  timeout?(host: Host, timer: 'A' | 'B', argument?: unknown): void;
  durable?(host: Host): void;
}

/** A node that follows a script and has two timers and one message type. */
class Actor implements Process {
  private readonly host: Host;
  private readonly script: Script;

  constructor(host: Host) {
    this.host = host;
    this.script = host.options as Script;
  }

  onStart(): void {
    this.script.start?.(this.host);
  }

  onPing(from: NodeId, { n }: Ping): void {
    this.script.ping?.(this.host, from, n);
  }

  onATimeout(argument: unknown): void {
    this.script.timeout?.(this.host, 'A', argument);
  }

  onBTimeout(argument: unknown): void {
    this.script.timeout?.(this.host, 'B', argument);
  }

  onDurable(): void {
    this.script.durable?.(this.host);
  }

  status(): Status {
    return {};
  }
}

export interface Setting {
  readonly seed?: string;
  readonly servers?: number;
  readonly clients?: number;
  /** Returns the script for a server, given its zero-based index. Clients do nothing. */
  readonly script?: (server: number) => Script;
  /** A node class to use instead of the scripted one. */
  readonly node?: new (
    host: Host,
  ) => Process;
  /** The capacity of the servers. */
  readonly capacity?: Capacity;
  readonly link?: Partial<LinkOptions> | ((from: number, to: number) => Partial<LinkOptions>);
  readonly connections?: boolean;
  /** The Byzantine behaviors of the servers. */
  readonly lies?: Readonly<Record<string, Lie<Ping>>>;
  readonly sync?: Distribution;
  readonly drift?: Distribution;
  readonly offset?: Distribution;
  readonly strict?: boolean;
  readonly listeners?: readonly Listener[];
}

/** A simulation that a test modifies at chosen times, with a log of listener events in the form `time what`. */
export class Stage {
  readonly simulation: Simulation;
  readonly log: string[] = [];
  private readonly actions: (() => void)[] = [];

  constructor(setting: Setting) {
    const { servers = 2, clients = 0, script = () => ({}), link = {} } = setting;
    this.simulation = new Simulation({
      seed: setting.seed ?? '1',
      servers: plans('n', servers, script, setting.node ?? Actor).map((plan) => ({
        ...plan,
        capacity: setting.capacity ?? {},
        lies: (setting.lies ?? {}) as Readonly<Record<string, Lie>>,
      })),
      clients: plans('c', clients, () => ({}), Actor),
      link: (from, to) => ({
        latency: constant(1000),
        loss: 0,
        duplicate: 0,
        corrupt: 0,
        fifo: false,
        ...(typeof link === 'function' ? link(from, to) : link),
      }),
      connections: setting.connections ?? false,
      disk: { sync: setting.sync ?? constant(0) },
      clocks: { offset: setting.offset ?? constant(0), drift: setting.drift ?? constant(0) },
      strict: setting.strict ?? false,
      listeners: () => [this.scribe(), ...(setting.listeners ?? [])],
      onFault: (entry) => this.actions[entry]!(),
    });
  }

  private scribe(): Listener {
    const name = (node: NodeId) => this.simulation.nameOf(node);
    return {
      onSend: (from, to, message) => this.note(`${name(from)} sends ${(message as Ping).n} to ${name(to)}`),
      onDeliver: (from, to, message) => this.note(`${name(to)} gets ${(message as Ping).n} from ${name(from)}`),
      onDrop: (_from, to, message, reason) => this.note(`${name(to)} misses ${(message as Ping).n}: ${reason}`),
      onTimeout: (node, timer) => this.note(`${name(node)} timer ${timer}`),
      onCrash: (node, { lostWrites }) => this.note(`${name(node)} crashes, ${lostWrites} lost`),
      onRestart: (node, { incarnation }) => this.note(`${name(node)} starts again (${incarnation})`),
    };
  }

  note(what: string): void {
    this.log.push(`${this.simulation.now()} ${what}`);
  }

  /** Schedules an action. Actions at the same time run in the order in which they were scheduled. */
  at(time: number, action: () => void): this {
    this.actions.push(action);
    this.simulation.schedule(time, this.actions.length - 1);
    return this;
  }

  /** Starts every node and runs until the given time. */
  run(until: number): this {
    this.simulation.start();
    return this.goOn(until);
  }

  goOn(until: number): this {
    for (let event = this.simulation.next(until); event !== undefined; event = this.simulation.next(until)) {
      this.simulation.deliver(event);
    }
    return this;
  }

  /** Returns the log lines that contain a string. */
  lines(text: string): string[] {
    return this.log.filter((line) => line.includes(text));
  }
}

function plans(prefix: string, count: number, script: (index: number) => Script, node: NodePlan['node']): NodePlan[] {
  return Array.from({ length: count }, (_, index) => ({
    name: `${prefix}${index + 1}`,
    role: 'node',
    node,
    options: script(index),
  }));
}

/** Returns the node ID with this zero-based index. Servers come before clients. */
export function id(node: number): NodeId {
  return node as NodeId;
}
