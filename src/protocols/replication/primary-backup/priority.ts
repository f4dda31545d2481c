import type { NodeId } from '../../../sim/message.js';
import { addedOption } from '../../kit/added-options.js';
import { HIGHEST_PRIORITY, NO_PRIORITY } from '../../kit/process-options.js';
import type { Ping } from './messages.js';
import type { PrimaryBackupOptions } from './options.js';

/** Returns the part of a ping that reports a lowered priority. */
export function reportedPriority(options: PrimaryBackupOptions): Pick<Ping, 'priority'> | null {
  const priority = addedOption(options, 'priority') ?? HIGHEST_PRIORITY;
  return priority === HIGHEST_PRIORITY ? null : { priority };
}

/**
 * The replicas' priorities, which the view service learns from their pings. As with Patroni's `failover_priority`, a
 * priority decides only between replicas that are equally up to date, and a replica with priority 0 is not promoted.
 */
export class Priorities {
  private readonly lowered = new Map<NodeId, number>();

  note(replica: NodeId, { priority }: Ping): void {
    if (priority !== undefined) this.lowered.set(replica, priority);
    else if (this.lowered.size > 0) this.lowered.delete(replica);
  }

  of(replica: NodeId): number {
    return this.lowered.get(replica) ?? HIGHEST_PRIORITY;
  }

  mayPromote(replica: NodeId): boolean {
    return this.of(replica) !== NO_PRIORITY;
  }

  /** Returns the replicas by falling priority. Replicas of equal priority keep their order. */
  ranked(replicas: readonly NodeId[]): readonly NodeId[] {
    return replicas.toSorted((a, b) => this.of(b) - this.of(a));
  }
}
