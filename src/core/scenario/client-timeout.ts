import type { Microseconds } from '../sim/message.ts';
import type { ClientsPlan } from '../workloads/workload.ts';
import { type Cluster, Distances, type Site } from './distances.ts';
import { defaultOf } from './fields/leaf.ts';
import { CLIENT_FIELDS } from './fields/table.ts';
import type { Scenario } from './scenario.ts';
import { type Tree, valueAt } from './text/tree.ts';

/** A request needs one round trip to its server and up to two between servers. The fourth allows for variation. */
const ROUND_TRIPS = 4;

const USUAL_TIMEOUT_US = defaultOf(CLIENT_FIELDS.timeout) as Microseconds;

/** Fits each client's default timeout to its requests. `links` does not count, because it describes exceptions. */
export function withFittedTimeout(
  clients: ClientsPlan,
  written: Tree | null,
  cluster: Cluster & Pick<Scenario, 'systems' | 'timeScale'>,
  names: readonly string[],
): ClientsPlan {
  const isWritten = written?.kind === 'map' && valueAt(written, 'timeout') !== null;
  // A system and the programs in `from` have timeouts of their own.
  if (isWritten || clients.count === 0 || clients.from !== undefined || cluster.systems !== undefined) return clients;
  const distances = new Distances({ ...cluster, network: { ...cluster.network, links: [] } });
  const betweenServersUs = distances.quorum > 1 ? distances.neededUs() : 0;
  const leastUs = USUAL_TIMEOUT_US * (cluster.timeScale?.factor ?? 1);
  const timeoutOf = (client: string, server: string) =>
    Math.round(Math.max(leastUs, ROUND_TRIPS * Math.max(betweenServersUs, distances.ofRequestUs(client, server))));
  const bySite = <Value>(nodes: readonly string[], compute: (name: string) => Value) => {
    const known = new Map<Site, Value>();
    return nodes.map((name) => known.getOrInsertComputed(distances.siteOf(name), () => compute(name)));
  };
  const servers = cluster.nodes.map(({ name }) => name);
  const timeoutsUs = bySite(names, (client) => bySite(servers, (server) => timeoutOf(client, server)));
  const distinct = new Set([...new Set(timeoutsUs)].flat());
  const timeoutUs = Math.max(...distinct);
  return {
    ...clients,
    timeoutUs,
    hasDefaultTimeout: true,
    ...(timeoutUs > USUAL_TIMEOUT_US && { hasScaledTimeout: true }),
    ...(distinct.size > 1 && { timeoutsUs }),
  };
}
