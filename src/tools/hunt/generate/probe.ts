import { CONTENDING_ROLES } from '../../../core/checkers/liveness/one-leader.ts';
import { currentLeader } from '../../../core/faults/targets.ts';
import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import type { PersistentFault } from '../../../core/protocol/definition.ts';
import { outageRuleOf } from '../../../core/runner/recording/outage-rule.ts';
import { replicasOf } from '../../../core/runner/replicas.ts';
import { SteppedRun } from '../../../core/runner/stepped-run.ts';
import { EVENTS_A_TURN, type Interruptible } from '../../../core/runner/turns.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Listener } from '../../../core/sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { Simulation } from '../../../core/sim/simulation.ts';
import type { ClientOperation } from '../../../core/workloads/history-recorder.ts';
import type { Job } from '../../../operations/jobs/job.ts';
import { isReported } from '../../../programs/index.ts';
import { BaseScenario } from './base-scenario.ts';
import { OpenOperations } from './checks/open-operations.ts';
import { DEFAULT_PROFILE, type Profile, probedNodes, withDeclaredNames } from './profile.ts';
import { CostWatch } from './programs/cost.ts';
import { ProgramWatch } from './programs/observations.ts';

/** Limits for one wait. They bound the cost of probing a protocol that never reacts. */
const LONGEST_WAIT_US = 120_000_000;
const MOST_EVENTS = { external: 20_000, other: 200_000 } as const;
/**
 * If the protocol reacts faster than this, no timeout caused the reaction, so the probe estimates the timeout from the
 * protocol's timers instead.
 */
const SHORTEST_TIMEOUT_US = 10_000;
/**
 * The probe ignores shorter outages when it estimates the protocol's reaction time, because the clients' own timeout
 * may cause them.
 */
const SHORTEST_OUTAGE_US = 400_000;
/** The number of timeouts after which a cluster counts as stalled. */
const STALL_TIMEOUTS = 8;
/** A timeout may be counted in the ticks of a shorter timer, as in etcd, whose elections start after 10 to 20 ticks. */
const MOST_TICKS = 20;
const MOST_CRASHES = 3;
const CLIENTS = { count: 3, rate: '20/s', timeout: '200ms', ask: 'any' } as const;
/** The clients of costly nodes. At a lower rate, the pause between two operations would look like an outage. */
const LIGHT_CLIENTS = { ...CLIENTS, rate: '3/s' } as const;

/** Returns the result of an earlier probe that must have been the same, or else runs the probe. */
export type ProbeCache = (probe: () => Interruptible<Profile>) => Interruptible<Profile>;

export function probeJob(cache: ProbeCache | null): Job<null, never, Profile> {
  return (subject) => {
    const run = () => probe(BaseScenario.of(subject));
    return cache === null ? run() : cache(run);
  };
}

/** Observes one run in which servers crash and links are cut, one at a time. The result is deterministic. */
export function* probe(base: BaseScenario): Interruptible<Profile> {
  // The scenarios of executables already have a budget.
  const measuresCost = !capabilitiesOf(base.scenario.protocol).runsExecutables;
  const usual = yield* observe(base, CLIENTS, measuresCost);
  if (usual.cost === undefined) return usual;
  const light = yield* observe(base, LIGHT_CLIENTS, false);
  // Few seeds of a costly program are affordable, so its faults are aimed even if it reports only its leader.
  const programs = light.hasLeader && light.programs && { observed: ['role'], ...light.programs };
  return { ...light, ...(programs && { programs }), cost: usual.cost };
}

/** @param stopsIfCostly whether the run ends, with only its `cost`, as soon as the nodes prove costly */
function* observe(base: BaseScenario, load: Document, stopsIfCostly: boolean): Interruptible<Profile> {
  const { protocol, options, clients } = base.scenario;
  if (protocol.keepsRealTime?.(options)) return DEFAULT_PROFILE;
  const { faults: _faults, nemesis: _nemesis, expect: _expect, ...fixed } = base.fixed;
  const { start, timeScale } = fixed.run as Document;
  const [scenario] = base.load({
    nodes: probedNodes(protocol),
    ...base.singleServer,
    ...fixed,
    ...(clients.count > 0 && { clients: { ...load, ...(fixed.clients as Document) } }),
    run: { for: '30m', settle: '0s', seeds: 1, start, timeScale },
    expect: { always: [], eventually: [] },
  }).scenarios;
  if (scenario === undefined) return DEFAULT_PROFILE;
  const { isDeclared, hasTests, usesDrivers, runsExecutables } = capabilitiesOf(protocol);
  const { run } = base.scenario;
  const watch = !isDeclared ? new ProgramWatch({ nodes: scenario.nodes, run }) : null;
  const observed = new Probe(scenario, watch, watch !== null && hasTests ? run.forUs + run.settleUs : null);
  // The clients of an executable give up operations in every failover, and waiting for each of them is too costly.
  if (!runsExecutables)
    observed.operations = new OpenOperations(outageRuleOf(scenario), protocol.progressDespite === undefined);
  if (stopsIfCostly) observed.costWatch = new CostWatch();
  observed.observable = protocol.observes?.filter((kind) => kind !== 'mark') ?? [];
  try {
    const profile = yield* observed.profile();
    const cost = observed.costWatch?.cost;
    if (cost !== undefined) return { ...DEFAULT_PROFILE, cost };
    if (isDeclared) return withDeclaredNames(profile, protocol);
    const { eventsPerSecond, reported, usesReports } = observed;
    const hasSteps = reported.size > 0 && (usesDrivers || usesReports);
    if (watch === null || (!hasTests && !hasSteps && watch.seen.writers.length === 0)) return profile;
    const programs = { ...watch.seen, eventsPerSecond, ...(hasSteps && { observed: [...reported] }) };
    return { ...profile, ...observed.names, programs };
  } finally {
    observed.simulation.stop();
  }
}

/** The first time at which each kind of reaction was observed since the latest fault. */
interface Reactions {
  leaderUs?: Microseconds;
  suspicionUs?: Microseconds;
  responseUs?: Microseconds;
}

class Probe {
  readonly simulation: Simulation;
  eventsPerSecond = 0;
  /** Whether a program has reported more than `node.becomes` and `node.applied` do. */
  usesReports = false;
  /** The kinds of observation to look for, and those of them that have occurred. */
  observable: readonly string[] = [];
  readonly reported = new Set<string>();
  costWatch: CostWatch | null = null;
  /** Null if any responses count as a recovery. */
  operations: OpenOperations | null = null;
  private readonly scenario: Scenario;
  private readonly idleUs: Microseconds | null;
  private readonly run: SteppedRun;
  private isRunning = true;
  private isHealthy = false;
  private hasLeader = false;
  private hasElections = false;
  private missing: Profile['missing'];
  private sinceUs = 0;
  private reactions: Reactions = {};
  /** The latest operation of each client. */
  private readonly invoked = new Map<NodeId, ClientOperation>();
  /** The number of operations that each client began and completed since the latest fault. */
  private readonly completed = new Map<NodeId, number>();
  private lastResponseUs = 0;
  private readonly responsesUs: Microseconds[] = [];
  /** For each name, whether it occurred while the cluster was healthy. */
  private readonly messages = new Map<string, boolean>();
  private readonly writes = new Map<string, boolean>();
  /** The messages between servers since the latest fault or election. */
  private recent: { readonly from: NodeId; readonly to: NodeId; readonly type: string }[] = [];
  private readonly appenders = new Set<NodeId>();
  private readonly responders = new Set<NodeId>();
  /**
   * A score for how likely each message type is to be a vote. An election adds 1 if its winner only received the type,
   * and subtracts 1 if its winner sent the type.
   */
  private readonly votes = new Map<string, number>();
  /** The longest delay of each timer. */
  private readonly timerDelays = new Map<string, Microseconds>();
  /**
   * `delivered` is the type of the message that is being delivered. `deciding` is the type of the message that
   * completed the latest election.
   */
  private delivered: string | null = null;
  private deciding: string | null = null;
  private readonly firedTimers = new Set<string>();
  /** The server that the latest fault has restarted, and its syncs since then. */
  private restarted: { readonly node: NodeId; syncs: number } | null = null;
  private restartSyncs = 0;

  /** @param idleUs the length of the user's run. A program's longer timers are housekeeping. With null, all timers count. */
  constructor(scenario: Scenario, watch: ProgramWatch | null, idleUs: Microseconds | null) {
    this.idleUs = idleUs;
    this.scenario = scenario;
    this.run = new SteppedRun(scenario, 1, { listener: this.listener(), ...(watch && { observer: () => watch }) });
    this.simulation = this.run.simulation;
  }

  get names(): Pick<Profile, 'messages' | 'writes'> {
    return { messages: occurrences(this.messages), writes: occurrences(this.writes) };
  }

  *profile(): Interruptible<Profile> {
    if (!this.run.start()) return DEFAULT_PROFILE;
    const { leaderRole = null, roles = {} } = this.scenario.protocol;
    const isReady = () =>
      this.hasClients ? this.reactions.responseUs !== undefined : this.hasLeader || this.isLeaderless;
    const startsUp = this.hasClients || leaderRole !== null;
    if (startsUp && !(yield* this.waitUntil(isReady))) {
      // Every program may report a leader, but only one that reports followers or candidates has to.
      const isOwed = this.hasClients || this.hasElections;
      return isOwed && !this.run.hasFailed ? { ...DEFAULT_PROFILE, missing: 'start' } : DEFAULT_PROFILE;
    }
    const startupUs = this.simulation.now();
    yield* this.wait(Math.max(startupUs / 2, DEFAULT_PROFILE.startupUs / 2));
    yield* this.observeHealthy(Math.max(startupUs / 2, DEFAULT_PROFILE.startupUs));
    // A leader with a fixed role, such as a coordinator, has no successor.
    const isElected = this.hasLeader && !Object.hasOwn(roles, leaderRole!);
    const isAlone = startsUp && this.scenario.nodes.length === 1;
    const { reactionUs, recovers } = yield* isAlone ? this.restartServer() : this.crashServers(isElected, startupUs);
    // A single program that serves again at once has shown that its recovery waits for none of its timers.
    if (isAlone && this.idleUs !== null) this.firedTimers.clear();
    const isAssumed = reactionUs < SHORTEST_TIMEOUT_US;
    const timeoutUs = isAssumed ? this.typicalTimerUs() : reactionUs;
    // With fixed roles, the effect of a cut depends on the roles at its ends, so one trial says little about the others.
    const cuts = recovers && isElected && Object.keys(roles).length === 0 ? yield* this.cutLinks(timeoutUs) : [];
    // A detector that has noticed one crash is meant to notice the others, so missing one must not spare it the test.
    const hasDetected = this.missing === 'suspicion' && !isAssumed;
    // Likewise, a cluster that elects a successor is meant to serve its clients without the old leader.
    const claimsFailover = !this.isMeantToStop && (recovers || hasDetected || this.missing === 'service');
    return {
      timeoutUs,
      isAssumed,
      ...(!hasDetected && this.missing && { missing: this.missing }),
      startupUs,
      responseUs: median(this.responsesUs),
      restartSyncs: this.restartSyncs,
      hasLeader: this.hasLeader,
      ...this.names,
      votes: this.observedVotes(),
      replicatesToAll: replicasOf(this.scenario, this.simulation).every((node) => this.appenders.has(node)),
      allServe: replicasOf(this.scenario, this.simulation).every((node) => this.responders.has(node)),
      progressDespite: claimsFailover ? ['minority-down', ...cuts] : [],
    };
  }

  private *observeHealthy(durationUs: Microseconds): Interruptible<void> {
    const { events } = this.simulation;
    this.isHealthy = true;
    yield* this.wait(durationUs);
    this.isHealthy = false;
    this.eventsPerSecond = ((this.simulation.events - events) * 1_000_000) / durationUs;
  }

  /** Crashes the leader, or each server in turn if no leader is known. Returns the slowest reaction. */
  private *crashServers(isElected: boolean, startupUs: Microseconds) {
    const { simulation } = this;
    const isDetector = this.scenario.protocol.isDetector === true || (this.isLeaderless && this.reported.has('trust'));
    let reactionUs = 0;
    for (const server of replicasOf(this.scenario, simulation).slice(0, isElected ? 2 : MOST_CRASHES)) {
      const target = isElected ? this.leader : server;
      if (target === null) break;
      this.inject(() => simulation.crash(target));
      const hasCrashed = this.isRunning;
      const isOver = () =>
        this.hasClients
          ? this.allClientsProgress
          : this.reactions[isElected ? 'leaderUs' : 'suspicionUs'] !== undefined;
      const isWatched = this.hasClients || isElected || isDetector;
      // Use a shorter limit if there is no reaction to wait for. For example, no node replaces a leader whose role is
      // fixed, so the wait would always reach its limit.
      const limitUs =
        !isWatched || (this.hasLeader && !isElected)
          ? STALL_TIMEOUTS * Math.max(startupUs, this.typicalTimerUs())
          : LONGEST_WAIT_US;
      const recovers = yield* this.waitUntil(isOver, limitUs);
      const { leaderUs, suspicionUs = 0, responseUs = 0 } = this.reactions;
      const outageUs = this.showsTimeout(responseUs, recovers) ? responseUs : 0;
      reactionUs = Math.max(reactionUs, leaderUs ?? Math.max(outageUs, isDetector ? suspicionUs : 0));
      if (!recovers && hasCrashed && !this.run.hasFailed && !this.isMeantToStop) {
        if (isElected && leaderUs === undefined) this.missing = 'successor';
        else if (isElected && this.hasStoppedServing) this.missing = 'service';
        else if (isDetector && !this.hasClients) this.missing = 'suspicion';
      }
      // An executable restarts in any case, so that its syncs are counted.
      if (recovers || capabilitiesOf(this.scenario.protocol).runsExecutables) {
        this.restart(target);
        yield* this.wait(Math.max(reactionUs, startupUs, DEFAULT_PROFILE.startupUs));
      }
      if (!recovers) return { reactionUs, recovers };
    }
    return { reactionUs, recovers: true };
  }

  /**
   * Measures the reaction time of a one-server cluster. Such a cluster cannot fail over, so this method crashes and
   * restarts the server several times and returns the longest time until it works again.
   */
  private *restartServer() {
    const { simulation } = this;
    let reactionUs = 0;
    for (let crashes = 0; crashes < MOST_CRASHES; crashes += 1) {
      this.inject(() => simulation.crash(simulation.servers[0]!));
      this.restart(simulation.servers[0]!);
      const isOver = () => (this.hasClients ? this.allClientsProgress : this.reactions.leaderUs !== undefined);
      if (!(yield* this.waitUntil(isOver))) {
        if (this.isRunning) this.missing = 'recovery';
        break;
      }
      const { leaderUs = 0, responseUs = 0 } = this.reactions;
      reactionUs = Math.max(reactionUs, leaderUs, this.showsTimeout(responseUs, true) ? responseUs : 0);
    }
    return { reactionUs, recovers: false };
  }

  /** Whether the length of an outage reflects a timeout of the servers, and not that of the clients. */
  private showsTimeout(outageUs: Microseconds, recovers: boolean): boolean {
    if (outageUs < SHORTEST_OUTAGE_US) return false;
    if (this.operations === null) return true;
    // A client that gives up a blocked operation may get a response to its next one, although no server has reacted.
    const longestTimerUs = Math.max(0, ...this.timerDelays.values());
    const outlastsTimers = outageUs > MOST_TICKS * longestTimerUs;
    return recovers && !(this.operations.hasGivenUp && outlastsTimers);
  }

  /** Returns the kinds of link failure at the leader during which every client gets responses. */
  private *cutLinks(timeoutUs: Microseconds): Interruptible<readonly PersistentFault[]> {
    const { simulation } = this;
    const tolerated: PersistentFault[] = [];
    for (const kind of this.hasClients ? (['link-cut', 'one-way-cut'] as const) : []) {
      const { leader } = this;
      if (leader === null) break;
      const others = replicasOf(this.scenario, simulation).filter((node) => node !== leader);
      const trials =
        kind === 'link-cut'
          ? others.slice(0, 2).map(
              (other) =>
                [
                  [leader, other],
                  [other, leader],
                ] as const,
            )
          : [others.map((other) => [other, leader] as const)];
      let isTolerated = true;
      for (const links of trials) {
        this.inject(() => {
          for (const [from, to] of links) simulation.block(from, to);
        });
        // Operations may succeed until the cut is noticed.
        yield* this.wait(2 * timeoutUs);
        this.inject(() => {});
        isTolerated &&= yield* this.waitUntil(() => this.allClientsProgress, STALL_TIMEOUTS * timeoutUs);
        this.inject(() => {
          for (const [from, to] of links) simulation.unblock(from, to);
        });
        yield* this.wait(timeoutUs);
      }
      if (isTolerated) tolerated.push(kind);
    }
    return tolerated;
  }

  private get isLeaderless(): boolean {
    return this.reported.size > 0 && !this.reported.has('role');
  }

  private get hasClients(): boolean {
    return this.scenario.clients.count > 0;
  }

  /** Several operations are required, because a cluster may serve reads while it cannot serve writes. */
  private get allClientsProgress(): boolean {
    if (this.operations?.haveRecovered === false) return false;
    return this.simulation.clients.every((client) => (this.completed.get(client) ?? 0) >= 3);
  }

  /** Whether the protocol says that it cannot do without a replica. A lucky trial does not contradict that. */
  private get isMeantToStop(): boolean {
    const { protocol, options } = this.scenario;
    return protocol.stopsWithoutReplica?.(options, replicasOf(this.scenario, this.simulation).length) === true;
  }

  /**
   * Whether no client got a response in the second half of the time since the latest fault. A few reads may succeed
   * before every client waits for a write. A protocol with `progressDespite` says itself whether it may stop.
   */
  private get hasStoppedServing(): boolean {
    if (!this.hasClients || this.scenario.protocol.progressDespite !== undefined) return false;
    return this.lastResponseUs < (this.sinceUs + this.simulation.now()) / 2;
  }

  private get leader(): NodeId | null {
    return currentLeader(this.simulation, this.scenario.protocol.leaderRole!);
  }

  /** The median delay of the servers' timers that fired. */
  private typicalTimerUs(): Microseconds {
    const medianUs = median([...this.firedTimers].map((name) => this.timerDelays.get(name) ?? 0));
    // A short delay is more likely a polling interval than a timeout.
    return Math.max(medianUs, DEFAULT_PROFILE.timeoutUs / 2);
  }

  private inject(fault: () => void): void {
    this.sinceUs = this.simulation.now();
    this.reactions = {};
    this.completed.clear();
    this.operations?.noteFault();
    this.recent = [];
    this.restarted = null;
    this.isRunning &&= this.run.intervene(this.sinceUs, fault);
  }

  private restart(node: NodeId): void {
    this.inject(() => this.simulation.restart(node));
    this.restarted = { node, syncs: 0 };
  }

  private *wait(durationUs: Microseconds): Interruptible<void> {
    yield* this.waitUntil(() => false, durationUs);
  }

  private *waitUntil(condition: () => boolean, limitUs = LONGEST_WAIT_US): Interruptible<boolean> {
    const { simulation } = this;
    const untilUs = simulation.now() + limitUs;
    const most = MOST_EVENTS[capabilitiesOf(this.scenario.protocol).reachesRealWorld ? 'external' : 'other'];
    for (let events = 1; this.isRunning && events <= most && simulation.now() < untilUs; events += 1) {
      if (condition()) return true;
      this.isRunning = this.run.advance() && !this.costWatch?.isCostlyAt(simulation.now(), this.run.work);
      if (!capabilitiesOf(this.scenario.protocol).runsExecutables || events % EVENTS_A_TURN === 0) this.sampleTimers();
      if (events % EVENTS_A_TURN === 0) yield 'events';
    }
    return false;
  }

  private sampleTimers(): void {
    const { simulation, timerDelays } = this;
    for (const server of simulation.servers) {
      for (const { name, active, deadline } of simulation.timersOf(server)) {
        const delayUs = deadline - simulation.now();
        const isIdle = this.idleUs !== null && delayUs > this.idleUs;
        if (active && !isIdle) timerDelays.set(name, Math.max(timerDelays.get(name) ?? 0, delayUs));
      }
    }
  }

  private noteVotes(leader: NodeId): void {
    const sent = new Set(this.recent.filter(({ from }) => from === leader).map(({ type }) => type));
    // Scores accumulate over all elections, because in a single election a rival's request can look like a vote.
    for (const type of new Set(
      this.recent.filter(({ to, from }) => to === leader || from === leader).map(({ type }) => type),
    ))
      this.votes.set(type, (this.votes.get(type) ?? 0) + (sent.has(type) ? -1 : 1));
    this.deciding = this.delivered;
    this.recent = [];
  }

  private observedVotes(): readonly string[] {
    const votes = [...this.votes.keys()].filter(
      (type) => this.votes.get(type)! > 0 && this.messages.get(type) === false,
    );
    return votes.sort((a, b) => Number(a === this.deciding) - Number(b === this.deciding));
  }

  private listener(): Listener {
    const isServer = (node: NodeId) => node < this.scenario.nodes.length;
    const elapsedUs = () => this.simulation.now() - this.sinceUs;
    const note = (names: Map<string, boolean>, name: string) => void names.set(name, names.get(name) || this.isHealthy);
    const onWrite = (_node: NodeId, name: string) => note(this.writes, name);
    let sender: NodeId | null = null;
    const onEnd = (client: NodeId, outcome: ClientOperation['outcome']) =>
      this.operations?.noteEnd({ ...this.invoked.get(client)!, outcome, endedUs: this.simulation.now() });
    const onResponse = (client: NodeId, outcome: 'ok' | 'fail') => {
      const { invokedUs } = this.invoked.get(client)!;
      onEnd(client, outcome);
      this.costWatch?.noteResponse();
      this.lastResponseUs = this.simulation.now();
      if (this.isHealthy) this.responsesUs.push(this.simulation.now() - invokedUs);
      if (invokedUs < this.sinceUs) return;
      this.reactions.responseUs ??= elapsedUs();
      this.completed.set(client, (this.completed.get(client) ?? 0) + 1);
    };
    return {
      onSend: (from, to, { type }) => {
        if (!isServer(from) || !isServer(to) || from === to) return;
        note(this.messages, type);
        this.recent.push({ from, to, type });
      },
      onObservation: (_node, observation) => {
        const { kind } = observation;
        this.usesReports ||= isReported(observation);
        if (this.observable.includes(kind)) this.reported.add(kind);
      },
      onCell: onWrite,
      onAppend: (node, name) => {
        onWrite(node, name);
        if (this.isHealthy && name === this.scenario.protocol.replicatedLog) this.appenders.add(node);
      },
      // An external program stores all its keys in one map. Keys that contain a number are too specific for a trigger.
      onMap: (node, name, key) =>
        onWrite(
          node,
          capabilitiesOf(this.scenario.protocol).runsExecutables && !/\d/.test(String(key)) ? String(key) : name,
        ),
      onDurable: (node) => {
        if (node === this.restarted?.node) this.restartSyncs = Math.max(this.restartSyncs, ++this.restarted.syncs);
      },
      onTimeout: (node, timer) => {
        if (isServer(node)) this.firedTimers.add(timer);
      },
      onRole: (node, { role }) => {
        this.hasElections ||= CONTENDING_ROLES.includes(role);
        if (role !== this.scenario.protocol.leaderRole) return;
        this.hasLeader = true;
        this.noteVotes(node);
        this.reactions.leaderUs ??= elapsedUs();
      },
      onSuspect: () => {
        this.reactions.suspicionUs ??= elapsedUs();
      },
      onInvoke: (client, invocation) => {
        const invokedUs = this.simulation.now();
        this.invoked.set(client, { ...invocation, client, invokedUs, outcome: null, endedUs: null });
      },
      onDeliver: (from, _to, { type }) => {
        sender = from;
        this.delivered = type;
      },
      onOk: (client) => {
        if (this.isHealthy && sender !== null) this.responders.add(sender);
        onResponse(client, 'ok');
      },
      onFail: (client) => onResponse(client, 'fail'),
      onInfo: (client) => onEnd(client, 'info'),
    };
  }
}

function occurrences(names: ReadonlyMap<string, boolean>): Profile['messages'] {
  const having = (isFrequent: boolean) => [...names.keys()].filter((name) => names.get(name) === isFrequent);
  return { frequent: having(true), rare: having(false) };
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}
