import type { Message, NodeId } from '../../core/sim/message.ts';
import { Node } from '../../core/sim/node.ts';
import type { GuestMachine } from '../os/machine.ts';
import { orphansMessage } from '../os/net/segment.ts';
import { isSegment } from '../os/net/stack.ts';

/** A node whose programs use the network stack of a simulated machine. This class passes the stack its events. */
export abstract class MachineNode<Options> extends Node<Message, Options> {
  protected abstract get machine(): GuestMachine;

  /** Handles a message that does not belong to the network stack. */
  protected abstract onOtherMessage(from: NodeId, message: Message): void;

  override onAnyMessage(from: NodeId, message: Message): void {
    if (isSegment(message)) this.machine.net.receive(from, message);
    else this.onOtherMessage(from, message);
  }

  onRetransmitTimeout(id?: unknown): void {
    this.machine.net.onTimeout(id as number);
  }

  override onConnectionReset(peer: NodeId, notice?: Message): void {
    this.machine.net.peerEnded(peer, notice);
  }

  orphanedSockets(): Message {
    return orphansMessage(this.machine.net.orphans());
  }

  override onPause(): void {
    this.machine.net.pause();
  }

  override onResume(): void {
    this.machine.net.resume();
  }

  onResumeTimeout(): void {
    this.machine.net.catchUp();
  }
}
