// Clients whose histories reveal errors and can be checked quickly. Durations are multiples of the protocol's timeout.
import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import type { Document } from '../../../core/scenario/index.ts';
import { findWorkload } from '../../../core/scenario/registry.ts';
import type { Draws } from '../../../core/sim/random/draws.ts';
import type { WorkloadDefinition } from '../../../core/workloads/workload.ts';
import type { BaseScenario } from './base-scenario.ts';
import type { Timing } from './timing.ts';

export interface ClientContext {
  readonly draws: Draws;
  readonly time: Timing;
  readonly base: BaseScenario;
  /** The expected response time of a healthy cluster, in timeouts. */
  readonly response: number;
}

/** Returns the section `clients`. */
export type ClientPattern = (context: ClientContext) => Document;

/**
 * A few slow clients whose writes accumulate instead of overwriting each other, so any later read reveals a lost write.
 * With few writes, a node that has missed some of them can still become leader.
 */
export const slowClients: ClientPattern = (context) => {
  const { draws, time } = context;
  const workload = randomWorkload(context, ({ model }) => (model.growth === undefined ? 1 : 10));
  return {
    ...common(context, workload, 0.3, 1.2),
    ...(workload.model.growth === undefined && withMoreReads(context, workload, [1, 1, 2])),
    count: draws.pick([2, 3, 3, 5]),
    rate: time.rate(0.4, 4),
    keys: keysOf(draws, workload, 1),
    ask: draws.pick(['sticky', 'any']),
  };
};

/** Like `slowClients`, but with enough operations for a fault that affects only some of them. */
export const steadyClients: ClientPattern = (context) => ({
  ...slowClients(context),
  count: 3,
  rate: context.time.rate(2, 4),
});

/** Clients that mostly read, and keep asking every server, including a deposed leader. */
export const readingClients: ClientPattern = (context) => {
  const { draws, time } = context;
  const workload = randomWorkload(context, preferringFirst(context));
  const mayGiveUp = toleratesUnknownOutcomes(workload) && capabilitiesOf(context.base.scenario.protocol).isDeclared;
  return {
    ...common(context, workload, 0.3, 1),
    ...withMoreReads(context, workload, [2, 4]),
    ...(mayGiveUp && draws.chance(0.5) && { retry: { attempts: 1 } }),
    count: draws.pick([4, 6, 6]),
    rate: time.rate(3, 6),
    keys: keysOf(draws, workload, 1),
    ask: draws.pick(['any', 'any', 'nearest']),
  };
};

/** Clients that read more than they write, and soon try another server. They never give an operation up. */
export const roamingClients: ClientPattern = (context) => {
  const { draws, time } = context;
  const workload = randomWorkload(context, preferringFirst(context));
  return {
    ...common(context, workload, 0.2, 0.8),
    ...withMoreReads(context, workload, [1, 2, 4]),
    count: draws.pick([4, 5]),
    rate: time.rate(2, 5),
    keys: keysOf(draws, workload, 1),
    ask: 'any',
  };
};

/** The phases of `periodicWriters`. */
export const WRITING_CYCLE = { mixed: 0.6, readOnly: 2.8 } as const;

/** Clients that ask every server, and write only in short bursts. The log is idle in between. */
export const periodicWriters: ClientPattern = (context) => {
  const { draws, time } = context;
  const workload = randomWorkload(context, (each) => (hasReads(each) ? 100 : 1));
  const { mixed, readOnly } = WRITING_CYCLE;
  return {
    ...common(context, workload, 0.08, 0.2),
    ...withMoreReads(context, workload, [2, 4]),
    ...withPhases(context, { mixed: time.exactly(mixed), readOnly: time.exactly(readOnly) }),
    // Two leaders overlap only briefly, so a client must find the new one quickly.
    retry: { backoff: time.range(0.02, 0.1) },
    count: 4,
    rate: time.rate(6, 10),
    keys: keysOf(draws, workload, 1),
    ask: 'any',
  };
};

/** Enough operations to fill batches and pipelines, and to trigger snapshots. */
export const busyClients: ClientPattern = (context) => {
  const { draws, time } = context;
  const workload = randomWorkload(context, preferringFirst(context));
  return {
    ...common(context, workload, 0.15, 1),
    count: draws.pick([2, 3, 5]),
    rate: time.rate(3, 15),
    keys: keysOf(draws, workload, draws.pick([1, 2, 4])),
    ask: draws.pick(['sticky', 'any']),
  };
};

/** Enough writes to make a server rotate its files, on enough keys that a lost write is read before it is replaced. */
export const heavyClients: ClientPattern = (context) => {
  const { draws, time } = context;
  const workload = randomWorkload(context, preferringFirst(context));
  return {
    ...common(context, workload, 1, 2),
    count: draws.pick([3, 5]),
    rate: time.rate(8, 20),
    keys: keysOf(draws, workload, draws.pick([4, 8])),
    ask: 'sticky',
  };
};

/** Clients that try many servers within a liveness bound, and do not overload a healthy cluster. */
export const persistentClients: ClientPattern = (context) => {
  const { draws, time } = context;
  const workload = randomWorkload(context, preferringFirst(context));
  return {
    ...common(context, workload, 0.4, 0.6),
    count: draws.pick([1, 2, 3]),
    rate: time.rate(capabilitiesOf(context.base.scenario.protocol).isDeclared ? 1 : 3, 12),
    keys: keysOf(draws, workload, draws.pick([1, 2, 4])),
    ask: capabilitiesOf(context.base.scenario.protocol).isDeclared ? draws.pick(['sticky', 'any']) : 'sticky',
  };
};

/** Like `persistentClients`, but so frequent that a write is nearly always in flight. */
export const constantClients: ClientPattern = (context) => ({
  ...persistentClients(context),
  count: 3,
  rate: context.time.rate(4, 7),
});

/** Clients that write each key only a few times, so that later writes do not repair it. */
export const scatteredClients: ClientPattern = (context) => ({
  ...persistentClients(context),
  count: 3,
  rate: context.time.rate(3, 8),
  keys: context.draws.pick([4, 8, 16]),
});

/** Clients that ask every server, and only read for longer than a failover takes, between very few writes. */
export const mostlyReadingClients: ClientPattern = (context) => {
  const { draws, time } = context;
  const usualWeight = preferringFirst(context);
  const workload = randomWorkload(context, (each) => usualWeight(each) * (hasReads(each) ? 100 : 1));
  return {
    ...common(context, workload, 0.2, 0.5),
    ...withPhases(context, { mixed: time.random(0.1, 0.4), readOnly: time.random(1.5, 3) }),
    count: draws.pick([3, 4]),
    rate: time.rate(2, 5),
    keys: keysOf(draws, workload, 1),
    ask: 'any',
  };
};

/** Clients that are idle for several timeouts between short bursts of operations. */
export const burstyClients: ClientPattern = (context) => ({
  ...busyClients(context),
  ...withPhases(context, { mixed: context.time.random(0.3, 1.5), idle: context.time.random(1.5, 5) }),
});

/** Clients that all update one key at once, each through any server, and then read it. */
export const contendingClients: ClientPattern = (context) => {
  const { draws, time } = context;
  const workload = randomWorkload(context, preferringFirst(context));
  return {
    ...common(context, workload, 0.5, 1.2),
    ...withPhases(context, { oneKey: time.random(0.3, 1), readOnly: time.random(0.2, 0.6) }),
    count: draws.pick([3, 4, 5]),
    rate: time.rate(8, 20),
    keys: keysOf(draws, workload, 1),
    ask: 'any',
  };
};

/** Clients that ask every server, so that a leader keeps getting writes after it has lost its followers. */
export const impatientClients: ClientPattern = (context) => {
  const { draws, time } = context;
  const workload = randomWorkload(context, preferringFirst(context));
  return {
    ...common(context, workload, 0.15, 0.5),
    count: 6,
    rate: time.rate(4, 12),
    keys: keysOf(draws, workload, draws.pick([4, 8])),
    ask: 'any',
  };
};

/** Maelstrom's clients follow their own schedule. */
function withPhases({ base }: ClientContext, phases: Document): Document {
  return base.sets('clients', 'maelstrom') ? {} : { phases };
}

function hasReads({ mix, model }: WorkloadDefinition): boolean {
  return Object.keys(mix).some((name) => model.operations[name]?.readOnly);
}

/** The timeout is between `low` and `high`, but long enough for a healthy cluster to respond. */
function common(
  { time, base, response }: ClientContext,
  workload: WorkloadDefinition,
  low: number,
  high: number,
): Document {
  // A client that does not retry loses the outcome of every operation that times out.
  const least = (capabilitiesOf(base.scenario.protocol).isDeclared ? 1.5 : 3) * response;
  return {
    workload: workload.name,
    timeout: time.random(Math.max(low, least), Math.max(high, least)),
    retry: { backoff: time.range(0.08, 0.35) },
  };
}

/**
 * Transactions need several keys. With only one key, every transaction involves just one node, and most transactions
 * conflict.
 */
function keysOf(draws: Draws, { model }: WorkloadDefinition, usual: number): number {
  return model.perKey ? usual : draws.pick([3, 4, 6]);
}

/** @param weights the ratios of reads to other operations to choose from */
function withMoreReads(
  { base, draws }: ClientContext,
  { mix, model }: WorkloadDefinition,
  weights: readonly number[],
): Document {
  const { unsupportedOperations = [] } = base.scenario.protocol;
  const operations = Object.keys(mix).filter((name) => !unsupportedOperations.includes(name));
  const reads = operations.filter((name) => model.operations[name]?.readOnly);
  if (reads.length === 0) return {};
  const weight = draws.pick(weights) * (operations.length - reads.length || 1);
  return { mix: Object.fromEntries(operations.map((name) => [name, reads.includes(name) ? weight : 1])) };
}

function randomWorkload({ base, draws }: ClientContext, weightOf: (workload: WorkloadDefinition) => number) {
  const { protocol, clients } = base.scenario;
  // Keep the scenario's workload if the user has set it, or has set a mix, which belongs to one workload. Also keep it
  // for an external program, which may not implement the other workloads in `protocol.workloads`.
  if (capabilitiesOf(protocol).runsExecutables || base.sets('clients', 'workload') || base.sets('clients', 'mix'))
    return clients.workload!;
  const workloads = protocol.workloads.map((name) => findWorkload(base.registry, name)!);
  return draws.weighted(workloads.map((workload) => [workload, weightOf(workload)] as const));
}

/** Gives the protocol's default workload as much weight as all the others together. */
function preferringFirst({ base }: ClientContext) {
  const { workloads } = base.scenario.protocol;
  return ({ name }: WorkloadDefinition) => (name === workloads[0] ? Math.max(1, workloads.length - 1) : 1);
}

/** Operations with unknown outcomes are cheap to check only if later writes overwrite them. */
export function toleratesUnknownOutcomes({ model }: WorkloadDefinition): boolean {
  return model.perKey && model.growth === undefined && Object.values(model.operations).some((each) => each.overwrites);
}
