import type { Request } from '../../models/client.js';
import type { Json, Model } from '../../models/model.js';
import type { Message, Microseconds, NodeId } from '../../sim/message.js';
import { type Host, Node } from '../../sim/node.js';
import type { Status } from '../../sim/world.js';
import { type Child, type Launch, ProgramError, type Time } from './child.js';
import { Requests } from './requests.js';
import { services } from './services/services.js';
import type { Body, Passed } from './words.js';

/** The scenario's settings for the programs. */
export interface ProgramOptions {
  /** The program and its arguments. */
  readonly run: readonly string[];
  readonly time: Time;
  readonly model: Model | null;
}

/** The sender name of the `init` message. No scenario has a client with this name. */
const INIT_CLIENT = 'c0';

/**
 * The interval at which the output of real-time programs is polled. This interval bounds the delay of their messages.
 */
const POLL_INTERVAL_US = 1000;
/** During this initial period, the run waits for every program to start. */
const STARTUP_US = 2 * POLL_INTERVAL_US;

/** The workload whose nodes receive a topology. */
const BROADCAST = 'broadcast';

/**
 * A node that is implemented by an external program. The program speaks Maelstrom's protocol, with extensions for
 * reporting its stored data, its role and its next wake-up time. The extensions let the program run in virtual time, so
 * that a seed reproduces its run.
 */
export abstract class ProgramNode extends Node<Passed | Message, ProgramOptions> {
  protected abstract readonly launch: Launch;
  private readonly stored = this.disk.map<Json>('store');
  private readonly requests = new Requests(this.options.model);
  private readonly services = Object.keys(services).map((name) => ({ name, node: this.nodesOf(name)[0] }));
  private readonly name = this.nameOf(this.id);
  private child: Child | null = null;
  private isReady = false;
  private wakesAt: Microseconds | null = null;
  private held: Status = { role: 'node' };
  /** The timestamp that was most recently sent to the program. */
  private sentTime: Microseconds = 0;

  constructor(host: Host) {
    super(host);
    // Reports serialize a node's fields, and a process handle is not plain data.
    Object.defineProperty(this, 'child', { enumerable: false, writable: true, value: null });
  }

  override onStart(): void {
    this.child = this.launch(this.name, this.options.run, this.options.time);
    if (!this.isRealTime) {
      this.handleOutput(this.withStderr(() => this.child!.exchange(null)));
      this.writeLine({ seed: Math.floor(this.random() * 2 ** 31), disk: this.storedValues() });
    }
    const names = this.nodes.map((node) => this.nameOf(node));
    const init = { type: 'init', msg_id: 1, node_id: this.name, node_ids: names };
    this.writeLine({ src: INIT_CLIENT, dest: this.name, body: init });
    if (this.options.model?.name === BROADCAST) {
      const topology = { type: 'topology', msg_id: 2, topology: gridOf(names) };
      this.writeLine({ src: INIT_CLIENT, dest: this.name, body: topology });
    }
    if (this.isRealTime) this.setTimer('Look', POLL_INTERVAL_US);
    else if (!this.isReady) throw new ProgramError(`${this.name} did not answer init with init_ok.`);
  }

  override onStop(): void {
    this.child?.kill();
  }

  override onPause(): void {
    if (this.isRealTime) this.child?.pause();
  }

  override onResume(): void {
    if (this.isRealTime) this.child?.resume();
  }

  /** Whether the node is an unmodified Maelstrom program. If so, the simulation runs in real time. */
  private get isRealTime(): boolean {
    return this.options.time === 'real';
  }

  /** Waits for real time to catch up, then handles the program's output. */
  onLookTimeout(): void {
    const isStart = this.now() < STARTUP_US;
    while (isStart && !this.isReady) this.handleOutput(this.withStderr(() => this.child!.heard(null)));
    this.handleOutput(this.withStderr(() => this.child!.heard(this.now())));
    this.setTimer('Look', POLL_INTERVAL_US);
  }

  override onAnyMessage(from: NodeId, message: Message): void {
    const { body, src = this.nameOf(from) } =
      'body' in message ? (message as Passed) : { body: this.requests.bodyOf(message as Request) };
    this.writeLine({ src, dest: this.name, body });
  }

  onWakeTimeout(): void {
    // With clock drift, the clock may read one microsecond less than the requested wake-up time. The program would then
    // request the same wake-up time forever.
    this.sentTime = this.wakesAt!;
    this.wakesAt = null;
    this.writeLine({});
  }

  /** Sends one line to the program. In virtual time, this method also handles the resulting output. */
  private writeLine(line: object): void {
    if (this.isRealTime) {
      this.child!.say(JSON.stringify(line));
      return;
    }
    this.sentTime = Math.max(this.sentTime, this.now());
    this.handleOutput(this.withStderr(() => this.child!.exchange(JSON.stringify({ now: this.sentTime, ...line }))));
  }

  /** Waits for the program's output, and records its standard error even if the program fails. */
  private withStderr(wait: () => readonly string[]): readonly string[] {
    try {
      return wait();
    } finally {
      this.host.stderr?.(() => this.child!.stderr?.() ?? []);
    }
  }

  private handleOutput(lines: readonly string[]): void {
    for (const text of lines) {
      const line = this.read(text);
      if ('dest' in line) this.forward(line);
      else if ('store' in line) this.store(line['store'], text);
      else if ('role' in line) this.setRole(String(line['role']), Number(line['epoch'] ?? 0));
      else if ('mark' in line) this.mark(String(line['mark']));
      else if ('idle' in line) this.scheduleWake(line['idle'], text);
      else this.refuse(text, 'that is not a known command');
    }
  }

  private setRole(role: string, epoch: number): void {
    this.held = { role, epoch };
    this.becomes(role, { epoch });
  }

  /** The role that the program reported and the data that it stored. */
  override status(): Status {
    const stored = this.storedValues();
    return Object.keys(stored).length === 0 ? this.held : { ...this.held, disk: stored };
  }

  private storedValues(): Readonly<Record<string, Json>> {
    return Object.fromEntries([...this.stored.keys()].map((key) => [key, this.stored.get(key)!]));
  }

  private read(text: string): Readonly<Record<string, unknown>> {
    try {
      const line: unknown = JSON.parse(text);
      if (typeof line === 'object' && line !== null) return line as Readonly<Record<string, unknown>>;
    } catch {
      // The error is reported below.
    }
    return this.refuse(text, 'that is not a message. Standard output is for messages; print to standard error instead');
  }

  private refuse(text: string, why: string): never {
    throw new ProgramError(`${this.name} printed a line ${why}:\n  ${text.slice(0, 300)}`);
  }

  /** Sends a message once all earlier writes are durable. */
  private forward({ src, dest, body }: Readonly<Record<string, unknown>>): void {
    const { type } = (body ?? {}) as Body;
    if (typeof type !== 'string') this.refuse(JSON.stringify({ dest, body }), 'whose body has no type');
    if (dest === INIT_CLIENT) {
      this.isReady ||= type === 'init_ok';
      return;
    }
    const to = this.numberOf(String(dest));
    if (to === null) this.refuse(JSON.stringify({ dest, body }), `for '${dest}', which does not exist`);
    const sent = typeof src === 'string' && src !== this.name ? { type, src, body } : { type, body };
    const message = /^c\d/.test(String(dest)) ? this.requests.replyOf(body as Body, this.name) : sent;
    if (message !== null) this.send(to, message);
  }

  private store(entry: unknown, text: string): void {
    const [key, value] = Array.isArray(entry) ? entry : [];
    if (typeof key !== 'string' || value === undefined) this.refuse(text, 'that does not store ["key", value]');
    if (value === null) this.stored.delete(key);
    else this.stored.set(key, value);
  }

  private scheduleWake(wakesAt: unknown, text: string): void {
    if (wakesAt === this.wakesAt) return;
    if (wakesAt !== null && !Number.isSafeInteger(wakesAt))
      this.refuse(text, 'whose wake-up time is not an integer number of microseconds');
    if (wakesAt !== null && (wakesAt as number) <= this.sentTime) {
      this.refuse(
        text,
        `with a wake-up time that is not after the current time, ${this.sentTime}. Run all due timers before waiting`,
      );
    }
    this.wakesAt = wakesAt as Microseconds | null;
    if (this.wakesAt === null) this.cancelTimer('Wake');
    else this.setTimer('Wake', Math.max(0, this.wakesAt - this.now()));
  }

  private nameOf(node: NodeId): string {
    const servers = this.nodes.length;
    const service = this.services.find((each) => each.node === node);
    return service?.name ?? (node < servers ? `n${node + 1}` : `c${node - servers + 1}`);
  }

  private numberOf(name: string): NodeId | null {
    const service = this.services.find((each) => each.name === name);
    if (service !== undefined) return service.node ?? null;
    const [, kind, digits] = /^([nc])([1-9]\d{0,8})$/.exec(name) ?? [];
    const servers = this.nodes.length;
    const number = kind === 'c' ? servers + Number(digits) - 1 : Number(digits) - 1;
    const end = kind === 'c' ? this.services[0]!.node! : kind === 'n' ? servers : 0;
    return number < end ? (number as NodeId) : null;
  }
}

/**
 * Returns Maelstrom's default topology, a grid in which each node is connected to its horizontal and vertical
 * neighbors.
 */
function gridOf(names: readonly string[]): Readonly<Record<string, readonly string[]>> {
  const width = Math.ceil(Math.sqrt(names.length));
  const neighbours = names.map((name, index) => {
    const beside = [index % width > 0 ? index - 1 : -1, index % width < width - 1 ? index + 1 : -1];
    const near = [index - width, ...beside, index + width].flatMap((other) => names[other] ?? []);
    return [name, near] as const;
  });
  return Object.fromEntries(neighbours);
}
