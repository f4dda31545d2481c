import { DEFAULT_PRIORITY, NO_PRIORITY } from '../../../core/protocol/process-options.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Ping } from './messages.ts';
import type { PrimaryBackupOptions } from './options.ts';

/** Returns the part of a ping that reports a priority other than the default. */
export function reportedPriority(options: PrimaryBackupOptions): Pick<Ping, 'priority'> | null {
  const priority = options.priority ?? DEFAULT_PRIORITY;
  return priority === DEFAULT_PRIORITY ? null : { priority };
}

/**
 * The replicas' priorities, which the view service learns from their pings. As with Patroni's `failover_priority`, a
 * priority decides only between replicas that are equally up to date, and a replica with priority 0 is not promoted.
 */
export class Priorities {
  private readonly reported = new Map<NodeId, number>();

  note(replica: NodeId, { priority }: Ping): void {
    if (priority !== undefined) this.reported.set(replica, priority);
    else if (this.reported.size > 0) this.reported.delete(replica);
  }

  of(replica: NodeId): number {
    return this.reported.get(replica) ?? DEFAULT_PRIORITY;
  }

  mayPromote(replica: NodeId): boolean {
    return this.of(replica) !== NO_PRIORITY;
  }

  /**
   * Chooses the replicas that should catch up to become backups. Like Patroni, the service prefers replicas that it may
   * promote, and lets them replace the backups that it may not.
   *
   * @param vacancies the number of backups that the view lacks
   */
  joiners(spares: readonly NodeId[], backups: readonly NodeId[], vacancies: number): readonly NodeId[] {
    if (this.reported.size === 0) return spares.slice(0, vacancies);
    const replaceable = backups.filter((backup) => !this.mayPromote(backup)).length;
    return this.promotableFirst(spares).filter(
      (spare, position) => position < vacancies + (this.mayPromote(spare) ? replaceable : 0),
    );
  }

  /** Moves the replicas with priority 0 to the end. */
  promotableFirst(replicas: readonly NodeId[]): readonly NodeId[] {
    return replicas.toSorted((a, b) => Number(this.mayPromote(b)) - Number(this.mayPromote(a)));
  }

  /** Returns the replicas by falling priority. Replicas of equal priority keep their order. */
  ranked(replicas: readonly NodeId[]): readonly NodeId[] {
    return replicas.toSorted((a, b) => this.of(b) - this.of(a));
  }
}
