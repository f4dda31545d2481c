// What can fail in a cluster: its roles and its regions. Both follow from the definition and the topology, so their
// number does not grow with the nodes.

import { capabilitiesOf } from '../../plugin/capabilities-of.ts';
import { namesFrom } from '../answers.ts';
import type { Scenario } from '../scenario.ts';
import { rolesPlayed } from '../sections/topology.ts';
import { startRoleOf } from '../start-role.ts';

export const ANY = 'any';
const FOLLOWER = 'follower';

/** Returns one target for each role that some server has in a healthy cluster. The leader comes first. */
export function rolesToDrill(scenario: Scenario): readonly string[] {
  const { leaderRole, countedRole } = scenario.protocol;
  const fixed = fixedRolesOf(scenario);
  if (leaderRole !== null && fixed.includes(leaderRole)) return [...new Set([leaderRole, ...fixed])];
  const held = heldRolesOf(scenario);
  // The held roles divide the counted role, as primary and backup divide the replicas.
  const roles = [...held, ...fixed.filter((role) => held.length === 0 || role !== countedRole)];
  return roles.length > 0 ? roles : [ANY];
}

/** Returns the drilled roles that a server may have together with this one, which is among them. */
export function overlappingRoles(scenario: Scenario, role: string): readonly string[] {
  const servers = scenario.nodes.map((server, index) => ({ ...server, played: rolesPlayed(scenario, server, index) }));
  const isFixed = (each: string) => servers.some(({ played }) => played.includes(each));
  const serversOf = (each: string) =>
    new Set(servers.filter((server) => (isFixed(each) ? server.played.includes(each) : server.role === null)));
  // A server holds only one temporary role at a time.
  const overlaps = (other: string) => [role, other].some(isFixed) && !serversOf(role).isDisjointFrom(serversOf(other));
  return rolesToDrill(scenario).filter((other) => other === role || overlaps(other));
}

/** Roles that the same servers play fail together, so the first stands for them all. */
function fixedRolesOf(scenario: Scenario): readonly string[] {
  const played = scenario.nodes.map((server, index) => rolesPlayed(scenario, server, index));
  const playersOf = (role: string) => played.map((roles) => roles.includes(role)).join();
  return [...Map.groupBy(new Set(played.flat()), playersOf).values()].map(([role]) => role!);
}

function heldRolesOf(scenario: Scenario): readonly string[] {
  const { protocol, options, nodes } = scenario;
  const { leaderRole, countedRole, heldRoles, observes } = protocol;
  const count = nodes.filter(({ role }) => role === (countedRole ?? role)).length;
  const declared = namesFrom('standingRoles', () => protocol.standingRoles?.(options, count));
  if (declared != null || leaderRole === null) return declared ?? [];
  // A program may report no role at all, or only that it leads.
  if (!capabilitiesOf(protocol).isDeclared) return observes?.includes('role') ? [leaderRole, ANY] : [];
  const following = heldRoles.includes(FOLLOWER) ? FOLLOWER : startRoleOf(scenario);
  return count > 1 ? [leaderRole, following] : [leaderRole];
}

export interface Region {
  readonly name: string;
  readonly hasServers: boolean;
  readonly hasAllClients: boolean;
  /** The servers that have its latencies although it does not list them. They fail with it. */
  readonly unlisted: readonly string[];
}

/** Returns the regions, if there are several. */
export function regionsToDrill({ regions = {}, network, nodes, clients }: Scenario): readonly Region[] {
  const sites = Object.entries(network.sites ?? regions);
  if (sites.length < 2) return [];
  return sites.map(([name, members]) => {
    const servers = members.filter((member) => nodes.some((node) => node.name === member));
    const hasAllClients = clients.count > 0 && members.length - servers.length === clients.count;
    const unlisted = servers.filter((each) => !regions[name]!.includes(each));
    return { name, hasServers: servers.length > 0, hasAllClients, unlisted };
  });
}
