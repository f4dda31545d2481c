import type { Reply, Request, Result } from '../../models/client.ts';
import type { Json, Operation } from '../../models/model.ts';
import type { Handlers, NodeId } from '../../sim/message.ts';
import { Node } from '../../sim/node.ts';
import { Tally } from '../../sim/tally.ts';
import type { Status } from '../../sim/world.ts';
import { type ClientCommand, type ClientOptions, requestOf, resultOf } from '../../workloads/client.ts';

/**
 * The client of a worked example. It sends only the requests that it is told to send, and uses no timers or random
 * numbers, so it does the same in every seed and in an exploration.
 */
export class StepClient extends Node<Request, ClientOptions> implements Handlers<Reply> {
  private process = this.options.index;
  private sequence = 0;
  private operations = 0;
  private open: Request | null = null;
  /** Servers may redirect to each other in a loop, so each request follows only one redirect. */
  private wasRedirected = false;
  private readonly answers = new Tally<Result>();
  private seen: Json | undefined = undefined;

  /** An operation that is still in flight ends with an unknown outcome. */
  onCommand(command: ClientCommand): void {
    if (this.open !== null) this.giveUp();
    const operation = this.operationOf(command);
    this.operations += 1;
    this.sequence += 1;
    const { process, sequence } = this;
    const time = this.options.isDated === true ? this.wallClock() : undefined;
    this.open = requestOf({ session: process, sequence, operation }, this.seen, time);
    this.wasRedirected = false;
    this.answers.clear();
    this.observe({ kind: 'invoke', process, sequence, ...operation });
    this.send(command.server!, this.open);
  }

  private operationOf({ f, key = 'x1', value }: ClientCommand): Operation {
    const { workload, plan, index } = this.options;
    const unique = this.operations * plan.stepClients! + index + 1;
    const source = { unique, known: null, client: `c${index + 1}`, keys: plan.keys, chance: 0 };
    const drawn = workload.draw(f, workload.model.perKey ? key : '', source);
    return value === undefined ? drawn : { ...drawn, value };
  }

  onReply(from: NodeId, reply: Reply): void {
    const { process, sequence, open } = this;
    if (open === null || reply.session !== process || reply.sequence !== sequence) return;
    const result = resultOf(reply);
    if (result.outcome === 'redirect') {
      if (result.hint !== null && !this.wasRedirected) this.send(result.hint as NodeId, open);
      this.wasRedirected = true;
      return;
    }
    // The operation may still take effect, so it stays open, as if the reply had been lost.
    if (result.outcome === 'unknown') return;
    if (this.options.answers > 1 && this.answers.hear(from, result) < this.options.answers) return;
    this.seen = reply.seen;
    this.open = null;
    if (result.outcome === 'ok') this.observe({ kind: 'ok', process, sequence, value: result.value });
    else this.observe({ kind: 'fail', process, sequence, refused: true });
  }

  private giveUp(): void {
    this.observe({ kind: 'info', process: this.process, sequence: this.sequence });
    this.process += this.options.plan.count;
    this.sequence = 0;
    this.seen = undefined;
  }

  override status(): Status {
    return { sequence: this.sequence, open: this.open?.operation ?? null };
  }
}
