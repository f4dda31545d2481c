import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { Host } from '../../../core/sim/node.ts';
import type { PingAck, PingRequest } from './messages.ts';

/**
 * Implements the `failsafe` option, as in Patroni's `check_failsafe_topology`. A primary that gets no response from the
 * view service probes the other members, and keeps its role as long as all of them respond. A majority would not be
 * enough, because any one replica can be promoted.
 */
export class Failsafe {
  private readonly host: Host;
  /** The replicas that the view service last reported as alive, or null if it has reported none yet. */
  private members: readonly NodeId[] | null = null;
  /** For each member, the send time of the latest probe that it has answered. */
  private readonly confirmedUs = new Map<NodeId, Microseconds>();

  constructor(host: Host) {
    this.host = host;
  }

  noteMembers(alive: readonly NodeId[]): void {
    this.members = alive.filter((member) => member !== this.host.id);
  }

  /** The latest time at which all members are known to have followed this primary. */
  get confirmedAt(): Microseconds {
    if (this.members === null) return Number.NEGATIVE_INFINITY;
    const times = this.members.map((member) => this.confirmedUs.get(member) ?? Number.NEGATIVE_INFINITY);
    return Math.min(this.host.now(), ...times);
  }

  probe(view: number): void {
    for (const target of this.members ?? []) {
      const request: PingRequest = { type: 'PingRequest', target, view, sentUs: this.host.now() };
      this.host.sendUnforced(target, request);
    }
  }

  /** A member that hears from its primary does not compete for its role, so it vouches for it at the view service. */
  confirm(primary: NodeId, sentUs: Microseconds): void {
    const confirmation: PingAck = { type: 'PingAck', target: this.host.id, sentUs };
    this.host.sendUnforced(primary, confirmation);
    const signOfLife: PingAck = { type: 'PingAck', target: primary };
    for (const service of this.host.nodesOf('view-service')) this.host.sendUnforced(service, signOfLife);
  }

  noteConfirmation(member: NodeId, sentUs: Microseconds): void {
    this.confirmedUs.set(member, Math.max(sentUs, this.confirmedUs.get(member) ?? sentUs));
  }
}
