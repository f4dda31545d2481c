// Scenarios with recurring faults. Durations are multiples of the timeout that the probe observed.

import type { Field } from '../../../core/options/fields.ts';
import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import type { PersistentFault, ProtocolDefinition } from '../../../core/protocol/definition.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Draws } from '../../../core/sim/random/draws.ts';
import type { BaseScenario } from './base-scenario.ts';
import {
  countsTowardsLimit,
  isOperatorCommand,
  isScripted,
  isTolerated,
  makesFaulty,
  mayExceedLimit,
} from './fault-entries.ts';
import { clientClockJumps } from './fault-patterns.ts';
import { FAR_DELAY, farReplicaLinks, randomHardware, reliableHardware, slowDisks } from './hardware.ts';
import { RECOVERY } from './liveness.ts';
import { oneOffFaults } from './one-off-faults.ts';
import { decidesOnce, nodesWith } from './one-off-scenario.ts';
import type { PatternContext } from './pattern.ts';
import { DEFAULT_PROFILE, type Profile, probedNodes, repairsInTurn } from './profile.ts';
import { affordableLength, type Budget, randomBudget, withCooldowns } from './programs/budget.ts';
import { hasCostlySeeds } from './programs/cost.ts';
import { stoppableNodes } from './programs/observations.ts';
import { canTakeEffect, throughAnyServer, withFirstFault, withToleratedEnd } from './programs/triggers.ts';
import { effective, inUs, randomOptions } from './random-options.ts';
import type { Strategy } from './strategies/strategy.ts';
import { Timing } from './timing.ts';

export interface RecurringPlan {
  readonly base: BaseScenario;
  /** The parts of the protocol definition that may be varied. */
  readonly protocol: ProtocolDefinition;
  readonly profile: Profile;
  readonly strategy: Strategy;
}

/** The smallest cluster that keeps a majority without two of its nodes. */
const TOLERATES_TWO = 5;

/** Returns a scenario without liveness expectations; see `withLiveness`. */
export function recurringScenario(draws: Draws, plan: RecurringPlan): Document {
  const { base, protocol, profile, strategy } = plan;
  const time = new Timing(draws, profile.timeoutUs, profile.programs !== undefined);
  const budget = profile.programs !== undefined && hasCostlySeeds(protocol, profile) ? randomBudget(draws) : null;
  const checksLiveness = strategy.liveness !== 'none';
  // The probe's results are valid only for the configuration that was probed.
  const reliesOnProbe =
    checksLiveness && protocol.progressDespite === undefined && (strategy.liveness !== 'healed' || draws.chance(0.5));
  const needsOwnOptions = base.limits?.needOwnSettings || base.limits?.needOwnOptions;
  // Randomly chosen options would override the options of a preset.
  const keepsOptions = reliesOnProbe || (checksLiveness && needsOwnOptions) || base.scenario.preset !== undefined;
  const options = keepsOptions ? {} : effective(chosenOptions(draws, plan), base);
  const from = profile.startupUs / profile.timeoutUs;
  const wanted = runLength(draws, plan);
  // A stall can be seen during the fault phase only if that phase outlasts the bound.
  const length =
    budget === null || strategy.liveness === 'throughout'
      ? wanted
      : Math.min(wanted, affordableLength(budget, profile));
  const lastFixedUs = Math.max(
    0,
    ...base.scenario.faults.map(({ timing }) => (timing.kind === 'at' ? timing.at.min : 0)),
  );
  const drawnUs = time.us(Math.max(from + length, lastFixedUs / profile.timeoutUs + 2));
  const forUs = base.fixedRun.forUs ?? Math.max(drawnUs, base.limits?.leastForUs ?? 0);
  const isReliable =
    checksLiveness ||
    strategy.needsFastHardware === true ||
    (strategy.prefersFastHardware === true && draws.chance(0.75));
  const hardware = strategy.hasSlowDisks
    ? slowDisks(draws, time.ofHardware, protocol, profile)
    : isReliable
      ? reliableHardware(draws)
      : randomHardware(draws, time.ofHardware, protocol, profile);
  const delay = hardware.delay + (strategy.hasFarReplica ? FAR_DELAY : 0);
  const response = profile.responseUs / profile.timeoutUs + delay * (time.ofHardware.timeoutUs / time.timeoutUs);
  const clients = base.generatesClients ? draws.weighted(strategy.clients)({ draws, time, base, response }) : null;
  const environment = base.complete({
    protocol: options,
    nodes: losesSeveral(plan) ? TOLERATES_TWO : reliesOnProbe ? probedNodes(protocol) : randomNodes(draws, plan),
    ...(clients !== null && { clients }),
    ...hardware.sections,
    run: { for: inUs(forUs), settle: time.exactly(3), ...(delay > 0 && base.fixedTimeScale) },
    expect: { eventually: [] },
  });
  const servers = base.serversOf(environment);
  const context: PatternContext = {
    draws,
    time,
    protocol,
    profile,
    replicas: base.replicasOf(environment),
    stoppable: stoppableNodes({ nodes: base.clusterOf(environment), run: base.scenario.run }),
    leader: profile.hasLeader ? (protocol.leaderRole ?? null) : null,
    from,
    until: forUs / profile.timeoutUs,
  };
  const drawn = [
    ...strategy.faults.flatMap(([pattern, probability]) => (draws.chance(probability) ? pattern(context) : [])),
    ...clientClockJumps(context),
    ...(strategy.liveness === 'none' && draws.chance(0.15) ? scaledOneOffFaults(context, plan, options, servers) : []),
  ]
    .map((entry) => withToleratedEnd(entry, context))
    .filter(
      (entry) =>
        isTolerated(entry, protocol) &&
        !mayExceedLimit(entry, protocol) &&
        !(base.limits?.useTolerance && makesFaulty(entry, protocol)) &&
        canTakeEffect(entry, profile, servers.length),
    );
  const entries = profile.programs === undefined ? drawn : forPrograms(drawn, context, strategy, budget);
  const placed = pinClients(spreadClients(environment, entries, context, plan), context.replicas, base);
  const document = strategy.hasFarReplica ? withFarReplica(placed, context, base) : placed;
  return strategy.liveness === 'persistent'
    ? withPersistentFaults(document, entries, context, plan)
    : withFaults(document, entries, plan);
}

/** Makes the entries likely to fire, but not too often. */
function forPrograms(
  drawn: readonly Document[],
  context: PatternContext,
  { liveness }: Strategy,
  budget: Budget | null,
): readonly Document[] {
  // An empty scenario is drawn again, and an added crash would not be a routine operation.
  if (drawn.length === 0 || liveness === 'throughout') return drawn;
  const entries = withFirstFault(
    drawn.map((entry) => throughAnyServer(entry, context)),
    context,
  );
  return budget === null ? entries : withCooldowns(entries, budget, context);
}

/** The length of the fault phase, in timeouts. */
function runLength(draws: Draws, { protocol, strategy: { liveness, length } }: RecurringPlan): number {
  if (length !== undefined) return draws.logBetween(...length);
  if (liveness === 'throughout') return 4 * RECOVERY;
  return liveness !== 'none' || decidesOnce(protocol) ? draws.logBetween(3, 12) : draws.logBetween(10, 24);
}

function chosenOptions(draws: Draws, { protocol, strategy: { liveness, varies } }: RecurringPlan): Document {
  const checksLiveness = liveness !== 'none';
  const random = randomOptions(draws, protocol, checksLiveness, false);
  if (varies === undefined || draws.chance(0.2))
    return checksLiveness
      ? withoutBottlenecks(random, protocol)
      : { ...random, ...smallestLimits(draws, protocol, 0.4) };
  if (varies === 'limits') return withoutBottlenecks(smallestLimits(draws, protocol, 0.8), protocol);
  return Object.fromEntries(
    Object.entries(random).filter(([name]) => ['flag', 'choice'].includes(protocol.options[name]!.kind)),
  );
}

/**
 * Omits options with which a correct protocol may miss a liveness bound: a tiny fraction of its usual chunk size, for
 * example, or a lower probability of success.
 */
function withoutBottlenecks(chosen: Document, { options }: ProtocolDefinition): Document {
  const slows = (field: Field, value: unknown) =>
    field.kind === 'share' || (field.kind === 'count' && (value as number) < (field.default ?? 0) / 64);
  return Object.fromEntries(Object.entries(chosen).filter(([name, value]) => !slows(options[name]!, value)));
}

/**
 * Sets some counts to their minimum. A batch size of one, for example, splits one step of a protocol into many.
 *
 * @param probability the probability of changing each count; it is slightly lower for a count that enables a feature
 */
function smallestLimits(draws: Draws, protocol: ProtocolDefinition, probability: number): Document {
  if (capabilitiesOf(protocol).runsExecutables) return {};
  const { options } = protocol;
  const limits = Object.entries(options).flatMap(([name, field]) => {
    return field.kind === 'count' &&
      (field.default ?? 8) >= 8 &&
      draws.chance(probability * (field.default === null ? 0.625 : 1))
      ? [[name, Math.max(1, field.atLeast ?? 1)]]
      : [];
  });
  return Object.fromEntries(limits);
}

/** A detector must notice every crash, so its scenarios keep several nodes down. A majority stays up, in case it needs one. */
function losesSeveral({ protocol, strategy, profile }: RecurringPlan): boolean {
  const isResizable = !repairsInTurn(protocol) && !hasCostlySeeds(protocol, profile);
  return protocol.isDetector === true && strategy.liveness === 'persistent' && isResizable;
}

/** In the smallest cluster, the fewest faults are needed to affect a quorum. */
function randomNodes(draws: Draws, { protocol, strategy }: RecurringPlan): unknown {
  if (protocol.tolerates !== undefined) return probedNodes(protocol);
  if (strategy.liveness !== 'none') return draws.pick(strategy.sizes ?? [3, 3, 3, 5]);
  return nodesWith(draws.pick(strategy.sizes ?? [3, 3, 3, 3, 3, 3, 3, 5]), draws, protocol);
}

/**
 * Gives each server its own client, if every server is known to serve requests. Otherwise, clients would move on to the
 * healthy servers and hide a server that never recovers. This applies only to programs, whose clients do not retry and
 * therefore stay with one server.
 */
function spreadClients(
  document: Document,
  entries: readonly Document[],
  { replicas }: PatternContext,
  { base, protocol, profile, strategy }: RecurringPlan,
): Document {
  const isFixed = ['ask', 'count', 'maelstrom', 'from'].some((field) => base.sets('clients', field));
  const keepsServers = base.fixedFaults.length === 0 && !entries.some(isOperatorCommand);
  const applies =
    strategy.liveness === 'healed' && profile.allServe && !capabilitiesOf(protocol).isDeclared && keepsServers;
  if (!applies || isFixed || base.fixed.nemesis !== undefined || replicas.length !== probedNodes(protocol))
    return document;
  return { ...document, clients: { ...(document.clients as Document), count: replicas.length, ask: 'nearest' } };
}

/** With `ask: nearest`, gives each client its own nearest server, which it keeps asking even after a leader change. */
function pinClients(document: Document, replicas: readonly string[], base: BaseScenario): Document {
  const { ask, count } = (document.clients ?? {}) as Document;
  if (ask !== 'nearest' || base.sets('clients', 'ask') || base.sets('network', 'links')) return document;
  const links = Array.from({ length: count as number }, (_, index) => {
    return { from: `c${index + 1}`, to: replicas[index % replicas.length], latency: '100..500us' };
  });
  return { ...document, network: { ...(document.network as Document), links } };
}

/** If the user has placed the nodes, they keep their distances. */
function withFarReplica(document: Document, { draws, time, replicas }: PatternContext, base: BaseScenario): Document {
  const isPlaced =
    base.fixed.regions !== undefined || ['links', 'latency'].some((field) => base.sets('network', field));
  if (isPlaced || replicas.length < 2) return document;
  const network = document.network as { readonly links?: readonly Document[] };
  const far = farReplicaLinks(draws, time.ofHardware, replicas, base.serversOf(document));
  return { ...document, network: { ...network, links: [...(network.links ?? []), ...far] } };
}

function scaledOneOffFaults(
  { draws, time, until }: PatternContext,
  { base, protocol }: RecurringPlan,
  options: Document,
  servers: readonly string[],
) {
  const timeScale = time.timeoutUs / DEFAULT_PROFILE.timeoutUs;
  const context = {
    protocol,
    servers,
    timeScale,
    faults: base.faultsOf(protocol),
    forUs: time.us(Math.max(until / 2, until - 6)),
    reliesOnClocks: base.reliesOnClocks(options),
  };
  return oneOffFaults(draws, context, true);
}

function withFaults(document: Document, entries: readonly Document[], { base, protocol }: RecurringPlan): Document {
  const faults = [...base.fixedFaults, ...entries.filter(isScripted)];
  const recurring = entries
    .filter((entry) => !isScripted(entry))
    .map((entry) => (countsTowardsLimit(entry, protocol) ? { ...entry, keep: 'majority' } : entry));
  // If the user has chosen a nemesis, it is not changed.
  const nemesis = base.fixed.nemesis === undefined && recurring.length > 0 ? { nemesis: recurring } : {};
  return { ...document, ...(faults.length > 0 && { faults }), ...nemesis };
}

/** Adds faults that never heal, to as many nodes as the protocol tolerates. */
function withPersistentFaults(
  document: Document,
  entries: readonly Document[],
  context: PatternContext,
  plan: RecurringPlan,
): Document {
  const { draws, time, replicas, leader, from, until } = context;
  const { base, protocol, profile } = plan;
  // The user's permanent faults take this turn, so that some scenarios check the recovery from them.
  if (base.limits?.mustActAlone) return document;
  const { dependsOnLastReplica, failsInLast, losesLeader } = plan.strategy;
  const sparesLastReplica = dependsOnLastReplica === true && replicas.length > 1;
  const options = base.load(document).scenarios[0]?.options ?? base.scenario.options;
  const kinds = protocol.progressDespite?.(options) ?? profile.progressDespite;
  const most = protocol.tolerates?.(replicas.length, options) ?? Math.floor((replicas.length - 1) / 2);
  // The user's own faults may already disable as many nodes as the protocol tolerates.
  const mayBeDamaged = base.scenario.faults.length > 0 && !base.limits?.leaveNoDamage;
  if (kinds.length === 0 || mayBeDamaged || base.scenario.nemesis !== null) return withFaults(document, entries, plan);
  const needsRepair = repairsInTurn(protocol);
  const isKnownToTolerate = protocol.progressDespite !== undefined || losesSeveral(plan);
  const count = needsRepair || !isKnownToTolerate ? Math.min(1, most) : most;
  let candidates = sparesLastReplica ? replicas.slice(0, -1) : replicas;
  const persistent = Array.from({ length: count }, () => {
    const at = needsRepair
      ? until + RECOVERY
      : draws.between(failsInLast === undefined ? from : until - failsInLast, until - 0.1);
    const hitsLeader = leader !== null && !sparesLastReplica && (losesLeader === true || draws.chance(0.6));
    const target = hitsLeader ? leader : draws.pick(candidates);
    candidates = candidates.filter((candidate) => candidate !== target);
    return { at: time.exactly(at), ...persistentFault(draws.pick(kinds), target, context), for: 'forever' };
  }).filter((entry) => isTolerated(entry, protocol));
  if (!needsRepair) return addFaults(withFaults(document, entries, plan), persistent);
  if (base.fixedRun.forUs !== null) return withFaults(document, entries, plan);
  const earlier = entries.map((entry) =>
    isScripted(entry) ? entry : { ...entry, between: ['0s', time.exactly(until * 0.7)] },
  );
  const run = { ...(document.run as Document), for: time.exactly(until + RECOVERY + 0.5) };
  return addFaults(withFaults({ ...document, run }, earlier, plan), persistent);
}

function addFaults(document: Document, faults: readonly Document[]): Document {
  return { ...document, faults: [...((document.faults as readonly Document[]) ?? []), ...faults] };
}

function persistentFault(kind: PersistentFault, target: string, { draws, time, protocol }: PatternContext): Document {
  if (kind === 'slow-network')
    return { link: { from: 'all-members', to: 'all-members' }, delay: time.random(0.6, 0.8) };
  if (kind === 'link-cut') return { partition: [[target], ['any']] };
  if (kind === 'one-way-cut') return { block: { from: 'all-members', to: target } };
  return protocol.workloads.length > 0 && draws.chance(0.25) ? { isolate: target } : { crash: target };
}
