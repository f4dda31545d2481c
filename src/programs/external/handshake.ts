import { ProgramError } from '../shared/errors.ts';
import { type Topology, topologyOf } from './topologies.ts';
import type { Body } from './words.ts';

/** The sender of `init` and `topology`. No scenario has a client with this name. */
export const INIT_CLIENT = 'c0';

/** The time that a program has to complete the handshake. Maelstrom allows the same time for `init`. */
export const HANDSHAKE_TIMEOUT_US = 10_000_000;

/** The requests that a program must answer, one at a time, before it receives any request from a client. */
export class Handshake {
  private readonly node: string;
  /** The unanswered requests, of which the first is in flight. */
  private readonly requests: Body[];
  private readonly awaitsTopology: boolean;

  /** @param topology undefined if the workload has none, and null for the default, which needs no response */
  constructor(node: string, names: readonly string[], topology: Topology | null | undefined) {
    this.node = node;
    this.requests = [{ type: 'init', msg_id: 1, node_id: node, node_ids: names }];
    if (topology !== undefined)
      this.requests.push({ type: 'topology', msg_id: 2, topology: topologyOf(topology, names) });
    this.awaitsTopology = topology != null;
  }

  /** The type of the request that the program has yet to answer, or null if the handshake is complete. */
  get awaited(): string | null {
    return this.requests[0]?.type ?? null;
  }

  /** Returns the request to send. Call this method at the start, and whenever `awaited` has changed. */
  next(): Body | undefined {
    return this.awaited === 'topology' && !this.awaitsTopology ? this.requests.shift() : this.requests[0];
  }

  /**
   * Handles a message to the sender of the handshake.
   *
   * @throws ProgramError if the program rejects the request
   */
  accept(body: Body): void {
    if (this.awaited === null) return;
    if (body.type === `${this.awaited}_ok`) this.requests.shift();
    else if (body.type === 'error') throw this.failure(`: it replied ${JSON.stringify(body).slice(0, 300)}`);
  }

  failure(detail: string, hint: string | null = null): ProgramError {
    return new ProgramError(
      `${this.node} did not answer ${this.awaited} with ${this.awaited}_ok${detail}.${hint === null ? '' : `\n${hint}`}`,
    );
  }
}
