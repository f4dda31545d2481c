import type { Reply, Request } from '../models/client.ts';
import type { Handlers, NodeId, Timeouts } from '../sim/message.ts';
import { type Host, Node } from '../sim/node.ts';
import type { Status } from '../sim/world.ts';
import { Client, type ClientCommand, type ClientOptions, enlist } from './client.ts';
import { RetryLimiter } from './retry-limiter.ts';

/** The maximum number of operations in flight per client. A client that has reached this limit drops new operations. */
const MAX_IN_FLIGHT = 1000;

/** A reusable slot that holds one in-flight operation. A slot never starts an operation by itself. */
class Slot extends Client {
  get isBusy(): boolean {
    return this.open !== null;
  }

  begin(): void {
    this.invoke();
  }

  protected override scheduleNext(): void {}
}

/** An open-loop client: operations arrive as a Poisson process, whether or not earlier ones have completed. */
export class OpenClient
  extends Node<Request, ClientOptions>
  implements Handlers<Reply>, Timeouts<'Tick' | 'Attempt' | 'Backoff' | 'Hedge', number>
{
  protected readonly slots: Slot[] = [];
  protected readonly limiter = new RetryLimiter(this.options.plan.retry);
  private readonly lastUsed: { server: NodeId | null } = { server: null };

  override onStart(): void {
    enlist(this.options);
    this.awaitNext();
  }

  private awaitNext(): void {
    this.setTimer('Tick', this.draw(this.options.gap!));
  }

  onTickTimeout(): void {
    const { untilUs = null } = this.options.plan;
    if (untilUs !== null && this.now() >= untilUs) return;
    this.awaitNext();
    if (this.options.choices.at(this.now()) === null) return;
    if (this.isFull) return;
    if (this.limiter.admits(this.now())) this.idleSlot().begin();
  }

  onCommand(command: ClientCommand): void {
    this.idleSlot().onCommand(command);
  }

  onRetry(command: ClientCommand): void {
    if (!this.isFull) this.onCommand(command);
  }

  private get isFull(): boolean {
    return this.slots.length >= MAX_IN_FLIGHT && this.slots.every(({ isBusy }) => isBusy);
  }

  private idleSlot(): Slot {
    const idle = this.slots.find(({ isBusy }) => !isBusy);
    if (idle !== undefined) return idle;
    const number = this.slots.length;
    const { plan, index } = this.options;
    const options: ClientOptions = {
      ...this.options,
      // Each request slot assigns process numbers and unique values as if it were a separate client.
      plan: { ...plan, ratePerSecond: null, think: null, count: plan.count * MAX_IN_FLIGHT },
      index: index + number * plan.count,
      limiter: this.limiter,
      ...(plan.sharesServer && { lastUsed: this.lastUsed }),
    };
    const slot = new Slot(hostFor(this.host, number, options));
    this.slots.push(slot);
    return slot;
  }

  onAttemptTimeout(slot: number): void {
    this.slots[slot]!.onAttemptTimeout();
  }

  override onConnectionReset(server: NodeId): void {
    for (const slot of this.slots) slot.onConnectionReset(server);
  }

  onHedgeTimeout(slot: number): void {
    this.slots[slot]!.onHedgeTimeout();
  }

  onBackoffTimeout(slot: number): void {
    this.slots[slot]!.onBackoffTimeout();
  }

  onReply(from: NodeId, reply: Reply): void {
    const { count } = this.options.plan;
    this.slots[Math.floor((reply.session % (count * MAX_IN_FLIGHT)) / count)]?.onReply(from, reply);
  }

  override status(): Status {
    return { open: this.slots.filter(({ isBusy }) => isBusy).length };
  }
}

/** A view of the host that tags timers with this slot's number. */
function hostFor(host: Host, slot: number, options: ClientOptions): Host {
  return Object.create(host, {
    options: { value: options },
    setTimer: { value: (name: string, delayUs: number) => host.setTimer(name, delayUs, slot) },
    cancelTimer: { value: (name: string) => host.cancelTimer(name, slot) },
  });
}
