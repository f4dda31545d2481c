import type { Handlers, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Status } from '../../../core/sim/world.ts';
import type { GeneralsMessage, Letter, Plan, Told, Written } from './messages.ts';
import type { GeneralsOptions } from './options.ts';

/** The plan used if no order arrives or no order has a majority. */
const DEFAULT_PLAN: Plan = 'retreat';

/** One of n generals that must agree on a plan despite traitors. The first node is the commander. */
export class General
  extends Node<GeneralsMessage, GeneralsOptions>
  implements Handlers<GeneralsMessage>, Timeouts<'Order' | 'Decision'>
{
  protected readonly commander = this.nodes[0]!;
  /** The plan that this general has received along each relay path. Only the oral-message algorithm uses this map. */
  protected readonly told = new Map<string, Plan>();
  /**
   * The plans that this general has received with the commander's signature. Only the signed-message algorithm uses
   * this set.
   */
  protected readonly signed = new Set<Plan>();
  protected decision: Plan | null = null;

  /** The number of times that a message is relayed. */
  protected get depth(): number {
    return this.options.traitors;
  }

  /** The commander waits one round before sending the order, so that all nodes have started. */
  override onStart(): void {
    const { round } = this.options;
    if (this.id === this.commander) {
      this.becomes('commander', { epoch: 0 });
      this.setTimer('Order', round);
    } else {
      this.becomes('lieutenant', { epoch: 0 });
      this.setTimer('Decision', (this.depth + 2) * round);
    }
  }

  onOrderTimeout(): void {
    const plan = this.options.order as Plan;
    if (this.options.messages === 'oral') this.broadcast({ type: 'Told', by: [this.id], plan });
    else this.broadcast({ type: 'Written', letter: this.sign(plan) });
    this.decide(plan);
  }

  // === OM(m): oral messages ==========================================================================================

  /** The receiver knows who sent an oral message, but cannot verify the relay path that the sender claims. */
  onTold(from: NodeId, { by, plan }: Told): void {
    const path = by.join(' ');
    if (by.at(-1) !== from || by[0] !== this.commander || by.includes(this.id) || this.told.has(path)) return;
    if (this.decision !== null || by.length > this.depth + 1) return;
    this.told.set(path, plan);
    if (by.length > this.depth) return;
    for (const other of this.peers)
      if (!by.includes(other)) this.send(other, { type: 'Told', by: [...by, this.id], plan });
  }

  /**
   * Returns the value attributed to the last general on the path `by`. The result is the majority among the value
   * received from that general and the copies of it that the other generals relayed.
   */
  protected majorityOn(by: readonly NodeId[]): Plan {
    const heard = this.told.get(by.join(' ')) ?? this.instead(by);
    if (by.length > this.depth) return heard;
    const others = this.peers.filter((other) => !by.includes(other));
    const plans = [heard, ...others.map((other) => this.majorityOn([...by, other]))];
    return 2 * plans.filter((plan) => plan !== DEFAULT_PLAN).length > plans.length ? 'attack' : DEFAULT_PLAN;
  }

  /** Returns the default for a missing message. All loyal generals must use the same default. */
  protected instead(_by: readonly NodeId[]): Plan {
    return DEFAULT_PLAN;
  }

  // === SM(m): signed messages ========================================================================================

  onWritten(_from: NodeId, { letter }: Written): void {
    const signers = this.signersOf(letter);
    if (signers === null || signers[0] !== this.commander || signers.includes(this.id)) return;
    const plan = planIn(letter);
    if (this.decision !== null || signers.length > this.depth + 1 || this.signed.has(plan)) return;
    this.signed.add(plan);
    if (signers.length > this.depth) return;
    const relayed = this.sign<Plan | Letter>(letter);
    for (const other of this.peers)
      if (!signers.includes(other)) this.send(other, { type: 'Written', letter: relayed });
  }

  /** Returns the signers in order, starting with the commander, or null if a signature is invalid or repeated. */
  protected signersOf(letter: Letter): readonly NodeId[] | null {
    const signer = this.signedBy(letter);
    if (signer === null) return null;
    if (typeof letter.content === 'string') return [signer];
    const before = this.signersOf(letter.content);
    return before === null || before.includes(signer) ? null : [...before, signer];
  }

  // === Decision ======================================================================================================

  onDecisionTimeout(): void {
    if (this.options.messages === 'oral') this.decide(this.majorityOn([this.commander]));
    else this.decide(this.signed.size === 1 ? [...this.signed][0]! : DEFAULT_PLAN);
  }

  protected decide(plan: Plan): void {
    this.decision = plan;
    this.observe({ kind: 'general:decided', plan });
  }

  override status(): Status {
    return { decision: this.decision, heard: this.told.size + this.signed.size };
  }
}

function planIn({ content }: Letter): Plan {
  return typeof content === 'string' ? content : planIn(content);
}
