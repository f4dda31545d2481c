import { decode } from '../data.js';
import type { NetEnvironment, Segment } from './segment.js';

/** The largest payload of a UDP datagram over IPv4. */
export const MAX_DATAGRAM_BYTES = 65_507;

/** @param peer the ID of the sending node */
export type DatagramListener = (data: Uint8Array, peer: number, port: number) => void;

/** The UDP ports of one node. A datagram is one kernel message, so it may be lost, duplicated or reordered. */
export class Udp {
  /** The bound ports. A datagram for any other port is dropped. */
  readonly sockets = new Map<number, DatagramListener>();
  readonly #environment: NetEnvironment;

  constructor(environment: NetEnvironment) {
    this.#environment = environment;
  }

  send(peer: number, port: number, sourcePort: number, data: Uint8Array): void {
    this.#environment.send(peer, { type: 'Udp', $from: sourcePort, port, data });
  }

  receive(peer: number, { port, data, $from }: Segment): void {
    this.sockets.get(port as number)?.(decode(data) as Uint8Array, peer, $from);
  }
}
