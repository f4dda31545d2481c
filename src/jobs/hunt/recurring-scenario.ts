// Scenarios with recurring faults. Durations are multiples of the timeout that the probe observed.
import { converged } from '../../checkers/liveness/converged.js';
import { progress } from '../../checkers/liveness/progress.js';
import { usualWithinUs } from '../../checkers/liveness/property.js';
import { findLiveness } from '../../checkers/liveness/registry.js';
import { faultOf } from '../../faults/traits.js';
import type { PersistentFault, ProtocolDefinition } from '../../protocols/kit/definition.js';
import type { Document } from '../../scenario/index.js';
import { recoveryAllowanceUs } from '../../scenario/recovery-allowance.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Draws } from '../../sim/random/draws.js';
import type { BaseScenario } from './base-scenario.js';
import { isScripted, isTolerated, mayExceedLimit } from './fault-entries.js';
import type { PatternContext } from './fault-patterns.js';
import { oneOffFaults } from './one-off-faults.js';
import { nodesWith, randomClocks, randomPercentage, survives } from './one-off-scenario.js';
import { DEFAULT_PROFILE, type Profile } from './profile.js';
import { inUs, randomOptions } from './random-options.js';
import type { Strategy } from './strategies.js';
import { Timing } from './timing.js';

/** The time that a cluster gets to recover, in timeouts. */
const RECOVERY = 8;
/**
 * A correct protocol is sometimes slow to recover, for example after repeated split votes. A stall is therefore
 * reported only if it lasts this many times longer than the bound.
 */
const CONFIRMATION = 4;

export interface RecurringPlan {
  readonly base: BaseScenario;
  /** The parts of the protocol definition that may be varied. */
  readonly protocol: ProtocolDefinition;
  readonly profile: Profile;
  readonly strategy: Strategy;
}

/** Returns a scenario without liveness expectations; see `withLiveness`. */
export function recurringScenario(draws: Draws, plan: RecurringPlan): Document {
  const { base, protocol, profile, strategy } = plan;
  const time = new Timing(draws, profile.timeoutUs);
  const checksLiveness = strategy.liveness !== 'none';
  // The probe has shown what the protocol tolerates only for its default options.
  const keepsOptions =
    base.scenario.preset !== undefined ||
    (strategy.liveness === 'throughout' && draws.chance(0.5)) ||
    (['persistent', 'throughout'].includes(strategy.liveness) && protocol.progressDespite === undefined);
  const options = keepsOptions
    ? {}
    : effective(
        {
          ...randomOptions(draws, protocol, checksLiveness, false),
          ...smallestLimits(draws, protocol, checksLiveness),
        },
        base,
      );
  const from = profile.startupUs / profile.timeoutUs;
  const length =
    strategy.liveness === 'throughout'
      ? 4 * RECOVERY
      : checksLiveness
        ? draws.logBetween(3, 12)
        : draws.logBetween(10, 24);
  const lastFixedUs = Math.max(
    0,
    ...base.scenario.faults.map(({ timing }) => (timing.kind === 'at' ? timing.at.min : 0)),
  );
  const forUs = base.fixedRun.forUs ?? time.us(Math.max(from + length, lastFixedUs / profile.timeoutUs + 2));
  const clients =
    protocol.workloads.length === 0 ? null : draws.weighted(strategy.clients)({ draws, time, base, profile });
  const environment = base.complete({
    protocol: options,
    nodes: randomNodes(draws, plan),
    ...(clients !== null && { clients }),
    ...(checksLiveness ? reliableHardware(draws) : randomHardware(draws, time, protocol)),
    run: { for: inUs(forUs), settle: time.exactly(3) },
    expect: { eventually: [] },
  });
  const servers = base.serversOf(environment);
  const context: PatternContext = {
    draws,
    time,
    protocol,
    profile,
    replicas: servers.filter(
      (name) => protocol.countedRole === undefined || !/^\D{2}/.test(name) || name.startsWith(protocol.countedRole),
    ),
    leader: profile.hasLeader ? (protocol.leaderRole ?? null) : null,
    from,
    until: forUs / profile.timeoutUs,
  };
  const entries = [
    ...strategy.faults.flatMap(([pattern, probability]) => (draws.chance(probability) ? pattern(context) : [])),
    ...(strategy.liveness === 'none' && draws.chance(0.15) ? scaledOneOffFaults(context, plan, options, servers) : []),
  ].filter((entry) => isTolerated(entry, protocol) && !mayExceedLimit(entry, protocol));
  const document = pinClients(environment, context.replicas, base);
  return strategy.liveness === 'persistent'
    ? withPersistentFaults(document, entries, context, plan)
    : withFaults(document, entries, plan);
}

/** Sets some counts to their minimum. A batch size of one, for example, splits one step of a protocol into many. */
function smallestLimits(
  draws: Draws,
  { options, runsPrograms }: ProtocolDefinition,
  checksLiveness: boolean,
): Document {
  if (runsPrograms || checksLiveness) return {};
  const limits = Object.entries(options).flatMap(([name, field]) => {
    return field.kind === 'count' && (field.default ?? 0) >= 8 && draws.chance(0.4)
      ? [[name, Math.max(1, field.atLeast ?? 1)]]
      : [];
  });
  return Object.fromEntries(limits);
}

/** Omits options that apply only with a different value of another option. */
function effective(options: Document, { scenario }: BaseScenario): Document {
  const all = { ...scenario.options, ...options };
  const applies = (name: string) =>
    Object.entries(scenario.protocol.options[name]!.onlyWith ?? {}).every(([other, values]) =>
      values.includes(all[other] as string),
    );
  return Object.fromEntries(Object.entries(options).filter(([name]) => applies(name)));
}

/** In the smallest cluster, the fewest faults are needed to affect a quorum. */
function randomNodes(draws: Draws, { protocol, strategy }: RecurringPlan): unknown {
  if (protocol.tolerates !== undefined) return protocol.nodes;
  if (strategy.liveness === 'none')
    return nodesWith(
      draws.weighted([
        [3, 16],
        [4, 1],
        [5, 3],
      ]),
      draws,
      protocol,
    );
  return draws.weighted([
    [3, 3],
    [5, 1],
  ]);
}

function randomHardware(draws: Draws, time: Timing, protocol: ProtocolDefinition): Document {
  const isUnreliable = survives(protocol, 'network');
  // Without link faults, latency must stay well below the timeout.
  const latency = draws.weighted<unknown>([
    [time.range(0.004, 0.02), 4],
    [time.range(0.004, 0.08), 3],
    [time.range(0.004, 0.3), isUnreliable ? 2 : 0],
    [{ lognormal: { median: time.exactly(0.02), p99: time.exactly(1.2) } }, isUnreliable ? 1 : 0],
  ]);
  const sync = draws.weighted([
    [time.range(0.0004, 0.004), 3],
    [time.range(0.004, 0.04), 3],
    [time.range(0.02, 0.12), 2],
  ]);
  return {
    network: {
      latency,
      ...(isUnreliable && draws.chance(0.25) && { loss: randomPercentage(draws) }),
      ...(isUnreliable && draws.chance(0.3) && { duplicate: randomPercentage(draws) }),
    },
    disk: { sync },
    ...randomClocks(draws, protocol),
  };
}

/** With constant delays, only the protocol's own randomness can break a tie. */
function reliableHardware(draws: Draws): Document {
  return draws.chance(0.15)
    ? { network: { latency: '3ms' }, disk: { sync: '0s' } }
    : { network: { latency: '1..5ms' } };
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
  const keep = protocol.tolerates === undefined ? {} : { keep: 'majority' };
  const recurring = entries.filter((entry) => !isScripted(entry)).map((entry) => ({ ...entry, ...keep }));
  // A nemesis that the user has chosen stays as it is.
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
  const options = base.load(document).scenarios[0]?.options ?? base.scenario.options;
  const kinds = protocol.progressDespite?.(options) ?? profile.progressDespite;
  const most = protocol.tolerates?.(replicas.length, options) ?? Math.floor((replicas.length - 1) / 2);
  // The user's own faults may already use up what the protocol tolerates.
  if (kinds.length === 0 || base.scenario.faults.length > 0 || base.scenario.nemesis !== null)
    return withFaults(document, entries, plan);
  // A protocol that replaces failed nodes instead of outvoting them must finish one repair before the next failure.
  const needsRepair = protocol.roles !== undefined || protocol.tolerates !== undefined;
  const count = needsRepair || protocol.progressDespite === undefined ? Math.min(1, most) : most;
  const persistent = Array.from({ length: count }, () => {
    const at = needsRepair ? until + RECOVERY : draws.between(from, until - 0.1);
    const target = leader !== null && draws.chance(0.6) ? leader : draws.pick(replicas);
    return persistentFault(draws.pick(kinds), target, context).map((fault) => ({
      at: time.exactly(at),
      ...fault,
      for: 'forever',
    }));
  })
    .flat()
    .filter((entry) => isTolerated(entry, protocol));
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

function persistentFault(
  kind: PersistentFault,
  target: string,
  { draws, replicas, protocol }: PatternContext,
): readonly Document[] {
  switch (kind) {
    case 'minority-down':
      return [protocol.workloads.length > 0 && draws.chance(0.25) ? { isolate: target } : { crash: target }];
    case 'link-cut':
      return [
        {
          partition: [
            [target],
            [replicas.includes(target) ? draws.pick(replicas.filter((name) => name !== target)) : 'any'],
          ],
        },
      ];
    case 'one-way-cut':
      return [{ block: { from: 'all', to: target } }];
  }
}

/**
 * Returns two versions of a scenario with liveness expectations. They differ only in how long the cluster may stall, so
 * a seed that passes the short version need not run in the long one.
 */
export function withLiveness(document: Document, scenario: Scenario, { base, profile, strategy }: RecurringPlan) {
  const { protocol, clients, faults, options } = scenario;
  const promised = [...(protocol.promisesEventually?.(options) ?? protocol.liveness)];
  const persistent = faults.filter(({ lasts }) => lasts === 'forever');
  // A node that is up but cut off does not catch up.
  const isPartlyCut = persistent.some((entry) => faultOf(entry).cutsLinks);
  const hasFullReplicas =
    protocol.replicatedLog !== null && protocol.roles === undefined && promised.includes(progress.name);
  const properties = [...new Set([...promised, ...(hasFullReplicas ? [converged.name] : [])])]
    .map((name) => findLiveness(name, protocol)!)
    .filter(({ needsClients }) => !needsClients || (clients.count > 0 && clients.untilUs == null))
    // A protocol's own properties may not make allowance for nodes that never return.
    .filter(({ name }) => persistent.length === 0 || protocol.monitors?.[name] === undefined)
    .filter(({ name }) => !isPartlyCut || name === progress.name);
  const boundUs = Math.max(
    Math.ceil((RECOVERY * profile.timeoutUs) / 100_000) * 100_000,
    recoveryAllowanceUs(scenario),
    ...properties.map(usualWithinUs),
  );
  const version = (factor: number): Document => {
    const withinUs = boundUs * factor;
    const { settleUs } = base.fixedRun;
    const eventually = properties.map(({ name, value = true }) => {
      const after = strategy.liveness === 'throughout' && name === progress.name ? 'anytime' : 'settle';
      return { [name]: value, within: inUs(after === 'anytime' ? 2 * boundUs : withinUs), after };
    });
    return {
      ...document,
      run: { ...(document.run as Document), settle: inUs(settleUs ?? withinUs + boundUs / 8) },
      expect: { ...(document.expect as Document), eventually: (settleUs ?? withinUs) < withinUs ? [] : eventually },
    };
  };
  const { settleUs } = base.fixedRun;
  if (settleUs !== null)
    return { short: null, long: version(Math.max(1, Math.min(CONFIRMATION, Math.floor(settleUs / boundUs)))) };
  return { short: version(1), long: version(CONFIRMATION) };
}
