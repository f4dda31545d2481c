import { seconds } from '../../core/base/text/quantities.ts';
import type { Request } from '../../core/models/client.ts';
import { parseExact, stringifyExact } from '../../core/models/exact-json.ts';
import { isRecord } from '../../core/models/json.ts';
import type { Json, Model } from '../../core/models/model.ts';
import type { Reconfigure } from '../../core/sim/membership.ts';
import type { Message, Microseconds, NodeId } from '../../core/sim/message.ts';
import { type Host, Node } from '../../core/sim/node.ts';
import type { Status } from '../../core/sim/world.ts';
import { ProgramError } from '../shared/errors.ts';
import { ObservationReporter } from '../shared/observations/reporter.ts';
import { Addresses } from './addresses.ts';
import type { Child, Launch, Time } from './child.ts';
import type { Conventions } from './conventions.ts';
import { HANDSHAKE_TIMEOUT_US, Handshake, INIT_CLIENT } from './handshake.ts';
import { appliedEntry, configuration, reconfigureBody } from './replication.ts';
import { Requests } from './requests.ts';
import { services } from './services/services.ts';
import type { Body, Passed } from './words.ts';

/** The scenario's settings for the programs. */
export interface ProgramOptions extends Conventions {
  /** The program and its arguments. */
  readonly run: readonly string[];
  readonly time: Time;
  readonly model: Model | null;
}

/**
 * The interval at which the output of real-time programs is polled. This interval bounds the delay of their messages.
 */
const POLL_INTERVAL_US = 1000;
/** During this initial period, the run waits for every program to start. */
const STARTUP_US = 2 * POLL_INTERVAL_US;

/** The workload whose nodes receive a topology. */
const BROADCAST = 'broadcast';

/** Faults and reports use this type for a message whose body has no `type` field. Maelstrom delivers such messages. */
const UNTYPED = 'untyped';

/** A handshake that delays requests for longer than this gets a warning, because the run may end before it times out. */
const SLOW_HANDSHAKE_US = 500_000;

/**
 * A node that is implemented by an external program. The program speaks Maelstrom's protocol, with extensions for
 * reporting its stored data, its role and its next wake-up time. The extensions let the program run in virtual time, so
 * that a seed reproduces its run.
 */
export abstract class ExternalNode extends Node<Passed | Message, ProgramOptions> {
  protected abstract readonly launch: Launch;
  private readonly stored = this.disk.map<Json>('store');
  private readonly requests = new Requests(this.options.model, this.options);
  private readonly addresses = new Addresses(this.host);
  private readonly name = this.addresses.nameOf(this.id);
  private readonly reporter = new ObservationReporter(this.host, (each) => this.host.observeWhenDurable!(each));
  private readonly handshake = new Handshake(
    this.name,
    this.initialMembers.map((node) => this.addresses.nameOf(node)),
    this.options.model?.name === BROADCAST ? (this.options.topology ?? null) : undefined,
  );
  /** The client requests that arrived before the handshake was complete. */
  private readonly deferred: object[] = [];
  private child: Child | null = null;
  private startedAt: Microseconds = 0;
  private hasSent = false;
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
    this.startedAt = this.now();
    this.continueHandshake();
    if (this.isRealTime) this.setTimer('Look', POLL_INTERVAL_US);
    else if (this.handshake.awaited === null) return;
    else if (!this.hasSent && this.wakesAt === null && !this.child.waitsForDisk)
      throw this.handshake.failure('', this.child.hint);
    else this.setTimer('Handshake', HANDSHAKE_TIMEOUT_US);
  }

  /** Sends the next request of the handshake or, once it is complete, the requests that have been deferred. */
  private continueHandshake(): void {
    const body = this.handshake.next();
    if (body !== undefined) this.writeLine({ src: INIT_CLIENT, dest: this.name, body });
    if (this.handshake.awaited === null) for (const line of this.deferred.splice(0)) this.writeLine(line);
  }

  onHandshakeTimeout(): void {
    if (this.child!.waitsForDisk) this.setTimer('Handshake', HANDSHAKE_TIMEOUT_US);
    else if (this.handshake.awaited !== null)
      throw this.handshake.failure(` within ${seconds(HANDSHAKE_TIMEOUT_US)}`, this.child!.hint);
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
    // A program that sends a message during `init` may need the response, so time must advance.
    while (isStart && this.handshake.awaited === 'init' && !this.hasSent)
      this.handleOutput(this.withStderr(() => this.child!.heard(null)));
    this.handleOutput(this.withStderr(() => this.child!.heard(this.now())));
    if (this.now() - this.startedAt >= HANDSHAKE_TIMEOUT_US) this.onHandshakeTimeout();
    this.setTimer('Look', POLL_INTERVAL_US);
  }

  /** The operator repeats its request, so a request that arrives during the handshake can be dropped. */
  onReconfigure(_from: NodeId, request: Reconfigure): void {
    if (this.handshake.awaited !== null) return;
    this.writeLine({ src: INIT_CLIENT, dest: this.name, body: reconfigureBody(request, this.addresses) });
  }

  override onAnyMessage(from: NodeId, message: Message): void {
    if (message.type === 'Reconfigure' && !('body' in message)) {
      this.onReconfigure(from, message as Reconfigure);
      return;
    }
    const { body, src = this.addresses.nameOf(from) } =
      'body' in message ? (message as Passed) : { body: this.requests.bodyOf(message as Request) };
    const line = { src, dest: this.name, body };
    const { awaited } = this.handshake;
    if (awaited === null || 'body' in message) this.writeLine(line);
    else {
      this.deferred.push(line);
      if (this.now() - this.startedAt > SLOW_HANDSHAKE_US)
        this.host.warn?.(`client requests to ${this.name} were delayed, because it had not yet answered ${awaited}`);
    }
  }

  onWakeTimeout(): void {
    // With clock drift, the clock may read one microsecond less than the requested wake-up time. The program would then
    // request the same wake-up time forever.
    this.sentTime = this.wakesAt!;
    this.wakesAt = null;
    this.writeLine({});
  }

  /** Sends one line to the program. In virtual time, this method also handles the resulting output. */
  protected writeLine(line: object): void {
    if (this.isRealTime) {
      this.child!.say(stringifyExact(line));
      return;
    }
    this.sentTime = Math.max(this.sentTime, this.now());
    this.handleOutput(this.withStderr(() => this.child!.exchange(stringifyExact({ now: this.sentTime, ...line }))));
  }

  /** Waits for the program's output, and records its standard error even if the program fails. */
  private withStderr(wait: () => readonly string[]): readonly string[] {
    try {
      return wait();
    } catch (error) {
      if (error instanceof ProgramError && error.isExit && this.host.restartsAfterDiskError?.(error)) return [];
      const hint = error instanceof ProgramError ? this.requests.hintAfterCrash() : null;
      throw hint === null
        ? error
        : new ProgramError(`${(error as Error).message}\n${hint}`, (error as ProgramError).cause);
    } finally {
      this.host.stderr?.(() => this.child!.stderr?.() ?? []);
    }
  }

  private handleOutput(lines: readonly string[]): void {
    const { awaited } = this.handshake;
    for (const text of lines) {
      const line = this.read(text);
      if ('dest' in line) this.forward(line);
      else if ('observe' in line) this.reportObservation(line, text);
      else if ('store' in line) this.store(line['store'], text);
      else if ('role' in line) this.setRole(String(line['role']), Number(line['epoch'] ?? 0));
      else if ('mark' in line) this.mark(String(line['mark']));
      else if ('idle' in line) this.scheduleWake(line['idle'], text);
      else if ('apply' in line || 'members' in line) this.report(line, text);
      else this.refuse(text, 'that is not a known command');
    }
    if (this.handshake.awaited !== awaited) this.continueHandshake();
  }

  /**
   * A program treats its writes as durable, so it may report an entry as committed while a crash can still undo it.
   * Like the program's messages, the report is therefore delayed until those writes are durable.
   */
  private report(line: Readonly<Record<string, unknown>>, text: string): void {
    const refuse = (why: string) => this.refuse(text, why);
    const observation = 'apply' in line ? appliedEntry(line, refuse) : configuration(line, this.addresses, refuse);
    this.host.observeWhenDurable!(observation);
  }

  private reportObservation(line: Readonly<Record<string, unknown>>, text: string): void {
    const problem = this.reporter.report(line as Readonly<Record<string, Json>>);
    if (problem !== null) this.refuse(text, `that is not a valid observation: ${problem}`);
    if (line['observe'] === 'role') this.held = this.reporter.held ?? this.held;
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
      const line: unknown = parseExact(text);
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
    if (!isRecord(body)) this.refuse(stringifyExact({ dest, body }), 'whose body is not an object');
    const type = typeof body['type'] === 'string' ? body['type'] : UNTYPED;
    if (dest === INIT_CLIENT) {
      this.handshake.accept(body as Body);
      return;
    }
    this.hasSent = true;
    const to = this.addresses.idOf(String(dest));
    if (to === null) this.refuse(stringifyExact({ dest, body }), `for '${dest}', which does not exist`);
    if (this.options.services === false && Object.hasOwn(services, String(dest)))
      this.refuse(stringifyExact({ dest, body }), `for the service '${dest}', which this scenario does not allow`);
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
}
