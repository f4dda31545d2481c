import type { Reply, Request } from '../../models/client.ts';
import type { Operation } from '../../models/model.ts';
import type { Handlers, Microseconds, NodeId, Timeouts } from '../../sim/message.ts';
import { Node } from '../../sim/node.ts';
import type { Status } from '../../sim/world.ts';
import { type ClientOptions, resultOf } from '../client.ts';
import { AbandonedOperations, reportSecondResponse, TimeoutWatch } from '../late-replies.ts';
import type { ClientsPlan } from '../workload.ts';
import type { Caller, OperationGenerator } from './generator.ts';
import { generators } from './generators.ts';

/** The state that all clients of a run share. */
export interface Schedule {
  readonly generator: OperationGenerator;
  /** The earliest time at which the next operation of any client may start. */
  nextUs: Microseconds;
  /** The servers that have answered a final read. */
  readonly readAtEnd: Set<number>;
}

export function scheduleOf({ maelstrom, workload, count }: ClientsPlan, servers: number): Schedule {
  const generator = generators[workload!.name]!(maelstrom!, { servers, clients: count });
  return { generator, readAtEnd: new Set(), nextUs: maelstrom!.ratePerSecond > 0 ? 0 : Number.POSITIVE_INFINITY };
}

/** The mean pause between a client's final reads, as in Jepsen's final Kafka polls. */
const FINAL_READ_GAP_US = 200_000;

/** A process is replaced after this many operations, because message IDs have five digits for the sequence number. */
const MAX_SEQUENCE = 99_999;

/**
 * Once session numbers reach this value, a new process continues the sequence of message IDs that its predecessor used.
 * The IDs then stay below 2^31, which is enough under Maelstrom.
 */
const LAST_NEW_SESSION = 2000;

/**
 * A client that behaves like a Maelstrom client. It sends each request once, always to the same server. All clients
 * share one schedule of start times, and idle clients take turns to use them. The gaps between start times are
 * uniformly distributed (Jepsen's `stagger`).
 */
export class MaelstromClient
  extends Node<Request, ClientOptions & { readonly schedule: Schedule }>
  implements Handlers<Reply>, Timeouts<'Tick' | 'Attempt'>
{
  private process = this.options.index;
  private sequence = 0;
  /** The numbers in the latest request, from which its message ID is derived. */
  private sent = { session: this.options.index, sequence: 0 };
  private open: Operation | null = null;
  private finalReads = 0;
  /** The server that the latest final read was addressed to, or undefined if the read did not specify a server. */
  private finalServer: number | undefined = undefined;
  private readonly timeoutWatch = new TimeoutWatch();
  private readonly abandoned = new AbandonedOperations(true);

  override onStart(): void {
    this.scheduleNext();
  }

  private get caller(): Caller {
    return { index: this.options.index, random: () => this.random(), nowUs: this.now() };
  }

  private scheduleNext(): void {
    const { schedule, plan } = this.options;
    const { ratePerSecond, untilUs, finalUs } = plan.maelstrom!;
    const now = this.now();
    const atUs = Math.max(now, schedule.nextUs);
    if (atUs < untilUs) {
      schedule.nextUs = atUs + Math.max(1, Math.round((this.random() * 2_000_000) / ratePerSecond));
      this.setTimer('Tick', atUs - now);
    } else if (schedule.generator.final !== undefined) {
      const gapUs = this.finalReads === 0 ? 0 : Math.round(this.random() * 2 * FINAL_READ_GAP_US);
      this.setTimer('Tick', Math.max(finalUs - now, gapUs));
    }
  }

  onTickTimeout(): void {
    const { schedule, plan } = this.options;
    if (this.now() < plan.maelstrom!.untilUs) {
      this.invoke(schedule.generator.next(this.caller));
      return;
    }
    // A server that has not answered any final read is asked again.
    if (this.finalServer !== undefined && !schedule.readAtEnd.has(this.finalServer)) this.finalReads -= 1;
    const read = schedule.generator.final?.(this.caller, this.finalReads) ?? null;
    this.finalReads += 1;
    this.finalServer = read?.server === undefined ? undefined : read.server % this.options.servers.length;
    if (read !== null) this.invoke(read.operation, read.server);
  }

  onRepeatFinalReads(): void {
    this.finalReads = 0;
    this.finalServer = undefined;
    if (this.open === null) this.scheduleNext();
  }

  private invoke(operation: Operation, server = this.options.index): void {
    const { servers, plan } = this.options;
    if (this.sequence === MAX_SEQUENCE) this.replaceProcess();
    this.sequence += 1;
    this.open = operation;
    const { process, sequence } = this;
    this.observe({ kind: 'invoke', process, sequence, ...operation });
    const { session, sequence: latest } = this.sent;
    if (process < LAST_NEW_SESSION) this.sent = { session: process, sequence };
    else this.sent = latest < MAX_SEQUENCE ? { session, sequence: latest + 1 } : { session: session + 1, sequence: 1 };
    this.send(servers[server % servers.length]!, { type: 'Request', ...this.sent, operation });
    this.setTimer('Attempt', plan.timeoutUs);
  }

  onReply(from: NodeId, reply: Reply): void {
    const { open, process, sequence, sent } = this;
    const isAwaited = open !== null && reply.session === sent.session && reply.sequence === sent.sequence;
    this.timeoutWatch.count(isAwaited, this.options.plan.timeoutUs, this.host);
    if (!isAwaited) {
      this.reportLate(from, reply);
      return;
    }
    const result = resultOf(reply);
    this.cancelTimer('Attempt');
    if (result.outcome === 'unknown') {
      this.giveUp({ hasOneCopy: false });
      return;
    }
    this.open = null;
    if (result.outcome === 'ok') {
      const { generator, readAtEnd } = this.options.schedule;
      if (this.finalServer !== undefined) readAtEnd.add(this.finalServer);
      const value = this.normalized(result.value);
      this.observe({ kind: 'ok', process, sequence, value });
      const next = generator.succeeded?.(this.caller, open, value) ?? null;
      if (next !== null) {
        this.invoke(next);
        return;
      }
    } else if (result.outcome === 'fail') this.observe({ kind: 'fail', process, sequence, refused: true });
    else this.observe({ kind: 'info', process, sequence, rejected: true });
    this.scheduleNext();
  }

  private reportLate(from: NodeId, reply: Reply): void {
    const late = this.abandoned.resolve(from, reply);
    if (late !== null)
      this.host.reportLate?.(late.outcome === 'ok' ? { ...late, value: this.normalized(late.value) } : late);
    else if (this.process < LAST_NEW_SESSION) reportSecondResponse(this.withNormalizedValue(reply), this.host);
  }

  private withNormalizedValue(reply: Reply): Reply {
    const { result } = reply;
    return result?.outcome === 'ok' ? { ...reply, result: { ...result, value: this.normalized(result.value) } } : reply;
  }

  private normalized(value: unknown): unknown {
    return this.options.schedule.generator.normalized?.(value, (text) => this.host.warn?.(text)) ?? value;
  }

  onAttemptTimeout(): void {
    this.giveUp({ hasOneCopy: true });
  }

  private giveUp({ hasOneCopy }: { readonly hasOneCopy: boolean }): void {
    const { process, sequence } = this;
    this.abandoned.add(this.sent, { process, sequence, hasOneCopy });
    this.observe({ kind: 'info', process, sequence });
    this.options.schedule.generator.timedOut?.(this.caller, this.open!);
    this.open = null;
    this.replaceProcess();
    this.scheduleNext();
  }

  private replaceProcess(): void {
    this.process += this.options.plan.count;
    this.sequence = 0;
  }

  override status(): Status {
    return { process: this.process, sequence: this.sequence, open: this.open };
  }
}
