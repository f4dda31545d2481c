import type { Microseconds } from '../sim/message.js';
import type { Distribution } from '../sim/random/distribution.js';
import type { ClientsPlan } from '../workloads/workload.js';
import { defaultOf } from './fields/leaf.js';
import { CLIENT_FIELDS } from './fields/table.js';
import type { Scenario } from './scenario.js';
import type { ProtocolChoice } from './sections/topology.js';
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
  { latency, between = [] }: Scenario['network'],
  choice: ProtocolChoice | null,
): ClientsPlan {
  const isWritten = written?.kind === 'map' && valueAt(written, 'timeout') !== null;
  // A system and the programs in `from` have timeouts of their own.
  if (isWritten || clients.count === 0 || clients.from !== undefined || choice?.systems !== undefined) return clients;
  return { ...clients, timeoutUs: defaultTimeoutUs([latency, ...between.flatMap((rule) => rule.latency ?? [])]) };
}
