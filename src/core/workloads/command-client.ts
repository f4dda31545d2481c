import type { Reply, Request, Result } from '../models/client.ts';
import { equalJson } from '../models/json.ts';
import { isUpdate, type Json } from '../models/model.ts';
import type { Handlers, NodeId, Timeouts } from '../sim/message.ts';
import { Node } from '../sim/node.ts';
import { Tally } from '../sim/tally.ts';
import type { Status } from '../sim/world.ts';
import { type ClientOptions, requestOf, resultOf } from './client.ts';
import { reportSecondResponse } from './late-replies.ts';

/** The name of the timer that makes a `CommandClient` retry when it has not been redirected. */
export const LOST_PATIENCE = 'AskAgain';

/**
 * A client that issues a fixed list of commands in order. The client sets one timer per server, which lets the
 * scheduler choose which server the client contacts and when.
 */
export class CommandClient
  extends Node<Request, ClientOptions>
  implements Handlers<Reply>, Timeouts<'Ask' | typeof LOST_PATIENCE, NodeId>
{
  /** The number of commands started. */
  private sequence = 0;
  private open: Request | null = null;
  /** Whether the history already has the invocation of the open command. */
  private isInvoked = false;
  private readonly answers = new Tally<Result>();
  /** The result of each completed command. */
  private results: readonly Result[] = [];
  /** The version token of the last reply; undefined if servers send none. */
  private seen: Json | undefined = undefined;

  override onStart(): void {
    this.next();
  }

  private next(): void {
    const { plan, index, isDated } = this.options;
    const operation = plan.commands![index]![this.sequence];
    this.open = null;
    this.isInvoked = false;
    if (operation === undefined) return;
    this.sequence += 1;
    const time = isDated === true ? this.wallClock() : undefined;
    this.open = requestOf({ session: index, sequence: this.sequence, operation }, this.seen, time);
    this.answers.clear();
    if (plan.invokesOnSend !== true) this.invoke();
    this.mayAsk();
  }

  private invoke(): void {
    if (this.isInvoked) return;
    this.isInvoked = true;
    this.observe({ kind: 'invoke', process: this.options.index, sequence: this.sequence, ...this.open!.operation });
  }

  private mayAsk(): void {
    for (const server of this.options.servers) this.setTimer('Ask', 0, server);
  }

  onAskTimeout(server: NodeId): void {
    this.invoke();
    for (const other of this.options.servers) {
      this.cancelTimer('Ask', other);
      this.setTimer(LOST_PATIENCE, 0, other);
    }
    this.send(server, this.open!);
  }

  onAskAgainTimeout(server: NodeId): void {
    this.setTimer(LOST_PATIENCE, 0, server);
    this.send(server, this.open!);
  }

  onReply(from: NodeId, reply: Reply): void {
    const { sequence, seen } = reply;
    const { index: process, servers } = this.options;
    if (!this.isInvoked || sequence !== this.sequence) {
      this.compareWithFirst(reply);
      return;
    }
    const result = resultOf(reply);
    if (result.outcome === 'redirect') {
      this.mayAsk();
      return;
    }
    // The operation may still take effect, so it stays open, as if the reply had been lost.
    if (result.outcome === 'unknown') return;
    if (this.options.answers > 1 && this.answers.hear(from, result) < this.options.answers) return;
    this.seen = seen;
    for (const server of servers) {
      this.cancelTimer('Ask', server);
      this.cancelTimer(LOST_PATIENCE, server);
    }
    if (result.outcome === 'ok') this.observe({ kind: 'ok', process, sequence, value: result.value });
    else this.observe({ kind: 'fail', process, sequence, refused: true });
    this.results = [...this.results, plainResult(result)];
    this.next();
  }

  /** Only a response that differs is reported, because each report is a new state of a search. */
  private compareWithFirst(reply: Reply): void {
    const { plan, index, workload, answers } = this.options;
    const first = this.results[reply.sequence - 1];
    // A client that needs several matching replies expects some of them to be wrong.
    if (first === undefined || reply.result == null || answers > 1) return;
    if (!isUpdate(workload.model, plan.commands![index]![reply.sequence - 1]!)) return;
    if (!equalJson(first as Json, plainResult(reply.result) as Json)) reportSecondResponse(reply, this.host);
  }

  override status(): Status {
    return { sequence: this.sequence, open: this.open?.operation ?? null };
  }
}

/** Drops any fields that a protocol has added, which would distinguish equal states of a search. */
function plainResult(result: Result): Result {
  return result.outcome === 'ok' ? { outcome: 'ok', value: result.value ?? null } : { outcome: 'fail' };
}
