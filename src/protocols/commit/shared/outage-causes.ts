import { duration } from '../../../core/base/text/quantities.ts';
import type { BlockedCluster, OutageCauses } from '../../../core/protocol/outage-causes.ts';
import type { NodeId } from '../../../core/sim/message.ts';

const ABANDONED_DECISION =
  "the coordinator used up 'decisionRetries' and abandoned a decision, and a participant stayed in doubt until the end of the run";

const NEEDS_EACH_VOTE = 'and a transaction needs the vote of each of its participants';

/** What blocks a protocol for atomic commit. */
export const commitOutageCauses: OutageCauses = {
  appliesTo: ({ protocol }) => protocol.transactions !== undefined,
  permanent: [ABANDONED_DECISION],
  missingNodes: blockedCommit,
  awaitedNode: unreachableParticipant,
  stuckState: lastingDoubt,
};

function blockedCommit(cluster: BlockedCluster): string | null {
  const { protocol, members, timesInDoubt, outageThresholdUs } = cluster;
  const absent = members.filter((node) => cluster.troubleOf(node) !== null);
  const coordinator = absent.find((node) => cluster.plays(node, protocol.leaderRole ?? ''));
  const node = coordinator ?? absent[0];
  if (node === undefined) return null;
  const trouble = `${cluster.nameOf(node)} ${cluster.troubleOf(node)}`;
  if (coordinator === undefined) return `${trouble}, ${NEEDS_EACH_VOTE}`;
  const areInDoubt = timesInDoubt.some(({ value }) => value === null || value > outageThresholdUs);
  // A participant that is out of service itself would stay in doubt even if the coordinator worked.
  const areOthersAbsent = absent.some((each) => !cluster.plays(each, protocol.leaderRole ?? ''));
  return areInDoubt && !areOthersAbsent
    ? `${trouble} while participants were in doubt, so they had to keep their locks and wait for its decision`
    : `${trouble}, so it could neither start nor decide a transaction`;
}

function unreachableParticipant(cluster: BlockedCluster): string | null {
  const { protocol, members, nameOf } = cluster;
  const isCoordinator = (node: NodeId) => cluster.plays(node, protocol.leaderRole ?? '');
  for (const coordinator of members.filter(isCoordinator)) {
    const node = members.find((each) => !isCoordinator(each) && !cluster.areLinked(coordinator, each));
    if (node !== undefined) return `${nameOf(coordinator)} was cut off from ${nameOf(node)}, ${NEEDS_EACH_VOTE}`;
  }
  return null;
}

/** Locks that are never released explain an outage better than a degradation does. */
function lastingDoubt(cluster: BlockedCluster): string | null {
  if (!cluster.isIntact) return null;
  const leastUs = Math.max(cluster.outageThresholdUs, cluster.remainingUs);
  const isInDoubt = cluster.timesInDoubt.some(({ observedUs = 0 }) => observedUs >= leastUs);
  if (!isInDoubt) return lateDecision(cluster);
  if (cluster.hasReached('decision-abandoned')) return ABANDONED_DECISION;
  return cluster.isOutage
    ? 'a participant stayed in doubt until the end of the run, so it had to keep its locks'
    : null;
}

/** A coordinator that returns knows nothing of a transaction that it had not decided, so its participants must ask. */
function lateDecision({ isOutage, options, timesInDoubt, outageThresholdUs }: BlockedCluster): string | null {
  const { decisionTimeout } = options;
  const isInDoubt = timesInDoubt.some(({ value }) => value !== null && value > outageThresholdUs);
  if (!isOutage || !isInDoubt || typeof decisionTimeout !== 'number') return null;
  return `a participant still kept its locks, and asks for the decision once in each decisionTimeout of ${duration(decisionTimeout)}`;
}
