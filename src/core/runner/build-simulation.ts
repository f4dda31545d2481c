import { capabilitiesOf } from '../plugin/capabilities-of.ts';
import { clientNames } from '../scenario/client-names.ts';
import { linkOptions } from '../scenario/link-options.ts';
import { timerPhasesOf } from '../scenario/periods/periods.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { contactedServers } from '../scenario/server-classes.ts';
import { regionsOf, serverPlans, servicePlans } from '../scenario/server-plans.ts';
import type { Listener } from '../sim/listening/listener.ts';
import type { NodeId } from '../sim/message.ts';
import type { LinkOptions } from '../sim/network/link.ts';
import type { NodePlan } from '../sim/node-plan.ts';
import { exponential } from '../sim/random/distributions.ts';
import { Simulation } from '../sim/simulation.ts';
import type { SimulationPlan } from '../sim/simulation-plan.ts';
import type { World } from '../sim/world.ts';
import { Choices } from '../workloads/choices.ts';
import { Client, type Contacts } from '../workloads/client.ts';
import { CommandClient } from '../workloads/command-client.ts';
import { MaelstromClient, scheduleOf } from '../workloads/maelstrom/client.ts';
import { OpenClient } from '../workloads/open-client.ts';
import { pluginOf } from './plugin.ts';
import { StepClient } from './steps/step-client.ts';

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
  const servers = serverPlans(scenario).map((server, index) => {
    const startPlan = pluginOf(scenario.protocol).startPlanOf?.(scenario, scenario.nodes[index]!);
    return startPlan === undefined ? server : { ...server, ...startPlan };
  });
  const services = servicePlans(scenario);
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
    phases: timerPhasesOf(scenario, pluginOf(scenario.protocol).probe),
    listeners: plan.listeners,
    onFault: plan.onFault,
    onStart: plan.onStart,
    strict: plan.strict,
    freezes: plan.freezes ?? false,
    hashPayloads: plan.hashPayloads,
    ...(plan.direct === undefined ? {} : { direct: plan.direct }),
  });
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
    isNeverDuplicated: capabilitiesOf(protocol).usesDrivers,
    node: index < (clients.stepClients ?? 0) ? StepClient : usual,
    options: {
      ...{ plan: planOf(clients, index), workload, choices, answers, isDated, index, gap, schedule, contacts },
      timeoutsUs: clients.timeoutsUs?.[index],
      servers: serversOf(scenario.nodes.length + index, scenario, servers, link),
    },
  }));
}

/** Returns the plan with the longest timeout of one client. */
function planOf(clients: Scenario['clients'], index: number): Scenario['clients'] {
  const own = clients.timeoutsUs?.[index];
  return own === undefined ? clients : { ...clients, timeoutUs: Math.max(...own) };
}
