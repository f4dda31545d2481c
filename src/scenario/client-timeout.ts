import type { Microseconds } from '../sim/message.js';
import type { Distribution } from '../sim/random/distribution.js';
import type { ClientsPlan } from '../workloads/workload.js';
import { defaultOf } from './fields/leaf.js';
import { CLIENT_FIELDS } from './fields/table.js';
import type { Scenario } from './scenario.js';
import type { ProtocolChoice, Topology } from './sections/topology.js';
import { type Tree, valueAt } from './text/tree.js';

/** A request needs one round trip to its server and up to two between servers. The fourth allows for variation. */
const ROUND_TRIPS = 4;

/** Returns the default `clients.timeout` on a network with these one-way latencies. */
export function defaultTimeoutUs(latencies: readonly Distribution[]): Microseconds {
  const fitted = latencies.map(({ mean }) => Math.round(ROUND_TRIPS * 2 * mean));
  return Math.max(defaultOf(CLIENT_FIELDS.timeout) as number, ...fitted);
}

/** Fits the default timeout to the network. `links` does not count, because one slow link would delay every failover. */
export function withFittedTimeout(
  clients: ClientsPlan,
  written: Tree | null,
  { latency, between = [], sites = {} }: Scenario['network'],
  choice: ProtocolChoice | null,
  topology: Topology | null,
): ClientsPlan {
  const isWritten = written?.kind === 'map' && valueAt(written, 'timeout') !== null;
  // A system and the programs in `from` have timeouts of their own.
  if (isWritten || clients.count === 0 || clients.from !== undefined || choice?.systems !== undefined) return clients;
  const home = Object.values(sites).find((members) => topology !== null && servesAlone(members, topology));
  const isAtHome = (ends: readonly string[] | null) => home === undefined || ends?.some((end) => home.includes(end));
  const needed = between.filter(({ from, to }) => isAtHome(from) && isAtHome(to));
  return { ...clients, timeoutUs: defaultTimeoutUs([latency, ...needed.flatMap((rule) => rule.latency ?? [])]) };
}

/** Whether a region has all the clients and a quorum, so that a distant server delays no request. */
function servesAlone(region: readonly string[], { protocol, options, servers, clients }: Topology): boolean {
  if (!protocol.progressDespite?.(options).includes('minority-down')) return false;
  const dispensable = protocol.tolerates?.(servers.length, options) ?? Math.floor((servers.length - 1) / 2);
  const distant = servers.filter(({ name }) => !region.includes(name));
  // The quorum must survive the loss of the leader, whose failover the timeout would lengthen.
  return distant.length < dispensable && clients.every((name) => region.includes(name));
}
