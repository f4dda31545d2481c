import type { Target } from '../../../faults/fault.ts';
import { handlesRequests } from '../../server-classes.ts';
import type { Problems } from '../../text/problem.ts';
import type { Span } from '../../text/tree.ts';
import { drawnFrom, type Topology } from '../topology.ts';

/** Reports a flood of nodes that have no handler for a client's request, such as the servers behind a load balancer. */
export function checkFloodTarget(target: Target, span: Span, topology: Topology, problems: Problems): void {
  const { node } = topology.protocol;
  if (typeof node === 'function') return;
  const handling = Object.keys(node).filter((role) => handlesRequests(node[role]));
  // The handlers of a user's protocol may be fields, which a prototype does not show.
  if (handling.length === 0) return;
  const unable = rolesHit(target, topology).find((role) => !handling.includes(role));
  if (unable === undefined) return;
  const present = handling.filter((role) => topology.servers.some((server) => server.role === role));
  problems.error(span, `a ${unable} does not handle the requests of clients, so it cannot be flooded`, {
    expected: `a target with the role ${present.join(' or ')}`,
  });
}

/** Returns the fixed roles that a target selects in every run. */
function rolesHit(target: Target, topology: Topology): readonly string[] {
  const rolesOf = (servers: Topology['servers']) => [...new Set(servers.flatMap(({ role }) => role ?? []))];
  const withRole = (wanted: string) => rolesOf(topology.servers).filter((role) => role === wanted);
  const drawn = rolesOf(drawnFrom(topology));
  const alwaysDrawn = drawn.length === 1 ? drawn : [];
  switch (target.kind) {
    case 'node':
      return rolesOf(topology.servers.filter(({ name }) => name === target.name));
    case 'role':
      return withRole(target.role);
    case 'all':
      if (target.of !== null) return withRole(target.of);
      return target.isEveryServer ? rolesOf(topology.servers) : drawn;
    case 'any':
      return target.of === null ? alwaysDrawn : withRole(target.of);
    case 'minority':
    case 'majority':
      return alwaysDrawn;
    case 'list':
      return target.targets.flatMap((each) => rolesHit(each, topology));
    default:
      return [];
  }
}
