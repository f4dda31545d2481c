import type { SimulationEvent } from '../events/event.ts';
import type { NodeId } from '../message.ts';
import type { Machine } from '../process/machine.ts';
import type { Connections } from './connections.ts';
import { addressedIncarnation } from './delivery.ts';
import type { Network } from './network.ts';

/**
 * Answers questions about the links that keep their messages in order, and changes nothing.
 *
 * A FIFO link starts afresh when its receiver restarts. If the protocol uses `Connections`, every FIFO link is a
 * *connection* instead: it starts afresh after each break, and never duplicates a message.
 */
export class FifoLinks {
  /** Null if the protocol does not use connections. */
  readonly connections: Connections | null;
  private readonly network: Network;

  constructor(network: Network, connections: Connections | null) {
    this.network = network;
    this.connections = connections;
  }

  isFifo(from: number, to: number): boolean {
    return from !== to && this.network.touched(from, to)?.fifo === true;
  }

  isConnection(from: number, to: number): boolean {
    return this.connections !== null && this.isFifo(from, to);
  }

  /** A number that changes whenever the link starts afresh. Only messages of the same generation wait for each other. */
  generationOf(from: NodeId, receiver: Machine): number {
    return this.connections?.breaks(from, receiver.id) ?? addressedIncarnation(receiver);
  }

  /** Whether a message is lost because its connection has broken since it was sent. */
  isFromBrokenConnection({ from, node, receivedBy, connectionBreaks }: SimulationEvent): boolean {
    if (!this.isConnection(from, node)) return false;
    // A message that waits in its receiver survives a break, unless a fault has dropped an earlier one there.
    if (receivedBy !== 0) return connectionBreaks === this.network.link(from, node).gapIn;
    return connectionBreaks !== this.connections!.breaks(from as NodeId, node as NodeId);
  }
}
