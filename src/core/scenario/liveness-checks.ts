// Decides which liveness properties apply to a system. `run` and every hunt start from this list, and add their deadlines.
import { allDecided, decidesOneValue } from '../checkers/liveness/all-decided.ts';
import { oneLeader } from '../checkers/liveness/one-leader.ts';
import { progress } from '../checkers/liveness/progress.ts';
import type { LivenessProperty } from '../checkers/liveness/property.ts';
import { findLiveness, livenessProperties, reportedLivenessOf } from '../checkers/liveness/registry.ts';
import { someDecided } from '../checkers/liveness/some-decided.ts';
import { capabilitiesOf } from '../plugin/capabilities-of.ts';
import { hasBuiltInNodes } from '../protocol/built-in.ts';
import type { ProtocolDefinition } from '../protocol/definition.ts';
import { namesFrom } from './answers.ts';
import type { Topology } from './sections/topology.ts';

/** The names of a system's liveness properties, by the reason why they apply. No name is in two lists. */
export interface LivenessChecks {
  /** The protocol guarantees these with its options. */
  readonly promised: readonly string[];
  /** These apply as soon as the programs report the observations that they need. */
  readonly reported: readonly string[];
  /** Only the scenario asks for these. */
  readonly listed: readonly string[];
  /** Nobody has declared these, but they follow from what the nodes do. */
  readonly implied: readonly string[];
  /** These follow from other fields of the definition, such as `replicatedLog`. */
  readonly derived: readonly string[];
}

/** @param listed the properties in the scenario's `expect.eventually` */
export function livenessChecks(
  { protocol, options, hasHistory }: Pick<Topology, 'protocol' | 'options' | 'hasHistory'>,
  listed: readonly string[] = [],
): LivenessChecks {
  const taken = new Set<string>();
  const take = (names: readonly string[]) => {
    const fresh = [...new Set(names)].filter((name) => !taken.has(name));
    for (const name of fresh) taken.add(name);
    return fresh.filter((name) => hasHistory || !findLiveness(name, protocol)?.needsClients);
  };
  return {
    promised: take(namesFrom('promisesEventually', () => protocol.promisesEventually?.(options)) ?? protocol.liveness),
    reported: take(reportedLivenessOf(protocol, protocol.observes)),
    listed: take(listed),
    implied: take(namesOf(impliedBy(protocol), protocol)),
    derived: take(namesOf(derivedFrom(protocol, hasHistory), protocol)),
  };
}

/** A user's property with the same name has a meaning of its own. */
function namesOf(properties: readonly LivenessProperty[], protocol: ProtocolDefinition): readonly string[] {
  return properties.filter((each) => findLiveness(each.name, protocol) === each).map(({ name }) => name);
}

function derivedFrom(protocol: ProtocolDefinition, hasClients: boolean): readonly LivenessProperty[] {
  if (!capabilitiesOf(protocol).isDeclared || protocol.promisesEventually !== undefined) return [];
  // If there are clients, `progress` shows whether a leader is needed.
  const leader = !hasClients && electsLeader(protocol) ? [oneLeader] : [];
  return [...leader, ...livenessProperties.filter(({ followsFrom }) => followsFrom?.(protocol))];
}

function impliedBy(protocol: ProtocolDefinition): readonly LivenessProperty[] {
  // Both kinds of definition say exactly what they guarantee.
  if (hasBuiltInNodes(protocol) || protocol.promisesEventually !== undefined) return [];
  return [progress, ...(electsLeader(protocol) ? [oneLeader] : []), ...decisionsOf(protocol)];
}

function electsLeader({ leaderRole = null, roles = {}, singleLeader, observes }: ProtocolDefinition): boolean {
  if (leaderRole === null || singleLeader === false || Object.hasOwn(roles, leaderRole)) return false;
  return observes?.includes('role') ?? true;
}

function decisionsOf(protocol: ProtocolDefinition): readonly LivenessProperty[] {
  const { observes, workloads } = protocol;
  if (observes !== undefined)
    return observes.includes('paxos:learn') || observes.includes('transaction:decided') ? [someDecided] : [];
  // The clients of a node class wait for its decisions, so `progress` covers them.
  if (workloads.length > 0) return [];
  return decidesOneValue(protocol) ? [allDecided] : [someDecided];
}
