import { majorityOf } from '../../../core/protocol/quorum.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { Host } from '../../../core/sim/node.ts';
import type { Beacon } from './messages.ts';
import type { PrimaryBackupOptions } from './options.ts';

// With `voting`, the view service replaces a primary only if a majority of all replicas have lost contact with it.
// A witness adds a vote without adding a copy of the data, as in repmgr.

const optionsOf = (host: Host) => host.options as PrimaryBackupOptions;

function isVoting(host: Host): boolean {
  return optionsOf(host).voting || optionsOf(host).witnesses > 0;
}

/**
 * Returns true if the replica is a witness. The witnesses come last in the list of replicas. The first replica is never
 * a witness, because it is the initial primary.
 */
export function isWitness(host: Host, replica: NodeId): boolean {
  const replicas = host.nodesOf('replica');
  return replicas.indexOf(replica) >= Math.max(1, replicas.length - optionsOf(host).witnesses);
}

/** Tracks when a replica last heard from the primary, and votes to replace a silent primary. */
export class Voter {
  private readonly host: Host;
  private heardUs: Microseconds | null = null;

  constructor(host: Host) {
    this.host = host;
  }

  hearPrimary(): void {
    this.heardUs = this.host.now();
  }

  /**
   * Called once per ping. The primary sends a Beacon to the other replicas. Any other replica votes to replace the
   * primary if it has not heard from the primary for `deadAfter`.
   */
  report(isPrimary: boolean, view: number): void {
    const { host } = this;
    if (!isVoting(host)) return;
    if (isPrimary || this.heardUs === null) this.hearPrimary();
    if (isPrimary) {
      const beacon: Beacon = { type: 'Beacon', view };
      for (const other of host.nodesOf('replica')) if (other !== host.id) host.send(other, beacon);
    } else if (host.now() - this.heardUs! >= optionsOf(host).deadAfter) {
      for (const service of host.nodesOf('view-service')) host.send(service, { type: 'PrimaryLost' });
    }
  }
}

/** The votes that the view service has received. A vote expires after `deadAfter`. */
export class Votes {
  private readonly host: Host;
  private readonly castUs = new Map<NodeId, Microseconds>();

  constructor(host: Host) {
    this.host = host;
  }

  add(voter: NodeId): void {
    this.castUs.set(voter, this.host.now());
  }

  get allowFailover(): boolean {
    const { host } = this;
    if (!isVoting(host)) return true;
    const fresh = [...this.castUs.values()].filter((atUs) => host.now() - atUs < optionsOf(host).deadAfter);
    return fresh.length >= majorityOf(host.nodesOf('replica').length);
  }
}
