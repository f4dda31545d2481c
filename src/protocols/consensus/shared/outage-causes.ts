import type { BlockedCluster, OutageCauses } from '../../../core/protocol/outage-causes.ts';
import type { NodeId } from '../../../core/sim/message.ts';

/** What blocks a protocol that needs a quorum for an election or a ballot. */
export const consensusOutageCauses: OutageCauses = {
  appliesTo: ({ protocol }) => protocol.elections !== undefined || protocol.ballots !== undefined,
  missingNodes: (cluster) =>
    noFlexibleQuorum(cluster) ?? noMajority(cluster) ?? noProposer(cluster) ?? proposersCutOff(cluster),
};

/** The options of Flexible Paxos. `noMajority` covers a phase that has none. */
const QUORUM_OPTIONS = ['phase1Quorum', 'phase2Quorum'] as const;

function hasFlexibleQuorums({ options }: BlockedCluster): boolean {
  return QUORUM_OPTIONS.some((name) => options[name] != null);
}

function acceptorsIn(cluster: BlockedCluster): readonly NodeId[] {
  return cluster.members.filter((node) => [null, 'acceptor'].includes(cluster.fixedRoleOf(node)));
}

function noFlexibleQuorum(cluster: BlockedCluster): string | null {
  if (!hasFlexibleQuorums(cluster)) return null;
  const { options, servers, leader } = cluster;
  const acceptors = acceptorsIn(cluster);
  const up = acceptors.filter((node) => cluster.isRunning(node));
  const reachedBy = (node: NodeId) => up.filter((other) => cluster.areLinked(node, other)).length;
  const reached = Math.max(0, ...servers.filter((node) => cluster.isRunning(node)).map(reachedBy));
  // A leader that still works has completed phase 1.
  const hasLeader = leader !== undefined && cluster.troubleOf(leader) === null;
  const unmet = QUORUM_OPTIONS.slice(hasLeader ? 1 : 0).find((name) => Number(options[name]) > reached);
  if (unmet === undefined) return null;
  const areOthersDown = reached === up.length && cluster.suspendedAmong(acceptors) === null;
  const available = `only ${reached} of ${acceptors.length} ${areOthersDown ? 'were up' : 'could be reached'}`;
  return `${cluster.blame(unmet)} requires ${options[unmet]} acceptors, but ${available}`;
}

function noMajority(cluster: BlockedCluster): string | null {
  // With a role for each node, only the acceptors vote, and any server may collect their votes.
  const hasRoles = cluster.replicas.length === 0;
  const voters = hasRoles ? acceptorsIn(cluster) : cluster.replicas;
  const collectors = hasRoles ? cluster.servers : voters;
  if (voters.length === 0 || collectors.some((node) => cluster.hasQuorum(node, voters))) return null;
  const up = voters.filter((node) => cluster.isRunning(node)).length;
  if (2 * up > voters.length)
    return `no server could reach a majority of the ${voters.length}${hasRoles ? ' acceptors' : ''}`;
  const few = `only ${up} of ${voters.length} ${hasRoles ? 'acceptors' : 'servers'}`;
  const suspended = cluster.suspendedAmong(voters);
  if (suspended !== null) return `${few} could work, which is no majority (${suspended})`;
  return `${few} ${up === 1 ? 'was' : 'were'} up, which is no majority`;
}

/** A majority of acceptors decides nothing unless some node starts a ballot. */
function noProposer(cluster: BlockedCluster): string | null {
  const role = cluster.protocol.ballots?.role;
  if (role === undefined) return null;
  const proposers = cluster.servers.filter((node) => cluster.plays(node, role));
  if (proposers.length === 0 || proposers.some((node) => cluster.isRunning(node))) return null;
  const troubles = proposers.map((node) => `${cluster.nameOf(node)} ${cluster.troubleOf(node)}`);
  return `no ${role} was running (${troubles.join(', ')})`;
}

/** A connected majority decides nothing unless a proposer can reach it. */
function proposersCutOff(cluster: BlockedCluster): string | null {
  const role = cluster.protocol.ballots?.role;
  if (role === undefined || hasFlexibleQuorums(cluster)) return null;
  const proposers = cluster.servers.filter((node) => cluster.plays(node, role) && cluster.isRunning(node));
  const acceptors = acceptorsIn(cluster);
  if (proposers.length === 0 || proposers.some((node) => cluster.hasQuorum(node, acceptors))) return null;
  const names = proposers.map((node) => cluster.nameOf(node)).join(', ');
  return `every running ${role} (${names}) was cut off from a majority of the ${acceptors.length} acceptors`;
}
