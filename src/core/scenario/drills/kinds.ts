// Each kind of drill, as the faults that a user would write by hand.

import { asDuration } from '../../base/text/written-durations.ts';
import { crash } from '../../faults/verbs/crash.ts';
import { block, isolate, partition } from '../../faults/verbs/cuts.ts';
import { pause } from '../../faults/verbs/pause.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { Drill, Scenario } from '../scenario.ts';
import { ANY, overlappingRoles, type Region, regionsToDrill, rolesToDrill } from './targets.ts';
import type { Timing } from './timing.ts';

interface PlannedDrill extends Pick<Drill, 'point'> {
  /** What fails, such as `leader` or `us-eu`. It follows the kind in the name of the variant. */
  readonly subject: string | null;
  /** The subjects of the drills that may strike the same server. */
  readonly overlapping?: readonly string[];
  /** The fields of its entry in `faults`, except `at`. */
  readonly fault: string;
  /** The time for which a target stays away. */
  readonly downUs: Microseconds;
  /** The time from the start of the fault until every node is back. */
  readonly lengthUs: Microseconds;
}

export interface DrillKind {
  /** The fault that a protocol must tolerate. */
  readonly verb: string;
  /** What a scenario lacks if it has no drill of this kind. */
  readonly needs: string;
  drillsOf(healthy: Scenario, timing: Timing): readonly PlannedDrill[];
}

const SEVERAL_SERVERS = 'at least two servers';

export const DRILL_KINDS: Readonly<Record<string, DrillKind>> = {
  [crash.verb]: ofEachRole(crash.verb),
  [pause.verb]: ofEachRole(pause.verb),
  [isolate.verb]: ofEachRole(isolate.verb, rolesWithPeers),
  [block.verb]: { verb: block.verb, needs: SEVERAL_SERVERS, drillsOf: blockDrills },
  region: { verb: crash.verb, needs: "at least two 'regions'", drillsOf: regionDrills },
  link: { verb: partition.verb, needs: SEVERAL_SERVERS, drillsOf: linkDrills },
  rollout: { verb: crash.verb, needs: 'a server', drillsOf: rolloutDrills },
};

function lasting(subject: string, point: string, fault: string, { lastsUs }: Timing): PlannedDrill {
  return { subject, point, fault: `${fault}, for: ${asDuration(lastsUs)}`, downUs: lastsUs, lengthUs: lastsUs };
}

function nounOf(role: string): string {
  return role === ANY ? 'a server' : role;
}

/** A single server has no link to cut. */
function rolesWithPeers(healthy: Scenario): readonly string[] {
  return healthy.nodes.length < 2 ? [] : rolesToDrill(healthy);
}

function ofEachRole(verb: string, rolesOf = rolesToDrill): DrillKind {
  const drillsOf = (healthy: Scenario, timing: Timing) =>
    rolesOf(healthy).map((role) => ({
      ...lasting(role, nounOf(role), `${verb}: ${role}`, timing),
      overlapping: overlappingRoles(healthy, role),
    }));
  return { verb, needs: SEVERAL_SERVERS, drillsOf };
}

/** A node that receives nothing still looks alive. The other direction needs no drill, because it looks like an isolation. */
function blockDrills(healthy: Scenario, timing: Timing): readonly PlannedDrill[] {
  return rolesWithPeers(healthy).map((role) => {
    const oneOfRole = role === ANY ? '{ any: 1 }' : `{ any: 1, of: ${role} }`;
    const fault = `${block.verb}: { from: all-servers, to: ${role === healthy.protocol.leaderRole ? role : oneOfRole} }`;
    const overlapping = overlappingRoles(healthy, role).map((each) => `to-${each}`);
    return { ...lasting(`to-${role}`, `links to ${nounOf(role)}`, fault, timing), overlapping };
  });
}

function groupOf({ name, unlisted }: Region): string {
  return `[${[name, ...unlisted].join(', ')}]`;
}

/** A crash spares the region's clients, so the result does not depend on where they are. */
function regionDrills(healthy: Scenario, timing: Timing): readonly PlannedDrill[] {
  const regions = regionsToDrill(healthy);
  const drill = (verb: string, region: Region, subject: string, point: string) =>
    lasting(subject, point, `${verb}: ${groupOf(region)}`, timing);
  const withServers = regions.filter(({ hasServers }) => hasServers);
  // Between two regions, an isolation is a cut link. One of all the clients shows nothing about the cluster.
  const isolated = regions.length > 2 ? withServers.filter(({ hasAllClients }) => !hasAllClients) : [];
  return [
    ...withServers.map((region) => drill(crash.verb, region, region.name, `region ${region.name}`)),
    ...isolated.map((region) => drill(isolate.verb, region, `${region.name}-isolated`, `links to ${region.name}`)),
  ];
}

function linkDrills(healthy: Scenario, timing: Timing): readonly PlannedDrill[] {
  const cut = (subject: string, one: string, other: string) =>
    lasting(subject, `link ${subject}`, `${partition.verb}: [${one}, ${other}]`, timing);
  const regions = regionsToDrill(healthy);
  const ofRegions = regions.flatMap((one, index) =>
    regions
      .slice(index + 1)
      .filter((other) => one.hasServers || other.hasServers)
      .map((other) => cut(`${one.name}-${other.name}`, groupOf(one), groupOf(other))),
  );
  if (healthy.nodes.length < 2) return ofRegions;
  const [first, ...others] = rolesToDrill(healthy);
  const peers = others.length > 0 ? others : [first];
  return [...ofRegions, ...peers.map((peer) => cut(`${first}-${peer}`, `[${first}]`, `[${peer}]`))];
}

/** Each server stays down for as long as a recovery may take, and then gets as long to rejoin. */
function rolloutDrills({ nodes }: Scenario, { recoveryUs }: Timing): readonly PlannedDrill[] {
  const everyUs = 2 * recoveryUs;
  const fault = `deploy: all-servers, graceful: true, down: ${asDuration(recoveryUs)}, every: ${asDuration(everyUs)}`;
  return [
    { subject: null, point: null, fault, downUs: recoveryUs, lengthUs: (nodes.length - 1) * everyUs + recoveryUs },
  ];
}
