import type { NodeId } from '../../../core/sim/message.ts';
import type { Suspicions } from '../../detection/shared/suspicions.ts';
import type { ViewState } from './messages.ts';

/**
 * Implements the `uncleanElection` option, which corresponds to Kafka's `unclean.leader.election.enable`. If the
 * primary is suspected and no safe successor is available, returns a view in which every live replica is a candidate.
 * Otherwise returns null.
 *
 * @param needed the number of backups that must take part in a safe election
 */
export function uncleanView(
  view: ViewState,
  suspicions: Suspicions,
  live: readonly NodeId[],
  needed: number,
): ViewState | null {
  const { number, primary, backups, acknowledged } = view;
  const deposed = primary ?? view.deposed;
  if (deposed === null || !suspicions.has(deposed) || live.length === 0) return null;
  const available = backups.filter((backup) => !suspicions.has(backup));
  if (available.length >= needed && (primary === null || acknowledged)) return null;
  return { ...view, number: number + 1, primary: null, backups: live, acknowledged: false, deposed };
}
