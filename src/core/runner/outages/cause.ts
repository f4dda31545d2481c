// Says in one sentence what kept a cluster from working at a given time, where the timeline shows it. This file
// has the causes that any protocol can have, and the registry adds those of its family.

import { duration, span } from '../../base/text/quantities.ts';
import { TERMINATION } from '../../checkers/atomic-commit.ts';
import { describeFault } from '../../faults/describe-fault.ts';
import { isTransfer } from '../../faults/traits.ts';
import { pause } from '../../faults/verbs/pause.ts';
import { RETRY_INTERVAL } from '../../faults/verbs/reconfigure.ts';
import type { Sample } from '../../metrics/metric.ts';
import { IN_DOUBT_TIME, LONGEST_DOUBT } from '../../metrics/protocol/in-doubt.ts';
import { vacanciesOf } from '../../metrics/timeline/find-vacancies.ts';
import { lengthOf, NEVER, overlapping } from '../../metrics/timeline/periods.ts';
import { areLinked, hasQuorum, hears } from '../../metrics/timeline/reach.ts';
import { type ClusterState, stateAt } from '../../metrics/timeline/timeline.ts';
import { isFailover, type Vacancy } from '../../metrics/timeline/vacancies.ts';
import type { BlockedCluster, OutageCauses } from '../../protocol/outage-causes.ts';
import { recoveryTimeoutsOf } from '../../scenario/recovery-allowance.ts';
import { optionsFor } from '../../scenario/server-plans.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import { timeoutAt } from '../../workloads/workload.ts';
import type { ObservedRun } from '../observed-run.ts';
import { replicasOf } from '../replicas.ts';
import type { RunViolation } from '../run-result.ts';
import type { SealedResult } from '../sealed-result.ts';
import { roundTripsIn } from './round-trips.ts';

interface Moment extends ObservedRun {
  readonly timeUs: Microseconds;
  readonly state: ClusterState;
  readonly metrics: SealedResult['metrics'];
  readonly vacancies: readonly Vacancy[];
  /** The violation to explain, or null for an outage. */
  readonly stall: RunViolation | null;
  /** An earlier moment whose cause the report has already stated, or `NEVER`. */
  readonly explainedUs: Microseconds;
}

/** Finds the causes of a run's outage. */
export interface CauseFinder {
  /** The times at which the cause may change, in no particular order. */
  readonly changesUs: readonly Microseconds[];
  /** @param explainedUs an earlier time whose cause the report has already stated */
  causeAt(timeUs: Microseconds, explainedUs?: Microseconds): string | null;
}

export function causeFinderOf(run: ObservedRun, sealed: SealedResult): CauseFinder {
  const { momentAt, vacancies } = momentsOf(run, sealed);
  return {
    changesUs: [
      ...run.observers.recorder!.timeline().states.map(({ fromUs }) => fromUs),
      ...vacancies.map(({ fromUs, leader }) => fromUs + timeoutAt(run.scenario.clients, leader.node)),
    ],
    causeAt: (timeUs, explainedUs = NEVER) => causeOf(momentAt(timeUs, null, explainedUs), []),
  };
}

/** @param blamed receives the setting that explains the cause, if there is one */
export function causeOfStall(
  stall: RunViolation,
  run: ObservedRun,
  sealed: SealedResult,
  blamed: string[],
): string | null {
  return causeOf(momentsOf(run, sealed).momentAt(stall.atUs, stall, NEVER), blamed);
}

function momentsOf({ scenario, seed, simulation, observers, episodes }: ObservedRun, { metrics }: SealedResult) {
  const timeline = observers.recorder!.timeline();
  // A stop may be found in the extra time, whose vacancies no metric has seen.
  const vacancies = vacanciesOf(timeline, scenario.expect.outageThresholdUs);
  const momentAt = (timeUs: Microseconds, stall: RunViolation | null, explainedUs: Microseconds): Moment => {
    const state = stateAt(timeline, timeUs);
    return { scenario, seed, simulation, observers, episodes, timeUs, stall, explainedUs, metrics, vacancies, state };
  };
  return { momentAt, vacancies };
}

function causeOf(moment: Moment, blamed: string[]): string | null {
  const cluster = clusterAt(moment, blamed);
  const families = (moment.scenario.outageCauses ?? []).filter((family) => family.appliesTo(cluster));
  const own = (stage: 'missingNodes' | 'awaitedNode' | 'stuckState') =>
    families.map((family) => family[stage]?.(cluster)).find((sentence) => sentence != null);
  return (
    allDown(cluster, moment.state) ??
    own('missingNodes') ??
    lostLeader(moment, cluster, families) ??
    clientsCutOff(moment, cluster) ??
    own('awaitedNode') ??
    restartedLeader(moment) ??
    clientTimeout(moment) ??
    slowRoundTrips(moment) ??
    own('stuckState') ??
    repeatedTransfer(moment, cluster) ??
    degradation(moment) ??
    targetsOfDrill(moment, cluster)
  );
}

function clusterAt(moment: Moment, blamed: string[]): BlockedCluster {
  const { scenario, simulation, observers, state, timeUs } = moment;
  const { appointers, suspicions, terms } = observers.recorder!.timeline();
  const hasLaterLeader = terms.some(({ fromUs }) => fromUs > timeUs);
  return {
    protocol: scenario.protocol,
    options: scenario.options,
    servers: simulation.servers,
    members: state.members,
    replicas: replicasOf(scenario, simulation).filter((node) => state.members.includes(node)),
    appointers,
    leader: leaderAt(moment),
    isOutage: moment.stall === null,
    isIntact: state.stopped.size === 0 && state.unheard.size === 0,
    outageThresholdUs: scenario.expect.outageThresholdUs,
    remainingUs: scenario.run.forUs + scenario.run.settleUs - timeUs,
    // Only the longest doubts have a period: that of the run, that of each fault, and the unfinished ones.
    timesInDoubt: [IN_DOUBT_TIME, LONGEST_DOUBT]
      .flatMap((name) => moment.metrics[name] ?? [])
      .filter((sample) => isInProgress(sample, timeUs)),
    hasReached: (mark) => [...observers.marks.names].includes(mark),
    nameOf: (node) => simulation.nameOf(node),
    blame: (setting) => {
      blamed.push(setting);
      return setting;
    },
    optionsOf: (node) => optionsFor(scenario, scenario.nodes[node]!),
    leaderlessStatusOf: (node) => (hasLaterLeader ? null : simulation.statusOf(node)),
    fixedRoleOf: (node) => scenario.nodes[node]!.role,
    plays: (node, role) => simulation.plays(node, role),
    isRunning: (node) => !state.stopped.has(node),
    isSuspected: (node) =>
      suspicions.get(node)?.some(({ fromUs, untilUs }) => fromUs <= timeUs && timeUs < untilUs) ?? false,
    areLinked: (one, other) => areLinked(one, other, state),
    hasQuorum: (node, voters) => hasQuorum(node, state, voters),
    troubleOf: (node) => troubleOf(node, moment),
    suspendedAmong: (nodes) => suspendedAmong(nodes, moment),
  };
}

function isInProgress({ value, period }: Sample, timeUs: Microseconds): boolean {
  return period !== undefined && period.fromUs <= timeUs && (value === null || timeUs < period.untilUs);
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
  if (others.length === 0 || others.some((other) => areLinked(node, other, state))) return null;
  return others.every((other) => hears(other, node, state)) ? 'could send but not receive' : 'was cut off';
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

/** Says how long the steps of the failover took. The times are those of the vacancy, which the metrics measure too. */
function lostLeader(moment: Moment, cluster: BlockedCluster, families: readonly OutageCauses[]): string | null {
  const { observers, simulation, scenario, timeUs, vacancies } = moment;
  const { leader } = cluster;
  const trouble = leader === undefined ? null : troubleOf(leader, moment);
  const vacancy = vacancies.findLast(({ fromUs }) => fromUs <= timeUs);
  if (trouble === null || vacancy === undefined || vacancy.leader.node !== leader) return null;
  const { fromUs, untilUs, detectedUs, successor } = vacancy;
  const loss = `the ${scenario.protocol.leaderRole} ${simulation.nameOf(leader)} ${trouble}`;
  const noticed = vacancy.leader.resignation?.timeUs === detectedUs ? 'stepped down' : 'was suspected';
  const detection = detectedUs === NEVER ? null : `It ${noticed} after ${span(detectedUs - fromUs)}`;
  const timeline = observers.recorder!.timeline();
  const works = (state: ClusterState) => troubleOf(leader, { ...moment, state }) === null;
  // An elected leader that was deposed while it worked met this trouble only as a follower.
  if (timeline.appointers === null && !vacancy.isDisabled && works(stateAt(timeline, fromUs))) return null;
  const backUs = timeline.states.find((state) => state.fromUs > timeUs && works(state))?.fromUs ?? NEVER;
  if (isFailover(vacancy) && untilUs <= backUs) {
    const elections = scenario.protocol.elections === undefined ? 1 : successor!.epoch - vacancy.leader.epoch;
    const attempts = elections > 1 ? ` and ${elections} elections` : '';
    const takeover = `${simulation.nameOf(successor!.node)} took over after ${span(untilUs - fromUs)}${attempts}`;
    if (detection === null) return `${loss}, and ${takeover}`;
    const leaseUs = families.find((family) => family.leaseUs)?.leaseUs?.(cluster) ?? 0;
    const wait = leaseUs > detectedUs - fromUs ? `, once the old lease of ${duration(leaseUs)} had expired` : '';
    return `${loss}. ${detection}, and ${takeover}${wait}`;
  }
  const absence = backUs === NEVER ? loss : `${loss} for ${span(backUs - fromUs)}`;
  const meanwhile = backUs === NEVER ? '' : ' in that time';
  // A protocol that has reported no suspicion in the whole run may not report them at all.
  const showsSuspicions = timeline.suspicions.size > 0;
  if (detectedUs > backUs || detection === null)
    return `${absence}, and ${showsSuspicions ? 'no node suspected it' : 'no other node took over'}${meanwhile}`;
  const marks = (timeline.appointerMarks ?? []).filter((mark) => fromUs <= mark.fromUs && mark.fromUs < backUs);
  const reason = families.find((family) => family.noSuccessor)?.noSuccessor?.(marks, cluster) ?? null;
  return `${absence}. ${detection}, but no other node took over${reason === null ? meanwhile : `, because ${reason}`}`;
}

/** A leader that keeps its quorum is not replaced, even if most clients cannot reach it. */
function clientsCutOff({ simulation, scenario }: Moment, cluster: BlockedCluster): string | null {
  const { leader } = cluster;
  const { clients } = simulation;
  if (leader === undefined || clients.length === 0 || cluster.troubleOf(leader) !== null) return null;
  const served = clients.filter((client) => cluster.areLinked(client, leader)).length;
  if (2 * served > clients.length) return null;
  const few = served === 0 ? 'no client' : `only ${served} of ${clients.length} clients`;
  return `${few} could reach the ${scenario.protocol.leaderRole} ${cluster.nameOf(leader)}`;
}

/** A restart without downtime leaves no server stopped, so only the vacancy shows it. */
function restartedLeader({ observers, simulation, scenario, vacancies, timeUs, stall }: Moment): string | null {
  const [vacancy] = overlapping(vacancies, timeUs, timeUs + 1);
  if (stall !== null || vacancy === undefined || vacancy.untilUs === NEVER) return null;
  const { node } = vacancy.leader;
  const instant = observers.recorder!.timeline().states.filter(({ fromUs }) => fromUs === vacancy.fromUs);
  if (!instant.some(({ stopped }) => stopped.has(node)) || instant.at(-1)!.stopped.has(node)) return null;
  const role = scenario.protocol.leaderRole;
  return `the ${role} ${simulation.nameOf(node)} restarted, which left the cluster without a ${role} for ${span(lengthOf(vacancy))}`;
}

/** A quick failover does not help the clients whose requests the old leader still holds. */
function clientTimeout(moment: Moment): string | null {
  const { scenario, simulation, vacancies, state, timeUs, stall, explainedUs } = moment;
  const { clients, protocol } = scenario;
  const vacancy = vacancies.findLast(({ untilUs }) => untilUs <= timeUs);
  if (stall !== null || vacancy === undefined || !isFailover(vacancy)) return null;
  const timeoutUs = timeoutAt(clients, vacancy.leader.node);
  if (timeUs - vacancy.fromUs >= timeoutUs) return null;
  const successor = vacancy.successor!.node;
  const isHindered = state.faults.some(
    ({ degrades, nodes }) => degrades && (nodes.length === 0 || nodes.includes(successor)),
  );
  if (isHindered || clients.from !== undefined || clients.hedgeUs != null) return null;
  const takeover = `${simulation.nameOf(successor)} took over after ${span(lengthOf(vacancy))}`;
  const wait = `a client that has asked the old ${protocol.leaderRole} waits for clients.timeout, which is ${duration(timeoutUs)}`;
  return vacancy.fromUs <= explainedUs && explainedUs < vacancy.untilUs ? wait : `${takeover}, but ${wait}`;
}

/** The round trip is only an estimate, so no setting is blamed. */
function slowRoundTrips(moment: Moment): string | null {
  const { scenario, state, stall } = moment;
  // A stopped node or a cut link is the likelier cause. A short timeout aborts transactions, but leaves none in doubt.
  if (state.stopped.size > 0 || state.unheard.size > 0 || stall?.property === TERMINATION) return null;
  const { ofServersUs, ofClientUs, extraUs } = roundTripsIn(moment, state);
  const roundTripOf = (name: string) => (name === 'clients.timeout' ? ofClientUs : ofServersUs + extraUs);
  const timeouts = [
    ...recoveryTimeoutsOf(scenario).filter(({ name }) => scenario.protocol.options[name]!.limitsRoundTrip),
    ...(scenario.clients.count > 0 && extraUs === 0
      ? [{ name: 'clients.timeout', timeUs: scenario.clients.timeoutUs }]
      : []),
  ];
  const tripsIn = (name: string) => (scenario.protocol.options[name]?.limitsRoundTrip === 'two' ? 2 : 1);
  const exceeded = timeouts.find(({ name, timeUs }) => 0 < timeUs && timeUs <= tripsIn(name) * roundTripOf(name));
  if (exceeded === undefined) return null;
  const trips = tripsIn(exceeded.name);
  const [takes, allowed] = [span(trips * roundTripOf(exceeded.name)), duration(exceeded.timeUs)];
  return `${trips === 1 ? 'a round trip' : 'two round trips'}${extraUs > 0 ? ' on a delayed link' : ''} would take about ${takes}, but ${exceeded.name} is only ${allowed}`;
}

/** A leader refuses clients during each attempt. It may also ignore a request, so an attempt must have been aborted. */
function repeatedTransfer({ episodes, timeUs }: Moment, cluster: BlockedCluster): string | null {
  if (!cluster.isOutage || !cluster.isIntact || !cluster.hasReached('transfer-aborted')) return null;
  const transfer = episodes.find(({ entry, startUs, retries = 0 }) => {
    const untilUs = startUs + (retries + 1) * RETRY_INTERVAL;
    return isTransfer(entry) && retries > 0 && startUs <= timeUs && timeUs < untilUs;
  });
  if (transfer === undefined) return null;
  return `the ${describeFault(transfer.entry)} was requested ${transfer.retries! + 1} times, and the leader refused clients during each attempt`;
}

/** If nothing has stopped, what remains is whatever slows the servers or loses their messages. */
function degradation({ scenario, episodes, state, stall, vacancies, timeUs }: Moment): string | null {
  if (stall !== null || state.stopped.size > 0 || state.unheard.size > 0) return null;
  if (state.faults.some(({ degrades, isRollout }) => !degrades && !isRollout)) return null;
  const faults = [...new Set(state.faults.map(({ id }) => describeFault(episodes[id]!.entry)))];
  if (faults.length === 0) return null;
  const isLeaderless = overlapping(vacancies, timeUs, timeUs + 1).length > 0;
  const effect = isLeaderless
    ? `left the cluster without a working ${scenario.protocol.leaderRole}`
    : 'slowed the service';
  return `every server was up, but the ${faults.join(' and the ')} ${effect}`;
}

/** A drill has only one fault, so its targets are the cause even if nothing says which nodes the protocol needs. */
function targetsOfDrill({ scenario, stall }: Moment, cluster: BlockedCluster): string | null {
  if (scenario.drill === undefined || stall !== null) return null;
  const { members, nameOf } = cluster;
  const absent = members.filter((node) => cluster.troubleOf(node) !== null);
  if (absent.length > 0) return absent.map((node) => `${nameOf(node)} ${cluster.troubleOf(node)}`).join(', ');
  for (const node of members) {
    const lost = members.filter((other) => !cluster.areLinked(node, other));
    if (lost.length > 0) return `${nameOf(node)} was cut off from ${lost.map(nameOf).join(', ')}`;
  }
  return null;
}
