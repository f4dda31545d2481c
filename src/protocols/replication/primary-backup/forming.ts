import type { World } from '../../../core/sim/world.ts';
import type { ViewState } from './messages.ts';
import type { PrimaryBackupOptions } from './options.ts';

/**
 * A start-up takes a few pings and round trips. This limit on it, in multiples of `pingInterval` + `deadAfter`, leaves
 * room for slow links.
 */
const START_UP_ROUNDS = 10;

/**
 * The first view has no backups, and each of the next views adds at least one. No failover is possible until the
 * primary has acknowledged a view with a backup. A cluster that has not got that far within the limit is stuck, and a
 * later fault would find it in the same state.
 *
 * @param ledSinceUs the time at which the primary entered its latest view
 */
export function isForming(world: World, options: Readonly<Record<string, unknown>>, ledSinceUs = 0): boolean {
  const { backups, pingInterval, deadAfter } = options as Omit<PrimaryBackupOptions, 'model'>;
  if (world.now() > START_UP_ROUNDS * (pingInterval + deadAfter)) return false;
  const services = world.servers.filter((node) => world.plays(node, 'view-service'));
  const wanted = Math.min(backups, world.servers.length - services.length - 1);
  return services.every((service) => {
    const view = world.statusOf(service) as ViewState | null;
    if (view === null || view.number > wanted + 1) return false;
    // The primary acknowledges a view with its next ping. If it has not, something other than start-up is the cause.
    const hasEntered = view.primary !== null && world.epochOf(view.primary) === view.number;
    const hasPinged = hasEntered && world.now() - ledSinceUs > pingInterval;
    return (!view.acknowledged && !hasPinged) || (wanted > 0 && view.backups.length === 0);
  });
}
