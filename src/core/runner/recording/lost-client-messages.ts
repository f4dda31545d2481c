import type { DropReason, Listener } from '../../sim/listening/listener.ts';
import type { Message, Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';

/** Records when the network loses a client's request or response at random. */
export class LostClientMessages implements Listener {
  readonly timesUs: Microseconds[] = [];
  private readonly world: World;

  constructor(world: World) {
    this.world = world;
  }

  onDrop(from: NodeId, to: NodeId, _message: Message, reason: DropReason): void {
    const { clients } = this.world;
    if (reason === 'loss' && (clients.includes(from) || clients.includes(to))) this.timesUs.push(this.world.now());
  }
}
