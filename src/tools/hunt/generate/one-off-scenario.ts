// Scenarios with a few faults that each fire once.
import { progress } from '../../../core/checkers/liveness/progress.ts';
import { verbOfSection } from '../../../core/faults/traits.ts';
import type { ProtocolDefinition } from '../../../core/protocol/definition.ts';
import type { Document } from '../../../core/scenario/index.ts';
import { findWorkload } from '../../../core/scenario/registry.ts';
import type { Draws } from '../../../core/sim/random/draws.ts';
import type { BaseScenario } from './base-scenario.ts';
import { oneOffFaults } from './one-off-faults.ts';
import { effective, inUs, randomOptions } from './random-options.ts';

/** The fraction of scenarios with a reliable network and a settle phase that is long enough to check liveness. */
const WITH_LIVENESS = 0.2;
const WITH_EVENTS = 0.5;
/** The fraction of scenarios that use `nemesis: hostile`. */
const WITH_NEMESIS = 0.15;
/** The fraction of scenarios in which the roles in `scalableRoles` have several nodes. */
const SEVERAL_OF_A_ROLE = 0.25;
/** The lengths of the fault phase, for a protocol that decides once and for any other. */
const QUICK_RUN = { shortestUs: 200_000, longestUs: 1_500_000 } as const;
const USUAL_RUN = { shortestUs: 800_000, longestUs: 3_000_000 } as const;
const CLUSTER_SIZES = [
  [3, 60],
  [4, 10],
  [5, 25],
  [2, 5],
] as const;

/** @param protocol the parts of the protocol definition that may be varied */
export function oneOffScenario(draws: Draws, base: BaseScenario, protocol: ProtocolDefinition): Document {
  const { fixed, scenario, limits } = base;
  // The fixed deadline allows for the recovery from generated faults only.
  const checksLiveness = draws.chance(WITH_LIVENESS) && limits === null;
  const isQuick = decidesOnce(protocol);
  const { shortestUs, longestUs } = isQuick ? QUICK_RUN : USUAL_RUN;
  const drawnUs = draws.logBetween(shortestUs, longestUs);
  const leastUs = limits?.leastForUs ?? (base.needsMoreThan(longestUs) ? scenario.run.forUs : 0);
  const forUs = Math.max(drawnUs, leastUs);
  // Randomly chosen options would override the options of a preset.
  const options = scenario.preset === undefined ? effective(randomOptions(draws, protocol, checksLiveness), base) : {};
  const document = base.complete({
    protocol: options,
    nodes: nodesWith(draws.weighted(CLUSTER_SIZES), draws, protocol),
    ...(base.generatesClients && { clients: randomClients(draws, base, checksLiveness) }),
    network: checksLiveness ? { latency: '1..5ms' } : randomNetwork(draws, protocol, isQuick),
    disk: { sync: checksLiveness ? '100us..1ms' : randomSync(draws) },
    ...randomClocks(draws, protocol),
    run: { for: inUs(forUs), ...(checksLiveness ? { settle: '2100ms' } : { settle: '300ms', ...base.fixedTimeScale }) },
    expect: checksLiveness ? {} : { eventually: [] },
  });
  // A nemesis respects the protocol's limit on simultaneous failures, but an explicit list of faults does not.
  const isLimited = protocol.tolerates !== undefined;
  const mayHaveNemesis = fixed.nemesis === undefined && !limits?.useTolerance;
  const hasNemesis = mayHaveNemesis && (isLimited || (!isQuick && draws.chance(WITH_NEMESIS)));
  const nemesis = hasNemesis ? { nemesis: 'hostile' } : {};
  if (hasNemesis && !isLimited) return { ...document, ...nemesis };
  const tolerated = base.faultsOf(protocol);
  // A late written fault must not draw the generated ones away from a single decision, which comes early.
  const spreadUs = isQuick && limits !== null ? drawnUs : forUs;
  const context = {
    protocol,
    reliesOnClocks: base.reliesOnClocks(options),
    servers: base.serversOf(document),
    forUs: base.fixedRun.forUs ?? Math.round(spreadUs),
    faults: isLimited ? tolerated.filter(({ disables, cutsLinks }) => !disables && !cutsLinks) : tolerated,
    timeScale: 1,
  };
  const faults = oneOffFaults(draws, context, draws.chance(WITH_EVENTS));
  const isDegraded = checksLiveness && survives(protocol, 'network') && draws.chance(0.7);
  return {
    ...document,
    ...nemesis,
    faults: [...base.fixedFaults, ...(isDegraded ? [degradedNetwork(draws)] : []), ...faults],
  };
}

/** Whether the protocol makes a single decision, without clients. The runs of such a protocol can be short. */
export function decidesOnce({ workloads, ballots }: ProtocolDefinition): boolean {
  return workloads.length === 0 && ballots !== undefined;
}

function randomClients(
  draws: Draws,
  { scenario: { protocol }, fixed, registry }: BaseScenario,
  checksLiveness: boolean,
): Document {
  const { workloads, unsupportedOperations = [] } = protocol;
  const workload = draws.chance(0.5) ? workloads[0]! : draws.pick(workloads);
  const operations = Object.keys(findWorkload(registry, workload)?.mix ?? {}).filter(
    (f) => !unsupportedOperations.includes(f),
  );
  // Fixed client settings may conflict with a generated mix of operations.
  const isMixed = fixed.clients === undefined && operations.length > 1 && draws.chance(0.3);
  const often = draws.pick(operations);
  const mix = isMixed ? { mix: Object.fromEntries(operations.map((f) => [f, f === often ? 20 : 1])) } : {};
  return {
    workload,
    ...mix,
    count: draws.weighted([
      [1, 1],
      [2, 3],
      [3, 3],
      [5, 2],
      [8, 1],
    ]),
    // With few writes, a lagging node catches up quickly and can become leader.
    rate: `${Math.round(draws.logBetween(2, 200))}/s`,
    keys: draws.weighted([
      [1, 3],
      [2, 2],
      [4, 1],
    ]),
    // Clients that retry before a response can arrive would overload even a healthy cluster.
    timeout: inUs(draws.logBetween(checksLiveness ? 200_000 : 20_000, 300_000)),
    ...clientBehavior(draws, protocol, checksLiveness),
  };
}

/** Chooses the number of nodes per role. A role keeps its declared count unless the definition allows others. */
export function nodesWith(
  count: number,
  draws: Draws,
  { roles, countedRole, scalableRoles = [] }: ProtocolDefinition,
): unknown {
  if (roles === undefined || countedRole === undefined || !draws.chance(SEVERAL_OF_A_ROLE)) return count;
  const others = Object.entries(roles).filter(([role]) => role !== countedRole);
  const counts = others.map(([role, usual]) => [role, scalableRoles.includes(role) ? draws.pick([2, 3]) : usual]);
  return { ...Object.fromEntries(counts), [countedRole]: count };
}

/**
 * Varies client behaviour. With the defaults, clients stay with one server and rarely give up, and their later writes
 * overwrite the effects of faults.
 */
function clientBehavior(draws: Draws, { liveness }: ProtocolDefinition, checksLiveness: boolean): Document {
  const roaming = draws.chance(0.3) ? { ask: 'any' } : {};
  if (checksLiveness) {
    const stops = liveness.some((name) => name !== progress.name) && draws.chance(0.4);
    return { ...roaming, ...(stops ? { until: 'settle', keys: draws.pick([4, 50]) } : {}) };
  }
  return {
    ...roaming,
    ...(draws.chance(0.15) ? { retry: { attempts: draws.pick([1, 2, 3]) } } : {}),
    ...(draws.chance(0.1) ? { hedge: inUs(draws.logBetween(1000, 19_000)) } : {}),
  };
}

/** Whether a protocol tolerates the disturbances that a `network` or `clocks` section sets for the whole run. */
export function survives({ survives }: ProtocolDefinition, section: 'network' | 'clocks'): boolean {
  return survives.includes(verbOfSection(section));
}

function randomNetwork(draws: Draws, protocol: ProtocolDefinition, isQuick: boolean): Document {
  if (!survives(protocol, 'network'))
    return {
      latency: draws.weighted([
        ['1..5ms', 3],
        ['1..20ms', 1],
        ['5..30ms', 1],
      ]),
    };
  const latency = draws.weighted<unknown>([
    ['1..5ms', isQuick ? 1 : 3],
    ['1..20ms', isQuick ? 1 : 2],
    ['1..100ms', 4],
    [{ lognormal: { median: '5ms', p99: '300ms' } }, 2],
  ]);
  return {
    latency,
    ...(draws.chance(isQuick ? 0.8 : 0.5) ? { loss: randomPercentage(draws) } : {}),
    ...(draws.chance(0.4) ? { duplicate: randomPercentage(draws) } : {}),
    ...(draws.chance(0.1) ? { fifo: true } : {}),
  };
}

export function randomPercentage(draws: Draws): string {
  return `${draws.logBetween(1, 25).toFixed(1)}%`;
}

function randomSync(draws: Draws): string {
  return draws.weighted([
    ['100us..1ms', 4],
    ['0s', 1],
    ['1..10ms', 3],
    ['5..30ms', 2],
  ]);
}

export function randomClocks(draws: Draws, protocol: ProtocolDefinition): Document {
  const isOff = survives(protocol, 'clocks') && draws.chance(0.3);
  return isOff ? { clocks: { offset: '-200..200ms', drift: '-5000..5000ppm' } } : {};
}

/**
 * Generates network settings that stay degraded until the settle phase begins. Liveness is checked only after that
 * point.
 */
function degradedNetwork(draws: Draws): Document {
  const loss = draws.chance(0.5) ? { loss: randomPercentage(draws) } : {};
  return {
    at: '0s',
    [verbOfSection('network')]: { from: 'all', to: 'all' },
    delay: `0s..${inUs(draws.logBetween(10_000, 150_000))}`,
    ...loss,
  };
}
