import { hostOf } from '../plugin/host-of.js';
import { hasUserClasses } from '../protocols/kit/built-in.js';
import { clientNames } from '../scenario/client-names.js';
import type { LinkRule, Scenario } from '../scenario/scenario.js';
import { rolesPlayed, type ServerPlan } from '../scenario/sections/cast.js';
import { classOf, contactedServers } from '../scenario/server-classes.js';
import { startRoleOf } from '../scenario/start-role.js';
import type { Lie } from '../sim/byzantine.js';
import type { Listener } from '../sim/listening/listener.js';
import { IDLE } from '../sim/membership.js';
import type { NodeId } from '../sim/message.js';
import type { LinkOptions } from '../sim/network/link.js';
import type { Capacity } from '../sim/process/work.js';
import { exponential } from '../sim/random/distributions.js';
import { Simulation } from '../sim/simulation.js';
import type { NodePlan, SimulationPlan } from '../sim/simulation-plan.js';
import type { World } from '../sim/world.js';
import { Choices } from '../workloads/choices.js';
import { Client, type Contacts } from '../workloads/client.js';
import { CommandClient } from '../workloads/command-client.js';
import { MaelstromClient, scheduleOf } from '../workloads/maelstrom/client.js';
import { OpenClient } from '../workloads/open-client.js';
import { pluginOf } from './host-plugin.js';
import { StepClient } from './steps/step-client.js';

/** Builds the simulation of one run: its servers, clients and links. */
export function simulationOf(
  scenario: Scenario,
  seed: number,
  plan: {
    readonly listeners: (world: World) => readonly Listener[];
    readonly onFault: (entry: number) => void;
    readonly onStart: () => void;
    readonly strict: boolean;
    readonly freezes?: boolean;
    readonly hashPayloads: boolean;
    readonly contacts?: Contacts;
    readonly direct?: SimulationPlan['direct'];
  },
): Simulation {
  const copies = hasUserClasses(scenario.protocol);
  const servers = scenario.nodes.map((node, index) => serverPlan(scenario, node, index, copies));
  const services = servicePlans(scenario, copies);
  const names = [...servers.map(({ name }) => name), ...clientNames(scenario), ...services.map(({ name }) => name)];
  const link = linkOptions(scenario, names, names.length - services.length);
  const clients = clientPlans(scenario, contactedServers(scenario), link, plan.contacts);
  return new Simulation({
    seed: String(seed),
    servers,
    clients,
    services,
    connections: scenario.protocol.links === 'connections',
    link,
    disk: scenario.disk,
    clocks: scenario.clocks,
    start: scenario.run.start,
    listeners: plan.listeners,
    onFault: plan.onFault,
    onStart: plan.onStart,
    strict: plan.strict,
    freezes: plan.freezes ?? false,
    hashPayloads: plan.hashPayloads,
    ...(plan.direct === undefined ? {} : { direct: plan.direct }),
  });
}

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
    ...pluginOf(protocol).startPlanOf?.(scenario, server),
  };
}

function servicePlans({ protocol: { services = {} } }: Scenario, copies: boolean): readonly NodePlan[] {
  return Object.entries(services).map(([name, node]) => ({
    name,
    role: name,
    plays: [name],
    node,
    options: {},
    copies,
  }));
}

/**
 * Returns the regions of a node or client. For the purpose of selecting fault targets, a region is treated like a fixed
 * role.
 */
function regionsOf({ regions = {} }: Scenario, name: string): readonly string[] {
  return Object.keys(regions).filter((region) => regions[region]!.includes(name));
}

/** Returns the servers that a client may contact, sorted by distance for `ask: nearest`. */
function serversOf(
  client: number,
  { clients: { ask }, nodes }: Scenario,
  servers: readonly NodeId[],
  link: (from: number, to: number) => LinkOptions,
): readonly NodeId[] {
  if (typeof ask === 'object') return servers.filter((server) => ask.includes(nodes[server]!.name));
  if (ask !== 'nearest') return servers;
  const distance = (server: NodeId) => link(client, server).latency.mean;
  return [...servers].sort((a, b) => distance(a) - distance(b) || a - b);
}

function clientPlans(
  scenario: Scenario,
  servers: readonly NodeId[],
  link: (from: number, to: number) => LinkOptions,
  contacts: Contacts | undefined,
): NodePlan[] {
  const { clients, protocol } = scenario;
  const { workload } = clients;
  if (workload === null) return [];
  const choices = new Choices(clients);
  const answers = protocol.replyQuorum?.(servers.length) ?? 1;
  const isDated = protocol.datesRequests === true;
  const isOpen = clients.isOpen === true;
  const gap = isOpen ? exponential({ min: 0, mean: Math.round(1_000_000 / clients.ratePerSecond!) }) : undefined;
  const schedule = clients.maelstrom && scheduleOf(clients, servers.length);
  const generated = schedule ? MaelstromClient : isOpen ? OpenClient : Client;
  const usual = clients.commands !== undefined ? CommandClient : generated;
  return clientNames(scenario).map((name, index) => ({
    name,
    role: 'client',
    plays: regionsOf(scenario, name),
    sendsTimestamps: isDated,
    isNeverDuplicated: hostOf(protocol).usesDrivers,
    node: index < (clients.stepClients ?? 0) ? StepClient : usual,
    options: {
      ...{ plan: clients, workload, choices, answers, isDated, index, gap, schedule, contacts },
      servers: serversOf(scenario.nodes.length + index, scenario, servers, link),
    },
  }));
}

/**
 * Returns a function that computes the options of a link from the network defaults, the latency between its regions,
 * and the first matching rule. Links with equal options share one object.
 * @param end the ID of the first external service. Links to services never duplicate messages, because services cannot
 * detect duplicates.
 */
export function linkOptions(
  { network }: Scenario,
  names: readonly string[],
  end: number,
): (from: number, to: number) => LinkOptions {
  const { links, between = [] } = network;
  const distances = [network, ...between.map(({ latency }) => ({ ...network, latency: latency! }))];
  const options = distances.map((distance) => [distance, ...links.map((rule) => ({ ...distance, ...rule }))]);
  const toServices: LinkOptions = { ...network, duplicate: 0 };
  return (from, to) => {
    if (from >= end || to >= end) return toServices;
    const isOfLink = (rule: LinkRule) => matches(rule, names[from]!, names[to]!);
    return options[between.findIndex(isOfLink) + 1]![links.findIndex(isOfLink) + 1]!;
  };
}

function matches(rule: LinkRule, from: string, to: string): boolean {
  return (rule.from === null || rule.from.includes(from)) && (rule.to === null || rule.to.includes(to));
}
