import type { ClusterState } from '../../metrics/timeline/timeline.ts';
import { clientNames } from '../../scenario/client-names.ts';
import { linkOptions } from '../../scenario/link-options.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { Distribution } from '../../sim/random/distribution.ts';
import type { ObservedRun } from '../observed-run.ts';

/** Estimates from the settings. Without faults, none is longer than a round trip at the default latency. */
interface RoundTrips {
  /** On the links of the leader, or on all links between servers if there is none. */
  readonly ofServersUs: Microseconds;
  /** What the active faults add to that. */
  readonly extraUs: Microseconds;
  /** A client waits for its own links, and for those between the servers. */
  readonly ofClientUs: Microseconds;
}

type TimeOf = (from: NodeId, to: NodeId) => Microseconds;

export function roundTripsIn(
  { scenario, episodes }: ObservedRun,
  { members, terms, faults }: ClusterState,
): RoundTrips {
  const awaitedBy = (senders: readonly NodeId[], timeOf: TimeOf): Microseconds => {
    const times = senders
      .flatMap((one) =>
        members.filter((other) => other !== one).map((other) => timeOf(one, other) + timeOf(other, one)),
      )
      .sort((a, b) => a - b);
    // A transaction waits for its slowest participant, and other protocols for about half of the servers.
    return times.at(scenario.protocol.transactions === undefined ? Math.ceil(times.length / 2) - 1 : -1) ?? 0;
  };
  const delays = new Map<string, Microseconds>();
  const delayOf: TimeOf = (from, to) => delays.get(`${from} ${to}`) ?? 0;
  for (const { entry, cut } of faults.map(({ id }) => episodes[id]!)) {
    const delayUs = (entry.modifiers.delay as Distribution | undefined)?.mean ?? 0;
    for (const [from, to] of cut) delays.set(`${from} ${to}`, Math.max(delayUs, delayOf(from, to)));
  }
  const names = [...scenario.nodes.map(({ name }) => name), ...clientNames(scenario)];
  const linkOf = linkOptions(scenario, names, names.length);
  const latencyOf: TimeOf = (from, to) => linkOf(from, to).latency.mean;
  const defaultUs = 2 * scenario.network.latency.mean;
  const leaders = terms.length === 0 ? members : terms.map(({ node }) => node);
  const clients = [...names.keys()].slice(scenario.nodes.length) as NodeId[];
  const ofServersUs = Math.min(defaultUs, awaitedBy(leaders, latencyOf));
  return {
    ofServersUs,
    extraUs: awaitedBy(leaders, delayOf),
    ofClientUs: Math.max(ofServersUs, Math.min(defaultUs, awaitedBy(clients, latencyOf))),
  };
}
