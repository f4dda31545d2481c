import { SERVERS } from '../probes/constants.ts';
import { combinations, groupBy, nodeNames } from './collections.ts';
import { Disk } from './disk.ts';
import { type Fault, faultsOf } from './faults.ts';
import { type Flight, flightsOf } from './flights.ts';
import { Link } from './link.ts';
import { linkName } from './link-names.ts';
import { Machine } from './machine.ts';
import { messagesOf } from './messages.ts';
import { amount } from './quantities.ts';
import type { ProbeScenario } from './scenario.ts';
import type { Row, TraceEvent } from './trace.ts';

/** A run of the probe, as the laws see it. */
export interface Run {
  readonly scenario: ProbeScenario;
  readonly settleUs: number;
  readonly endUs: number;
  readonly faults: readonly Fault[];
  readonly servers: readonly Machine[];
  readonly clients: readonly Machine[];
  readonly disks: readonly Disk[];
  /** The messages of each link, in the order of sending. */
  readonly traffic: ReadonlyMap<Link, readonly Flight[]>;
  readonly flights: readonly Flight[];
}

export function runOf(scenario: ProbeScenario, trace: readonly TraceEvent[]): Run {
  const settleUs = amount(scenario.run.for);
  const endUs = settleUs + amount(scenario.run.settle);
  const rows = rowsOf(trace, endUs);
  const faults = faultsOf(scenario, rows);
  const servers = SERVERS.map((name) => new Machine(name, rows, faults, amount(scenario.protocol.cost)));
  const clients = nodeNames(scenario.clients.count, 'c').map((name) => new Machine(name, rows, faults, 0));
  const disks = servers.map((server) => new Disk(server, amount(scenario.disk.sync)));

  const machines = [...servers, ...clients];
  const pairs = combinations(machines, machines).filter(([sender, receiver]) => sender !== receiver);
  const links = pairs.map(([sender, receiver]) => new Link(scenario, sender, receiver, faults));
  const messages = groupBy(messagesOf(rows, faults), ({ sent }) => linkName(sent.event));
  const traffic = new Map(links.map((link) => [link, flightsOf(link, messages.get(link.name) ?? [])]));
  return { scenario, settleUs, endUs, faults, servers, clients, disks, traffic, flights: [...traffic.values()].flat() };
}

/** The last row has the kind `end`, so that a law can notice an event that never happened. */
function rowsOf(trace: readonly TraceEvent[], endUs: number): Row[] {
  const events = [...trace.filter(({ timeUs }) => timeUs <= endUs), { timeUs: endUs, kind: 'end' } as TraceEvent];
  return events.map((event, place) => ({ timeUs: event.timeUs, place, kind: event.kind, event }));
}
