// Says in one sentence what kept a cluster from working at a given time, where the timeline shows it. This file
// has the causes that any protocol can have, and `protocols/obstacles.ts` adds those of its family.

import { describeFault } from '../../faults/describe-fault.js';
import { pause } from '../../faults/verbs/pause.js';
import { IN_DOUBT_TIME } from '../../metrics/protocol/in-doubt.js';
import { NEVER } from '../../metrics/timeline/periods.js';
import { areLinked, hasQuorum } from '../../metrics/timeline/reach.js';
import { type ClusterState, stateAt } from '../../metrics/timeline/timeline.js';
import type { BlockedCluster } from '../../protocols/kit/obstacles.js';
import { obstaclesOf } from '../../protocols/obstacles.js';
import { recoveryTimeoutsOf } from '../../scenario/recovery-allowance.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import type { Distribution } from '../../sim/random/distribution.js';
import { duration, limit, span } from '../../text/quantities.js';
import { replicasOf } from '../replicas.js';
import type { ObservedRun, SealedResult } from '../result-of-run.js';

interface Moment extends ObservedRun {
  readonly timeUs: Microseconds;
  readonly state: ClusterState;
  readonly metrics: SealedResult['metrics'];
  readonly isOutage: boolean;
}

export function obstacleAt(
  timeUs: Microseconds,
  isOutage: boolean,
  run: ObservedRun,
  { metrics }: SealedResult,
): string | null {
  const moment = { ...run, timeUs, isOutage, metrics, state: stateAt(run.observers.recorder!.timeline(), timeUs) };
  const cluster = clusterAt(moment);
  const families = obstaclesOf(cluster);
  const own = (stage: 'missingNodes' | 'awaitedNode' | 'stuckState') =>
    families.map((family) => family[stage]?.(cluster)).find((sentence) => sentence != null);
  const leaseUs = families.find((family) => family.leaseUs)?.leaseUs?.(cluster) ?? 0;
  return (
    allDown(cluster, moment.state) ??
    own('missingNodes') ??
    lostLeader(moment, leaseUs) ??
    own('awaitedNode') ??
    slowRoundTrips(moment) ??
    own('stuckState') ??
    degradation(moment)
  );
}

function clusterAt(moment: Moment): BlockedCluster {
  const { scenario, simulation, observers, state, timeUs } = moment;
  const { appointers, suspicions } = observers.recorder!.timeline();
  return {
    protocol: scenario.protocol,
    options: scenario.options,
    servers: simulation.servers,
    members: state.members,
    replicas: replicasOf(scenario, simulation).filter((node) => state.members.includes(node)),
    appointers,
    leader: leaderAt(moment),
    isOutage: moment.isOutage,
    isIntact: state.stopped.size === 0 && state.unheard.size === 0,
    outageThresholdUs: scenario.expect.outageThresholdUs,
    remainingUs: scenario.run.forUs + scenario.run.settleUs - timeUs,
    timesInDoubt: moment.metrics[IN_DOUBT_TIME] ?? [],
    nameOf: (node) => simulation.nameOf(node),
    fixedRoleOf: (node) => scenario.nodes[node]!.role,
    plays: (node, role) => simulation.plays(node, role),
    isRunning: (node) => !state.stopped.has(node),
    isSuspected: (node) =>
      suspicions.get(node)?.some(({ fromUs, untilUs }) => fromUs <= timeUs && timeUs < untilUs) ?? false,
    areLinked: (one, other) => areLinked(one, other, state),
    hasQuorum: (node, voters) => hasQuorum(node, { ...state, members: voters }),
    troubleOf: (node) => troubleOf(node, moment),
    suspendedAmong: (nodes) => suspendedAmong(nodes, moment),
  };
}

function troubleOf(node: NodeId, { state, episodes }: Moment): string | null {
  if (state.stopped.has(node)) {
    const entries = state.faults.filter(({ nodes }) => nodes.includes(node)).map(({ id }) => episodes[id]!.entry);
    if (entries.some(({ verb }) => verb === pause.verb)) return 'was paused';
    return entries.length > 0 && entries.every(({ modifiers }) => modifiers.stall)
      ? 'was waiting for its disk'
      : 'was down';
  }
  const others = state.members.filter((other) => other !== node);
  return others.length > 0 && others.every((other) => !areLinked(node, other, state)) ? 'was cut off' : null;
}

function suspendedAmong(nodes: readonly NodeId[], moment: Moment): string | null {
  const suspended = nodes.filter((node) => moment.state.stopped.has(node) && troubleOf(node, moment) !== 'was down');
  if (suspended.length === 0) return null;
  return suspended.map((node) => `${moment.simulation.nameOf(node)} ${troubleOf(node, moment)}`).join(', ');
}

function allDown(cluster: BlockedCluster, { faults }: ClusterState): string | null {
  const { replicas, protocol } = cluster;
  const areDown = faults.length > 0 && replicas.length > 0 && !replicas.some((node) => cluster.isRunning(node));
  // The participants of a transaction are no replicas of each other.
  if (!areDown || protocol.transactions !== undefined) return null;
  const suspended = cluster.suspendedAmong(replicas);
  return suspended === null ? 'no replica was up' : `no replica could work (${suspended})`;
}

function leaderAt({ observers, timeUs }: Moment): NodeId | undefined {
  const { terms, isContested } = observers.recorder!.timeline();
  return isContested ? terms.findLast(({ fromUs }) => fromUs <= timeUs)?.node : undefined;
}

/** Says how long the steps of the failover took, because any of them may have caused most of the outage. */
function lostLeader(moment: Moment, leaseUs: Microseconds): string | null {
  const { observers, simulation, scenario, timeUs } = moment;
  const leader = leaderAt(moment);
  const trouble = leader === undefined ? null : troubleOf(leader, moment);
  if (leader === undefined || trouble === null) return null;
  const { states, terms, suspicions } = observers.recorder!.timeline();
  const works = (state: ClusterState) => troubleOf(leader, { ...moment, state }) === null;
  const lostUs = states[states.findLastIndex((state) => state.fromUs <= timeUs && works(state)) + 1]!.fromUs;
  const backUs = states.find((state) => state.fromUs > timeUs && works(state))?.fromUs ?? NEVER;
  const next = terms.find(({ fromUs }) => fromUs > timeUs);
  const loss = `the ${scenario.protocol.leaderRole} ${simulation.nameOf(leader)} ${trouble}`;
  if (next === undefined || next.node === leader || next.fromUs > backUs) {
    if (backUs !== NEVER) return `${loss} for ${span(backUs - lostUs)}, and no other node took over in that time`;
    return `${loss}, and no other node took over`;
  }
  const takeover = `${simulation.nameOf(next.node)} took over after ${span(next.fromUs - lostUs)}`;
  const suspectedUs = suspicions.get(leader)?.find(({ fromUs }) => lostUs <= fromUs && fromUs <= next.fromUs)?.fromUs;
  if (suspectedUs === undefined) return `${loss}, and ${takeover}`;
  const awaitsLease = leaseUs > suspectedUs - lostUs;
  const wait = awaitsLease ? `, once the old lease of ${duration(leaseUs)} had expired` : '';
  return `${loss}. It was suspected after ${span(suspectedUs - lostUs)}, and ${takeover}${wait}`;
}

function slowRoundTrips({ scenario, episodes, state }: Moment): string | null {
  // A stopped node or a cut link is the likelier cause.
  if (state.stopped.size > 0 || state.unheard.size > 0) return null;
  const delays = state.faults.map(({ id }) => {
    const { entry, cut } = episodes[id]!;
    const delayUs = (entry.modifiers.delay as Distribution | undefined)?.mean ?? 0;
    const isBothWays = cut.some(([from, to]) => from === cut[0]![1] && to === cut[0]![0]);
    return isBothWays ? 2 * delayUs : delayUs;
  });
  const extraUs = Math.max(0, ...delays);
  const roundTripUs = 2 * scenario.network.latency.mean + extraUs;
  const timeouts = [
    ...recoveryTimeoutsOf(scenario).filter(({ name }) => scenario.protocol.options[name]!.limitsRoundTrip),
    ...(scenario.clients.count > 0 && extraUs === 0
      ? [{ name: 'clients.timeout', timeUs: scenario.clients.timeoutUs }]
      : []),
  ];
  const exceeded = timeouts.find(({ timeUs }) => 0 < timeUs && timeUs <= roundTripUs);
  if (exceeded === undefined) return null;
  const [takes, allowed] = [span(roundTripUs), duration(exceeded.timeUs)];
  return `a round trip${extraUs > 0 ? ' on a delayed link' : ''} took about ${takes}, but ${exceeded.name} is only ${allowed}`;
}

/** If nothing has stopped, what remains is whatever slows the servers or loses their messages. */
function degradation({ scenario, episodes, state, isOutage }: Moment): string | null {
  if (!isOutage || state.stopped.size > 0 || state.unheard.size > 0) return null;
  if (state.faults.some(({ degrades, isRollout }) => !degrades && !isRollout)) return null;
  const faults = [...new Set(state.faults.map(({ id }) => describeFault(episodes[id]!.entry)))];
  const { loss } = scenario.network;
  if (faults.length > 0) return `every server was up, but the ${faults.join(' and the ')} slowed the service`;
  return loss > 0 ? `no fault was active, but network.loss is ${limit(loss, 'share')}` : null;
}
