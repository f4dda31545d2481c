// Describes a scenario's servers and services to the engine.

import { hasUserClasses } from '../protocol/built-in.ts';
import type { Lie } from '../sim/lie.ts';
import { IDLE } from '../sim/membership.ts';
import type { Capacity, NodePlan } from '../sim/node-plan.ts';
import type { ServerPlan } from './cluster-plan.ts';
import type { Scenario } from './scenario.ts';
import { rolesPlayed } from './sections/topology.ts';
import { classOf } from './server-classes.ts';
import { startRoleOf } from './start-role.ts';

const knownOptions = new WeakMap<Scenario, Readonly<Record<string, unknown>>>();

/**
 * Returns the servers' options as one object that all runs of a scenario share. The object is built property by
 * property, because V8 may give each spread copy a different hidden class, which slows every option lookup.
 */
function serverOptions(scenario: Scenario): Readonly<Record<string, unknown>> {
  const known = knownOptions.get(scenario);
  if (known !== undefined) return known;
  const options: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(scenario.options)) options[name] = value;
  // A protocol without clients may have its own option with this name.
  options['model'] ??= scenario.clients.workload?.model ?? null;
  if (scenario.clients.maelstrom !== undefined) options['hasMaelstromClients'] = true;
  knownOptions.set(scenario, options);
  return options;
}

export function optionsFor(scenario: Scenario, { name, role }: ServerPlan): Readonly<Record<string, unknown>> {
  const [ofRole, own] = [scenario.roleOptions?.[role ?? ''], scenario.nodeOptions?.[name]];
  return (ofRole ?? own) === undefined ? serverOptions(scenario) : { ...serverOptions(scenario), ...ofRole, ...own };
}

export function serverPlans(scenario: Scenario): readonly NodePlan[] {
  const copies = hasUserClasses(scenario.protocol);
  return scenario.nodes.map((server, index) => serverPlan(scenario, server, index, copies));
}

function serverPlan(scenario: Scenario, server: ServerPlan, index: number, copies: boolean): NodePlan {
  const { name, role, joins = false } = server;
  const { protocol, options } = scenario;
  const own = classOf(scenario, role);
  if (own === undefined) throw new Error(`${protocol.name} has no class for the role ${role}`);
  const start = joins ? IDLE : (role ?? startRoleOf(scenario));
  const plays = [...rolesPlayed(scenario, server, index), ...regionsOf(scenario, name)];
  const lies = (protocol.lies ?? {}) as Readonly<Record<string, Lie>>;
  const capacity = (protocol.capacity?.({ ...options, ...scenario.nodeOptions?.[name] }) ?? {}) as Capacity;
  return {
    ...{ name, role: start, plays, node: own, options: optionsFor(scenario, server), capacity, lies, joins, copies },
    isClient: scenario.clients.from?.includes(name) ?? false,
  };
}

export function servicePlans({ protocol }: Scenario): readonly NodePlan[] {
  return Object.entries(protocol.services ?? {}).map(([name, node]) => ({
    name,
    role: name,
    plays: [name],
    node,
    options: {},
    copies: hasUserClasses(protocol),
  }));
}

/**
 * Returns the regions of a node or client. For the purpose of selecting fault targets, a region is treated like a fixed
 * role.
 */
export function regionsOf({ regions = {} }: Scenario, name: string): readonly string[] {
  return Object.keys(regions).filter((region) => regions[region]!.includes(name));
}
