// Says in one sentence what kept a cluster from working at a given time, where the timeline shows it.
import { describeFault } from '../../faults/describe-fault.js';
import { pause } from '../../faults/verbs/pause.js';
import { IN_DOUBT_TIME } from '../../metrics/protocol/in-doubt.js';
import { NEVER } from '../../metrics/timeline/periods.js';
import { areLinked, hasQuorum } from '../../metrics/timeline/reach.js';
import { type ClusterState, stateAt } from '../../metrics/timeline/timeline.js';
import { recoveryTimeoutsOf } from '../../scenario/recovery-allowance.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import type { Distribution } from '../../sim/random/distribution.js';
import { inUnit } from '../checks/expectations.js';
import { replicasOf } from '../replicas.js';
import type { ObservedRun, SealedResult } from '../result-of-run.js';

interface Moment extends ObservedRun {
  readonly timeUs: Microseconds;
  readonly state: ClusterState;
  readonly metrics: SealedResult['metrics'];
  /** False if the service has stopped for good, which a fault that only slows it cannot explain. */
  readonly isOutage: boolean;
}

/** The first rule that gives a sentence decides. */
const RULES: readonly ((moment: Moment) => string | null)[] = [
  allDown,
  blockedCommit,
  noFlexibleQuorum,
  noMajority,
  proposersCutOff,
  noViewService,
  tooFewInSync,
  lostLeader,
  awaitedBackup,
  slowRoundTrips,
  lastingDoubt,
  degradation,
];

export function obstacleAt(
  timeUs: Microseconds,
  isOutage: boolean,
  run: ObservedRun,
  { metrics }: SealedResult,
): string | null {
  const moment = { ...run, timeUs, isOutage, metrics, state: stateAt(run.observers.recorder!.timeline(), timeUs) };
  return RULES.map((rule) => rule(moment)).find((sentence) => sentence !== null) ?? null;
}

function replicasIn({ scenario, simulation, state }: Moment): readonly NodeId[] {
  return replicasOf(scenario, simulation).filter((node) => state.members.includes(node));
}

/** How a node is out of service, or null if it runs and reaches another member. */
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

/** Describes the nodes that are up but cannot work, such as `n2 was paused`. Returns null if there are none. */
function suspendedAmong(nodes: readonly NodeId[], moment: Moment): string | null {
  const suspended = nodes.filter((node) => moment.state.stopped.has(node) && troubleOf(node, moment) !== 'was down');
  if (suspended.length === 0) return null;
  return suspended.map((node) => `${moment.simulation.nameOf(node)} ${troubleOf(node, moment)}`).join(', ');
}

function allDown(moment: Moment): string | null {
  const { state } = moment;
  const replicas = replicasIn(moment);
  const areDown = state.faults.length > 0 && replicas.length > 0 && replicas.every((node) => state.stopped.has(node));
  if (!areDown || moment.scenario.protocol.transactions !== undefined) return null;
  const suspended = suspendedAmong(replicas, moment);
  return suspended === null ? 'no replica was up' : `no replica could work (${suspended})`;
}

function blockedCommit(moment: Moment): string | null {
  const {
    scenario: { protocol, expect },
    simulation,
    state,
    metrics,
  } = moment;
  if (protocol.transactions === undefined) return null;
  const absent = state.members.filter((node) => troubleOf(node, moment) !== null);
  const coordinator = absent.find((node) => simulation.plays(node, protocol.leaderRole ?? ''));
  const node = coordinator ?? absent[0];
  if (node === undefined) return null;
  const trouble = `${simulation.nameOf(node)} ${troubleOf(node, moment)}`;
  if (coordinator === undefined) return `${trouble}, and a transaction needs the vote of each of its participants`;
  const areInDoubt = metrics[IN_DOUBT_TIME]?.some(({ value }) => value === null || value > expect.deadlineUs);
  return areInDoubt
    ? `${trouble} while participants were in doubt, so they had to keep their locks and wait for its decision`
    : `${trouble}, so it could neither start nor decide a transaction`;
}

function acceptorsIn({ scenario, state }: Moment): readonly NodeId[] {
  return state.members.filter((node) => [null, 'acceptor'].includes(scenario.nodes[node]!.role));
}

/** The options of Flexible Paxos. `noMajority` covers a phase that has none. */
const QUORUM_OPTIONS = ['phase1Quorum', 'phase2Quorum'] as const;

function noFlexibleQuorum(moment: Moment): string | null {
  const { scenario, simulation, state } = moment;
  if (QUORUM_OPTIONS.every((name) => scenario.options[name] == null)) return null;
  const acceptors = acceptorsIn(moment);
  const up = acceptors.filter((node) => !state.stopped.has(node));
  const reachedBy = (node: NodeId) => up.filter((other) => areLinked(node, other, state)).length;
  const reached = Math.max(0, ...simulation.servers.filter((node) => !state.stopped.has(node)).map(reachedBy));
  const leader = leaderAt(moment);
  // A leader that still works has completed phase 1.
  const hasLeader = leader !== undefined && troubleOf(leader, moment) === null;
  const unmet = QUORUM_OPTIONS.slice(hasLeader ? 1 : 0).find((name) => Number(scenario.options[name]) > reached);
  if (unmet === undefined) return null;
  const areOthersDown = reached === up.length && suspendedAmong(acceptors, moment) === null;
  const available = `only ${reached} of ${acceptors.length} ${areOthersDown ? 'were up' : 'could be reached'}`;
  return `${unmet} requires ${scenario.options[unmet]} acceptors, but ${available}`;
}

function noMajority(moment: Moment): string | null {
  const { protocol } = moment.scenario;
  if (protocol.elections === undefined && protocol.ballots === undefined) return null;
  const members = replicasIn(moment);
  const state = { ...moment.state, members };
  if (members.some((node) => hasQuorum(node, state))) return null;
  const up = members.filter((node) => !state.stopped.has(node)).length;
  if (2 * up > members.length) return `no server could reach a majority of the ${members.length}`;
  const suspended = suspendedAmong(members, moment);
  if (suspended !== null)
    return `only ${up} of ${members.length} servers could work, which is no majority (${suspended})`;
  return `only ${up} of ${members.length} servers ${up === 1 ? 'was' : 'were'} up, which is no majority`;
}

/** A connected majority decides nothing unless a proposer can reach it. */
function proposersCutOff(moment: Moment): string | null {
  const { scenario, simulation, state } = moment;
  const role = scenario.protocol.ballots?.role;
  if (role === undefined || QUORUM_OPTIONS.some((name) => scenario.options[name] != null)) return null;
  const proposers = simulation.servers.filter((node) => simulation.plays(node, role) && !state.stopped.has(node));
  const members = acceptorsIn(moment);
  if (proposers.length === 0 || proposers.some((node) => hasQuorum(node, { ...state, members }))) return null;
  const names = proposers.map((node) => simulation.nameOf(node)).join(', ');
  return `every running ${role} (${names}) was cut off from a majority of the ${members.length} acceptors`;
}

function noViewService(moment: Moment): string | null {
  const {
    observers,
    simulation,
    state,
    scenario: { protocol },
  } = moment;
  const appointers = observers.recorder!.timeline().appointers ?? [];
  const working = appointers.filter((node) => troubleOf(node, moment) === null);
  const failed = state.members.filter((node) => !appointers.includes(node) && troubleOf(node, moment) !== null);
  if (appointers.length === 0 || 2 * working.length > appointers.length || failed.length === 0) return null;
  const leader = failed.find((node) => node === leaderAt(moment));
  const node = leader ?? failed[0]!;
  const loss = `the ${leader === undefined ? 'replica' : protocol.leaderRole} ${simulation.nameOf(node)} ${troubleOf(node, moment)}`;
  return `${loss}, and the service that appoints the ${protocol.leaderRole} and its backups was unavailable too`;
}

/** Primary-backup rejects requests while its view is smaller than `minInSync`. */
function tooFewInSync(moment: Moment): string | null {
  const { minInSync, mode } = moment.scenario.options;
  const { appointers } = moment.observers.recorder!.timeline();
  if (typeof minInSync !== 'number' || mode === 'asynchronous' || appointers === null) return null;
  const replicas = replicasIn(moment).filter((node) => !appointers.includes(node));
  const working = replicas.filter((node) => troubleOf(node, moment) === null).length;
  if (working === 0 || working >= minInSync) return null;
  return `only ${working} of ${replicas.length} replicas could be in sync, but minInSync is ${minInSync}`;
}

function leaderAt({ observers, timeUs }: Moment): NodeId | undefined {
  const { terms, isContested } = observers.recorder!.timeline();
  return isContested ? terms.findLast(({ fromUs }) => fromUs <= timeUs)?.node : undefined;
}

function inWords(timeUs: Microseconds): string {
  return inUnit(Math.round(timeUs / 1000), 'ms');
}

/** Says how long the steps of the failover took, because any of them may have caused most of the outage. */
function lostLeader(moment: Moment): string | null {
  const { observers, simulation, scenario, timeUs } = moment;
  const leader = leaderAt(moment);
  const trouble = leader === undefined ? null : troubleOf(leader, moment);
  if (leader === undefined || trouble === null) return null;
  const { states, terms, suspicions, appointers } = observers.recorder!.timeline();
  const works = (state: ClusterState) => troubleOf(leader, { ...moment, state }) === null;
  const lostUs = states[states.findLastIndex((state) => state.fromUs <= timeUs && works(state)) + 1]!.fromUs;
  const backUs = states.find((state) => state.fromUs > timeUs && works(state))?.fromUs ?? NEVER;
  const next = terms.find(({ fromUs }) => fromUs > timeUs);
  const loss = `the ${scenario.protocol.leaderRole} ${simulation.nameOf(leader)} ${trouble}`;
  if (next === undefined || next.node === leader || next.fromUs > backUs) {
    if (backUs !== NEVER) return `${loss} for ${inWords(backUs - lostUs)}, and no other node took over in that time`;
    return `${loss}, and no other node took over`;
  }
  const takeover = `${simulation.nameOf(next.node)} took over after ${inWords(next.fromUs - lostUs)}`;
  const suspectedUs = suspicions.get(leader)?.find(({ fromUs }) => lostUs <= fromUs && fromUs <= next.fromUs)?.fromUs;
  if (suspectedUs === undefined) return `${loss}, and ${takeover}`;
  const { lease } = scenario.options;
  const awaitsLease = appointers !== null && Number(lease) > suspectedUs - lostUs;
  const wait = awaitsLease ? `, once the old lease of ${inWords(Number(lease))} had expired` : '';
  return `${loss}. It was suspected after ${inWords(suspectedUs - lostUs)}, and ${takeover}${wait}`;
}

/** The primary could work, but has not yet given up on a backup. */
function awaitedBackup(moment: Moment): string | null {
  const { observers, simulation, state, scenario } = moment;
  const { appointers, suspicions } = observers.recorder!.timeline();
  const leader = leaderAt(moment);
  if (leader === undefined || appointers === null) return null;
  const role = scenario.protocol.leaderRole;
  const isSuspected = (node: NodeId) =>
    suspicions.get(node)?.some(({ fromUs, untilUs }) => fromUs <= moment.timeUs && moment.timeUs < untilUs);
  const backup = replicasIn(moment).find((node) => troubleOf(node, moment) !== null && !isSuspected(node));
  if (backup !== undefined)
    return `${simulation.nameOf(backup)} ${troubleOf(backup, moment)}, and the ${role} waits for a backup until it is suspected`;
  const unreachable = replicasIn(moment).find((node) => !areLinked(leader, node, state) && !isSuspected(node));
  if (unreachable === undefined) return null;
  return `the ${role} could not reach ${simulation.nameOf(unreachable)}, which stayed its backup because it was not suspected`;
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
  const [takes, allowed] = [roundTripUs, exceeded.timeUs].map((timeUs) => inUnit(timeUs / 1000, 'ms'));
  return `a round trip${extraUs > 0 ? ' on a delayed link' : ''} took about ${takes}, but ${exceeded.name} is only ${allowed}`;
}

/** Locks that are never released explain an outage better than a degradation does. */
function lastingDoubt({
  scenario: { protocol, expect, run },
  state,
  metrics,
  timeUs,
  isOutage,
}: Moment): string | null {
  if (protocol.transactions === undefined || !isOutage || state.stopped.size > 0 || state.unheard.size > 0) return null;
  const leastUs = Math.max(expect.deadlineUs, run.forUs + run.settleUs - timeUs);
  const isInDoubt = metrics[IN_DOUBT_TIME]?.some(({ observedUs = 0 }) => observedUs >= leastUs);
  return isInDoubt ? 'a participant stayed in doubt until the end of the run, so it had to keep its locks' : null;
}

/** If nothing has stopped, what remains is whatever slows the servers or loses their messages. */
function degradation({ scenario, episodes, state, isOutage }: Moment): string | null {
  if (!isOutage || state.stopped.size > 0 || state.unheard.size > 0) return null;
  if (state.faults.some(({ degrades }) => !degrades)) return null;
  const faults = [...new Set(state.faults.map(({ id }) => describeFault(episodes[id]!.entry)))];
  const { loss } = scenario.network;
  if (faults.length > 0) return `every server was up, but the ${faults.join(' and the ')} slowed the service`;
  return loss > 0 ? `no fault was active, but network.loss is ${inUnit(loss, 'share')}` : null;
}
