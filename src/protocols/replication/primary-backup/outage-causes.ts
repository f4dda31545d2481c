import type { AppointerMark } from '../../../core/metrics/timeline/timeline.ts';
import type { BlockedCluster, OutageCauses } from '../../../core/protocol/outage-causes.ts';

/** What blocks a protocol in which a view service appoints the leader. */
export const viewOutageCauses: OutageCauses = {
  appliesTo: ({ appointers }) => appointers !== null,
  missingNodes: (cluster) => noViewService(cluster) ?? selfDemotion(cluster) ?? tooFewInSync(cluster),
  leaseUs: ({ options }) => Number(options.lease),
  noSuccessor,
  awaitedNode: awaitedBackup,
};

function lacksViewService(cluster: BlockedCluster): boolean {
  const appointers = cluster.appointers!;
  return (
    appointers.length > 0 &&
    2 * appointers.filter((node) => cluster.troubleOf(node) === null).length <= appointers.length
  );
}

function noViewService(cluster: BlockedCluster): string | null {
  const { protocol, members } = cluster;
  const failed = members.filter((node) => !cluster.appointers!.includes(node) && cluster.troubleOf(node) !== null);
  if (!lacksViewService(cluster) || failed.length === 0) return null;
  const leader = failed.find((node) => node === cluster.leader);
  const node = leader ?? failed[0]!;
  const loss = `the ${leader === undefined ? 'replica' : protocol.leaderRole} ${cluster.nameOf(node)} ${cluster.troubleOf(node)}`;
  return `${loss}, and the service that appoints the ${protocol.leaderRole} and its backups was unavailable too`;
}

/** Without `demoteAfter`, or with a `failsafe` that holds, the primary serves on and never reaches the mark. */
function selfDemotion(cluster: BlockedCluster): string | null {
  if (!lacksViewService(cluster) || !cluster.hasReached('primary-demoted-itself')) return null;
  return `the view service was unavailable, so the primary demoted itself, as ${cluster.blame('demoteAfter')} requires`;
}

/** The primary commits nothing while its view is smaller than `minInSync`. */
function tooFewInSync(cluster: BlockedCluster): string | null {
  const { minInSync, mode } = cluster.options;
  if (typeof minInSync !== 'number' || mode === 'asynchronous') return null;
  const replicas = cluster.replicas.filter((node) => !cluster.appointers!.includes(node));
  const working = replicas.filter((node) => cluster.troubleOf(node) === null).length;
  if (working === 0 || working >= minInSync) return null;
  return `only ${working} of ${replicas.length} replicas could be in sync, but ${cluster.blame('minInSync')} is ${minInSync}`;
}

/** The view service reaches a mark whenever it declines to replace a primary. */
function noSuccessor(marks: readonly AppointerMark[], { blame, options }: BlockedCluster): string | null {
  for (const { name, status } of marks.toReversed()) {
    if (name === 'too-few-votes') return 'too few replicas had voted for a failover';
    if (name === 'too-far-behind') return `every backup lacked more entries than ${blame('maxLag')} allows`;
    if (name === 'none-promotable') return `only replicas with ${blame('priority')} 0 were known to be up to date`;
    if (name !== 'no-successor') continue;
    const view = `view ${status.number}`;
    if (!status.acknowledged) return `it had not acknowledged ${view}, so no backup was known to be up to date`;
    const hasNoBackups = Array.isArray(status.backups) && status.backups.length === 0;
    if (hasNoBackups && !options.uncleanElection) return `${view} had no backups, and only a backup can take over`;
    return `${view} had no backup that was known to be alive`;
  }
  return null;
}

/** The primary could work, but has not yet given up on a backup. */
function awaitedBackup(cluster: BlockedCluster): string | null {
  const { leader, protocol } = cluster;
  // An asynchronous primary waits for no backup.
  if (leader === undefined || cluster.options.mode === 'asynchronous') return null;
  const role = protocol.leaderRole;
  const trusted = cluster.replicas.filter((node) => node !== leader && !cluster.isSuspected(node));
  const backup = trusted.find((node) => cluster.troubleOf(node) !== null);
  if (backup !== undefined)
    return `${cluster.nameOf(backup)} ${cluster.troubleOf(backup)}, and the ${role} waits for a backup until it is suspected`;
  const unreachable = trusted.find((node) => !cluster.areLinked(leader, node));
  if (unreachable === undefined) return null;
  return `the ${role} was cut off from ${cluster.nameOf(unreachable)}, which stayed its backup because it was not suspected`;
}
