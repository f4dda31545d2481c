import type { Reply, Request, Result } from '../models/client.ts';
import type { Json, Operation } from '../models/model.ts';
import type { Handlers, Microseconds, NodeId, Timeouts } from '../sim/message.ts';
import { Node } from '../sim/node.ts';
import type { Distribution } from '../sim/random/distribution.ts';
import { Tally } from '../sim/tally.ts';
import type { Status } from '../sim/world.ts';
import type { Choices } from './choices.ts';
import { AbandonedOperations, reportSecondResponse, TimeoutWatch } from './late-replies.ts';
import { RetryLimiter } from './retry-limiter.ts';
import { type ClientsPlan, finalReadsOf, type WorkloadDefinition } from './workload.ts';

/** What the clients of a run have seen of the servers, and what the extra time asks of them. */
export interface Contacts {
  /** The servers that clients may contact. It is empty unless the clients accept retries. */
  readonly servers: Set<NodeId>;
  /** The servers that have not responded since a request to them timed out. */
  readonly silent: Set<NodeId>;
  /** The servers that have completed an operation. */
  readonly serving: Set<NodeId>;
  /** How long a client that gets late replies may wait for further ones. This is 0 until the run has ended. */
  patienceUs: Microseconds;
  /** While this is set, a closed-loop client sends only the operations that it is told to. */
  isQuiet: boolean;
}

/** The options of one client. */
export interface ClientOptions {
  readonly plan: ClientsPlan;
  readonly workload: WorkloadDefinition;
  readonly choices: Choices;
  /**
   * The servers that the client may contact. With `ask: nearest`, the servers are sorted by their distance from the
   * client.
   */
  readonly servers: readonly NodeId[];
  /** The timeout for each server, if it is not that of the plan. */
  readonly timeoutsUs?: readonly Microseconds[] | undefined;
  /** The number of matching replies that the client needs. */
  readonly answers: number;
  /** Whether requests carry the wall-clock time of their invocation. */
  readonly isDated?: boolean;
  /** The zero-based index of the client. */
  readonly index: number;
  /** The time between operation arrivals for an open-loop client, in microseconds. */
  readonly gap?: Distribution;
  /** The retry limiter, which all request slots of an open-loop client share. */
  readonly limiter?: RetryLimiter;
  /** The server that the client used last, which all request slots of an open-loop client share. */
  readonly lastUsed?: { server: NodeId | null };
  readonly contacts?: Contacts | undefined;
}

/** An operation that a user asks a client to invoke. */
export interface ClientCommand {
  readonly f: string;
  /** Default: a random key. */
  readonly key: string | undefined;
  /** Default: a value that the workload generates. */
  readonly value?: unknown;
  /** The server for the first attempt. Default: the client's own choice. */
  readonly server: NodeId | undefined;
  /** @internal The account or list that a transaction must update. */
  readonly item?: string | undefined;
  /** @internal The operation that follows at once. */
  readonly next?: ClientCommand;
  /** @internal Receives the server that answered, or null if the outcome is unknown. */
  readonly onEnd?: (answerer: NodeId | null) => void;
}

/** Records that a client accepts retries. */
export function enlist({ contacts, servers }: ClientOptions): void {
  for (const server of servers) contacts?.servers.add(server);
}

/** Builds a request, with the optional fields that only some protocols use. */
export function requestOf(
  { session, sequence, operation }: Pick<Request, 'session' | 'sequence' | 'operation'>,
  seen: Json | undefined,
  time: Microseconds | undefined,
): Request {
  const request: Request = { type: 'Request', session, sequence, operation };
  if (seen === undefined && time === undefined) return request;
  return { ...request, ...(time === undefined ? {} : { time }), ...(seen === undefined ? {} : { seen }) };
}

/** Returns the result of a reply that a client has been waiting for, and throws if the server omitted it. */
export function resultOf({ result }: Reply): Result {
  if (result != null) return result;
  const error = new Error(
    "the field 'result' is missing. Expected { type: 'Reply', session, sequence, result }, where result is { outcome: 'ok', value } or has the outcome 'fail', 'unknown' or 'redirect'.",
  );
  // The stack trace would show only splitbrain's code.
  error.stack = error.message;
  throw error;
}

/**
 * A closed-loop client with at most one operation in flight. The client retries with the same session and sequence
 * number, and follows redirects immediately. If the last attempt also fails, the outcome is unknown, and the client
 * continues under a new process number.
 */
export class Client
  extends Node<Request, ClientOptions>
  implements Handlers<Reply>, Timeouts<'Tick' | 'Think' | 'Attempt' | 'Backoff' | 'Hedge'>
{
  protected readonly name = `c${this.options.index + 1}`;
  protected process = this.options.index;
  protected sequence = 0;
  protected operations = 0;
  protected open: Request | null = null;
  protected attempts = 0;
  /**
   * The servers that may still execute the current operation, with one element per request sent. This list is
   * maintained only if `recordsRejections` is set.
   */
  private readonly unrejected: NodeId[] | null = this.options.plan.recordsRejections === true ? [] : null;
  /**
   * The number of redirects followed in this attempt. The number of redirects per attempt is capped, because servers
   * may redirect to each other in a loop.
   */
  protected hops = 0;
  protected target: NodeId | null = null;
  /** The server to which the current attempt's hedged request was sent, or null if no hedged request is in flight. */
  private hedged: NodeId | null = null;
  /** The replies to the operation in flight. */
  protected answers = new Tally<Result>();
  /**
   * Warns if responses keep arriving after the timeout. This field is set only for the clients of external programs,
   * which by default do not retry.
   */
  private readonly timeoutWatch = this.options.plan.recordsRejections === true ? new TimeoutWatch() : null;
  private readonly abandoned = new AbandonedOperations(this.options.plan.recordsRejections === true);
  /** How often the request in flight has been sent. */
  private copies = 0;
  private hasReply = false;
  protected thinking = false;
  private awaitsResponse = false;
  private fittedTimeoutUs = this.options.plan.timeoutUs;
  /** What late replies have raised the timeout to. */
  private raisedTimeoutUs = 0;
  /** Whether the next operation became due while the client was busy. */
  protected overdue = false;
  protected readonly limiter = this.options.limiter ?? new RetryLimiter(this.options.plan.retry);
  /** The last value seen for each key. */
  protected known = new Map<string, unknown>();
  /**
   * True once the final reads have begun. The final reads ignore the state that the client saw earlier, so that they
   * can reveal lost data.
   */
  private hasStartedFinalReads = false;
  private finalReads = 0;
  /** The version token of the last reply; undefined if servers send none. */
  protected seen: Json | undefined = undefined;

  /** The operation that replaces the next random one. */
  private retry: ClientCommand | null = null;
  /** The command whose operation is in flight. */
  private command: ClientCommand | undefined = undefined;

  override onStart(): void {
    enlist(this.options);
    const period = this.period;
    this.setTimer('Tick', period === null ? 0 : Math.floor(this.random() * period));
  }

  /** The time between operations in microseconds, or null if each operation starts as soon as the previous one ends. */
  private get period(): number | null {
    const rate = this.options.plan.ratePerSecond;
    return rate === null ? null : Math.max(1, Math.round(1_000_000 / rate));
  }

  onTickTimeout(): void {
    const { untilUs = null } = this.options.plan;
    if (untilUs !== null && this.now() >= untilUs) return;
    if (this.open !== null || this.thinking) this.overdue = true;
    else if (this.hasWork && this.limiter.admits(this.now())) this.invoke();
    else this.setTimer('Tick', this.period ?? this.options.plan.timeoutUs);
  }

  private get hasWork(): boolean {
    const { choices, contacts } = this.options;
    return choices.at(this.now()) !== null && (contacts?.isQuiet !== true || this.retry !== null);
  }

  onThinkTimeout(): void {
    this.thinking = false;
    this.scheduleNext();
  }

  /** An operation that is still in flight ends with an unknown outcome. */
  onCommand(command: ClientCommand): void {
    if (this.open !== null) this.giveUp();
    this.invoke(command);
  }

  /** Unlike a command, a retry waits for the operation in flight. */
  onRetry(command: ClientCommand): void {
    this.retry = command;
    if (this.open === null) this.invoke();
  }

  protected invoke(command: ClientCommand | undefined = this.retry ?? undefined): void {
    this.retry = null;
    this.command = command;
    const operation = this.drawOperation(command);
    const { f, key, value } = operation;
    this.sequence += 1;
    const time = this.options.isDated === true ? this.wallClock() : undefined;
    this.open = requestOf({ session: this.process, sequence: this.sequence, operation }, this.seen, time);
    this.observe({ kind: 'invoke', process: this.process, sequence: this.sequence, f, key, value });
    this.attempts = 0;
    this.unrejected?.splice(0);
    this.copies = 0;
    this.hasReply = false;
    if (this.answers.size > 0) this.answers.clear();
    this.hops = 0;
    const period = this.period;
    if (period !== null) this.setTimer('Tick', period);
    this.limiter.begins();
    const server = command?.server ?? this.firstServer();
    this.fitTimeoutTo(server);
    this.attempt(server);
  }

  /** A retry keeps the timeout, because it only guesses its server, and a distant guess must not delay a failover. */
  private fitTimeoutTo(server: NodeId): void {
    this.fittedTimeoutUs = this.options.timeoutsUs?.[server] ?? this.options.plan.timeoutUs;
  }

  private get timeoutUs(): Microseconds {
    return Math.max(this.fittedTimeoutUs, this.raisedTimeoutUs);
  }

  private get isFinalPhase(): boolean {
    const { finaleUs = null } = this.options.plan;
    return finaleUs !== null && this.now() >= finaleUs;
  }

  private nextFinalRead(): string {
    const reads = finalReadsOf(this.options.plan);
    this.finalReads += 1;
    return reads[(this.finalReads - 1) % reads.length]!;
  }

  private drawOperation(command?: ClientCommand): Operation {
    const { plan, workload, index } = this.options;
    // A user's command may arrive in an idle phase.
    const choices = this.options.choices.at(this.now()) ?? this.options.choices;
    const drawn = choices.operation(this.random());
    const f = command?.f ?? (this.isFinalPhase ? this.nextFinalRead() : drawn);
    if (this.isFinalPhase && !this.hasStartedFinalReads) {
      this.known.clear();
      this.hasStartedFinalReads = true;
    }
    const key = workload.model.perKey ? (command?.key ?? choices.key(this.random())) : '';
    this.operations += 1;
    const unique = (this.operations - 1) * plan.count + index + 1;
    const known = this.known.get(key) ?? null;
    const operation = workload.draw(f, key, {
      unique,
      known,
      client: this.name,
      keys: plan.keys,
      chance: this.random(),
      item: command?.item,
    });
    return command?.value === undefined ? operation : { ...operation, value: command.value };
  }

  /** A client that needs several replies broadcasts its retries to all servers (Castro & Liskov 1999, section 4.1). */
  private attempt(server: NodeId): void {
    this.attempts += 1;
    this.ask(server);
    const { answers, servers } = this.options;
    if (answers === 1 || this.attempts === 1) return;
    for (const other of servers) if (other !== server) this.request(other);
  }

  private ask(server: NodeId): void {
    this.target = server;
    if (this.options.lastUsed !== undefined) this.options.lastUsed.server = server;
    this.hedged = null;
    this.cancelTimer('Backoff');
    this.request(server);
    const { hedgeUs = null } = this.options.plan;
    this.setTimer('Attempt', this.timeoutUs);
    this.awaitsResponse = true;
    if (hedgeUs !== null && hedgeUs < this.fittedTimeoutUs) this.setTimer('Hedge', hedgeUs);
  }

  private request(server: NodeId): void {
    this.copies += 1;
    this.unrejected?.push(server);
    this.send(server, this.open!);
  }

  /** Sends a hedged request (Dean & Barroso, "The Tail at Scale", 2013). The first response wins. */
  onHedgeTimeout(): void {
    if (!this.limiter.allowsRetry()) return;
    this.hedged = this.anyServer(this.target);
    this.request(this.hedged);
  }

  onReply(from: NodeId, reply: Reply): void {
    const { session, sequence, seen } = reply;
    const { open } = this;
    const isAwaited = open !== null && open.session === session && open.sequence === sequence;
    this.timeoutWatch?.count(isAwaited, this.options.plan.timeoutUs, this.host);
    this.noteResponse(from, isAwaited);
    if (session < this.process) this.waitLonger();
    if (!isAwaited) {
      const late = this.abandoned.resolve(from, reply);
      if (late !== null) this.host.reportLate?.(late);
      // A client that needs several matching replies expects some of them to be wrong.
      else if (this.options.answers === 1) reportSecondResponse(reply, this.host);
      return;
    }
    this.hasReply = true;
    const result = resultOf(reply);
    if (result.outcome === 'redirect') {
      if (this.unrejected?.includes(from)) this.unrejected.splice(this.unrejected.indexOf(from), 1);
      this.redirected(from, result.hint as NodeId | null);
      return;
    }
    if (result.outcome === 'unknown') this.limiter.failed(this.now());
    else this.limiter.answered();
    if (this.options.answers > 1 && this.answers.hear(from, result) < this.options.answers) return;
    this.seen = seen;
    if (result.outcome === 'unknown') {
      this.giveUp();
      return;
    }
    if (result.outcome === 'ok') {
      this.options.contacts?.serving.add(from);
      this.learn(open.operation, result.value);
      this.observe({ kind: 'ok', process: session, sequence, value: result.value });
    } else {
      this.observe({ kind: 'fail', process: session, sequence, refused: true });
    }
    this.finish(from);
  }

  /** The extra time asks whether operations work at all, so a short timeout must not decide that. */
  private waitLonger(): void {
    const patienceUs = this.options.contacts?.patienceUs ?? 0;
    if (patienceUs > this.timeoutUs) this.raisedTimeoutUs = Math.min(2 * this.timeoutUs, patienceUs);
  }

  private noteResponse(from: NodeId, isAwaited: boolean): void {
    const silent = this.options.contacts?.silent;
    if (silent === undefined || silent.size === 0) return;
    silent.delete(from);
    // One server may respond on behalf of another.
    if (isAwaited && this.target !== null) silent.delete(this.target);
  }

  private redirected(from: NodeId, hint: NodeId | null): void {
    if (from !== this.target) {
      if (from === this.hedged) this.hedged = null;
    } else if (hint !== null && hint !== from && this.hops < this.nodes.length) {
      this.hops += 1;
      this.fitTimeoutTo(hint);
      this.ask(hint);
    } else if (this.hedged !== null) {
      // As in gRPC (proposal A6), if one of the two hedged requests is refused, the other request stays in flight.
      this.target = this.hedged;
      this.hedged = null;
    } else if (this.awaitsResponse) {
      // A refusal that is late or duplicated belongs to an attempt that has already failed.
      this.failAttempt();
    }
  }

  onAttemptTimeout(): void {
    if (this.target !== null) this.options.contacts?.silent.add(this.target);
    this.failAttempt();
  }

  /** If the connection is closed or refused, the attempt fails immediately instead of timing out. */
  override onConnectionReset(server: NodeId): void {
    if (this.awaitsResponse && (server === this.target || server === this.hedged)) this.redirected(server, null);
  }

  private failAttempt(): void {
    this.limiter.failed(this.now());
    this.endAttempt();
    if (this.attempts >= this.options.plan.retry.attempts || !this.limiter.allowsRetry()) this.giveUp();
    else this.setTimer('Backoff', this.drawBackoff());
  }

  private endAttempt(): void {
    this.hedged = null;
    this.cancelTimer('Attempt');
    this.awaitsResponse = false;
    if (this.options.plan.hedgeUs != null) this.cancelTimer('Hedge');
  }

  private drawBackoff(): Microseconds {
    const { backoff, growth, longestUs, jitter } = this.options.plan.retry;
    let pause = this.draw(backoff);
    if (growth > 1) for (let count = 1; count < this.attempts && pause < longestUs; count += 1) pause *= growth;
    pause = Math.min(pause, longestUs);
    return Math.round(jitter > 0 ? pause * (1 - jitter * this.random()) : pause);
  }

  onBackoffTimeout(): void {
    this.hops = 0;
    if (this.limiter.isClosed) this.attempt(this.anyServer(this.target));
    else this.giveUp();
  }

  /**
   * Ends the operation with an unknown outcome. Either the operation's last request may still be in flight, or a server
   * reported that the outcome is unknown.
   */
  private giveUp(): void {
    const info = { kind: 'info', process: this.process, sequence: this.sequence } as const;
    const isRejected = this.unrejected?.length === 0;
    this.observe(isRejected ? { ...info, rejected: true } : info);
    if (!isRejected) this.abandon();
    this.process += this.options.plan.count;
    this.sequence = 0;
    if (this.options.lastUsed?.server === this.target) this.options.lastUsed.server = null;
    this.target = null;
    this.seen = undefined;
    this.finish(null);
  }

  private abandon(): void {
    const { process, sequence, answers: replies } = this;
    const size = this.options.answers;
    const quorum = size > 1 ? { replies, size } : undefined;
    // A second reply to a single request comes from a copy that the network has made.
    const hasOneCopy = this.copies === 1 && !this.hasReply;
    this.abandoned.add({ session: process, sequence }, { process, sequence, hasOneCopy, quorum });
    if (quorum !== undefined) this.answers = new Tally();
  }

  private finish(answerer: NodeId | null): void {
    this.open = null;
    this.endAttempt();
    this.cancelTimer('Backoff');
    const { think } = this.options.plan;
    this.command?.onEnd?.(answerer);
    // A series of commands waits neither for the client's rate nor for its think time.
    const next = this.command?.next ?? (this.retry?.next && this.retry);
    if (next !== undefined && next !== null) {
      this.invoke(next);
    } else if (think !== null) {
      this.thinking = true;
      this.setTimer('Think', this.draw(think));
    } else {
      this.scheduleNext();
    }
  }

  protected scheduleNext(): void {
    if (!this.overdue && this.options.plan.ratePerSecond !== null) return;
    this.overdue = false;
    this.setTimer('Tick', 0);
  }

  private learn(operation: Operation, answer: unknown): void {
    const { f, key, value } = operation;
    const { workload } = this.options;
    // The main final read must continue from its own position.
    if (this.isFinalPhase && f === workload.alsoEndsWith) return;
    if (workload.learn !== undefined) this.known.set(key, workload.learn(this.known.get(key), operation, answer));
    else if (f === 'read' || f === 'get') this.known.set(key, answer);
    else if (f === 'write') this.known.set(key, value);
    else if (f === 'cas') this.known.set(key, (value as readonly unknown[])[1]);
  }

  /** The server for an operation's first attempt. */
  private firstServer(): NodeId {
    const { plan, servers, index } = this.options;
    if (this.isFinalPhase && !plan.keepsServerInFinale) return servers[(this.operations + index) % servers.length]!;
    if (plan.ask === 'nearest') return servers[0]!;
    if (plan.ask === 'any' || plan.forgetsRedirects) return this.anyServer();
    const own = this.target ?? this.anyServer();
    return this.options.lastUsed?.server ?? own;
  }

  /** Returns a random server, avoiding the previously used server if possible. */
  private anyServer(last: NodeId | null = null): NodeId {
    const { servers } = this.options;
    const others = servers.filter((node) => node !== last);
    const choice = others.length === 0 ? servers : others;
    return choice[Math.floor(this.random() * choice.length)]!;
  }

  override status(): Status {
    return {
      process: this.process,
      sequence: this.sequence,
      open: this.open?.operation ?? null,
      attempts: this.attempts,
    };
  }
}
