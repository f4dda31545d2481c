// An experiment cannot show whether a system should survive a fault whose effect never ends. Only a declaration can.

import type { Episode } from '../../faults/episode.ts';
import type { PersistentFault } from '../../protocol/definition.ts';
import type { NodeId } from '../../sim/message.ts';
import type { ObservedRun } from '../observed-run.ts';
import { replicasOf } from '../replicas.ts';
import { cutBy } from './lost-nodes.ts';
import type { Tolerance } from './obligation.ts';
import { isPermanent } from './permanent-faults.ts';

export function toleranceOf(run: ObservedRun): Tolerance {
  const { scenario, simulation } = run;
  const permanent = run.episodes.filter(({ entry, endUs }) => isPermanent(entry, endUs === null));
  // A server that the scenario allows to exit, and that nothing has restarted, is as absent as a crashed one.
  const hasGone = (node: NodeId) => simulation.hasQuit(node) && !simulation.programs.exited.has(node);
  if (permanent.length === 0 && !simulation.servers.some(hasGone)) return 'tolerated';
  const declared = declaredTolerance(run, permanent);
  // A derived protocol inherits `leastCluster`, and may claim to survive more with `tolerates`.
  if (declared === 'tolerated' && scenario.protocol.tolerates !== undefined) return declared;
  return lacksLeastCluster(run) ? 'exceeded' : declared;
}

function declaredTolerance({ scenario, simulation, observers }: ObservedRun, permanent: readonly Episode[]): Tolerance {
  const { protocol, options } = scenario;
  if (protocol.progressDespite === undefined && protocol.tolerates === undefined) return 'unknown';

  const kinds = protocol.progressDespite?.(options) ?? ['minority-down'];
  const replicas = replicasOf(scenario, simulation).filter((node) => simulation.members.includes(node));
  const lost = replicas.filter((node) => simulation.isDown(node) || !observers.remaining.members.includes(node));
  const limit = kinds.includes('minority-down') ? protocol.tolerates?.(replicas.length, options) : 0;
  const half = replicas.length / 2;
  if (lost.length > (limit ?? half)) return 'exceeded';
  // A primary and a backup are meant to survive the loss of half the nodes, and a quorum is not.
  if (limit === undefined && lost.length === half) return 'unknown';
  const others = permanent.filter((episode) => !onlyRemoves(episode, lost, kinds));
  const cut = others.length === 1 && lost.length === 0 ? cutBy(others[0]!) : [];
  const ends = [...new Set(cut.flat())];
  const cutsOneLink = ends.length === 2 && ends.every((node) => replicas.includes(node));
  return others.length === 0 || (cutsOneLink && kinds.includes('link-cut')) ? 'tolerated' : 'unknown';
}

/** Says what the permanent faults have taken from a run whose tolerance is `exceeded`. */
export function excessOf(run: Pick<ObservedRun, 'scenario' | 'simulation'>): string {
  return lacksLeastCluster(run) ? run.scenario.protocol.leastCluster!.lack : 'too many servers are lost';
}

function lacksLeastCluster({ scenario, simulation }: Pick<ObservedRun, 'scenario' | 'simulation'>): boolean {
  const { leastCluster } = scenario.protocol;
  if (leastCluster === undefined) return false;
  const playersOf = (role?: string) => simulation.members.filter((node) => !role || simulation.plays(node, role));
  const askers = playersOf(leastCluster.from);
  const asked = playersOf(leastCluster.to);
  // A derived protocol may have other roles.
  if (askers.length === 0 || asked.length === 0) return false;
  const sendsTo = (from: NodeId, to: NodeId) =>
    Number.isFinite(simulation.heldFor(from)) && Number.isFinite(simulation.silentFor(from, to));
  const reachedBy = (node: NodeId) => asked.filter((other) => sendsTo(node, other) && sendsTo(other, node));
  const enough = leastCluster.enough(asked.length, scenario.options);
  return askers.every((node) => reachedBy(node).length < enough);
}

/** Whether a fault harms only the lost nodes. A node that is cut off in one direction can still disturb the others. */
function onlyRemoves(episode: Episode, lost: readonly NodeId[], kinds: readonly PersistentFault[]): boolean {
  const { nodes, cut } = episode;
  if (cut.length === 0) return nodes.length > 0 && nodes.every((node) => lost.includes(node));
  const pairs = new Set(cut.map(([from, to]) => `${from} ${to}`));
  const isTwoWay = cut.every(([from, to]) => pairs.has(`${to} ${from}`));
  return cut.every((pair) => pair.some((node) => lost.includes(node))) && (isTwoWay || kinds.includes('one-way-cut'));
}
