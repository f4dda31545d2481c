import type { NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import { quorumOf } from '../shared/quorums.ts';
import type { Decided, PaxosMessage } from './messages.ts';
import type { PaxosOptions } from './options.ts';

/**
 * The learner (Paxos Made Simple, section 2.3). The learned value is not persisted, because it can be learned again.
 */
export abstract class Learner extends Node<PaxosMessage, PaxosOptions> implements Timeouts<'Learn'> {
  protected learned: string | null = null;

  override onStart(): void {
    this.setTimer('Learn', this.options.learnTimeout);
  }

  protected get acceptors(): readonly NodeId[] {
    return this.nodesOf('acceptor');
  }

  protected quorum(phase: 1 | 2): number {
    return quorumOf(phase, this.options, this.acceptors.length);
  }

  /** The epoch reported in observations, derived from this node's current ballot. */
  protected abstract get epoch(): number;

  onDecided(_from: NodeId, { value }: Decided): void {
    this.learn(value);
  }

  protected learn(value: string): void {
    if (this.learned !== null) return;
    this.learned = value;
    this.cancelTimer('Learn');
    this.observe({ kind: 'paxos:learn', slot: 1, value });
    this.observe({ kind: 'commit', index: 1, epoch: this.epoch });
    // Dedicated acceptors and proposers also learn the value, but they keep their roles.
    if (this.nodesOf('learner').includes(this.id)) this.becomes('learner', { epoch: this.epoch });
  }

  /** Asks the other nodes for the decision if it has not arrived in time. */
  onLearnTimeout(): void {
    this.mark('asked-for-decision');
    this.broadcast({ type: 'DecidedRequest' });
    this.setTimer('Learn', this.options.learnTimeout);
  }

  onDecidedRequest(from: NodeId): void {
    if (this.learned !== null) this.send(from, { type: 'Decided', value: this.learned });
  }
}
