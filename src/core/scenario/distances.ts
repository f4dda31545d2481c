// Computes the mean round trips that a scenario's servers and clients wait for. Faults do not count.
import { majorityOf } from '../protocol/quorum.ts';
import type { Microseconds } from '../sim/message.ts';
import type { LinkOptions } from '../sim/network/link.ts';
import { answerOf } from './answers.ts';
import { linkOptions } from './link-options.ts';
import type { Scenario } from './scenario.ts';
import { drawnFrom, rolesPlayed } from './sections/topology.ts';

export type Cluster = Pick<Scenario, 'protocol' | 'options' | 'nodes' | 'network'>;

/** Numbers the groups of nodes that have the same latencies. */
export type Site = number;

export class Distances {
  /** The number of replicas that a response needs, including the one that responds. */
  readonly quorum: number;
  private readonly cluster: Cluster;
  private readonly replicas: readonly string[];
  /** The servers that are no replicas, such as a view service. */
  private readonly services: readonly string[];
  /** Nodes that the same rules name have the same latencies, so one of them stands for all in a large cluster. */
  private readonly firstOfSite: string[] = [];
  private readonly sitesByName = new Map<string, Site>();
  private readonly sitesByRules = new Map<string, Site>();
  private readonly linkOf: (from: Site, to: Site) => LinkOptions;
  /** Indexed by both sites, and filled on demand. */
  private readonly roundTripsUs: Microseconds[][] = [];

  constructor(cluster: Cluster) {
    const { protocol, nodes } = cluster;
    const replicas = new Set(drawnFrom({ protocol, servers: nodes }));
    this.cluster = cluster;
    this.linkOf = linkOptions(cluster, this.firstOfSite, Number.POSITIVE_INFINITY);
    this.replicas = [...replicas].map(({ name }) => name);
    this.services = nodes.filter((node) => !replicas.has(node)).map(({ name }) => name);
    this.quorum = Math.min(quorumOf(cluster, replicas.size), replicas.size);
  }

  /** The slowest round trip within the closest quorum and the services, also after the loss of a server or a region. */
  neededUs(): Microseconds {
    const regions = Object.values(this.cluster.network.sites ?? {});
    const losses = [[], ...this.onePerSite(this.replicas).map((name) => [name]), ...regions];
    if (this.cluster.protocol.timing?.isLeaderless) return this.neededByProposersUs(losses);
    return Math.max(...losses.map((lost) => this.neededWithoutUs(lost)));
  }

  /** The slowest round trip among a client, a server, and the nearest quorum of that server. */
  ofRequestUs(client: string, server: string): Microseconds {
    return this.slowestAmongUs([client, server, ...this.quorumNear(server, this.replicas)]);
  }

  siteOf(name: string): Site {
    return this.sitesByName.get(name) ?? this.addNode(name);
  }

  private addNode(name: string): Site {
    const { links, between = [] } = this.cluster.network;
    const rules = [...between, ...links].map(({ from, to }) => `${from?.includes(name)} ${to?.includes(name)}`).join();
    const site = this.sitesByRules.getOrInsert(rules, this.firstOfSite.length);
    this.firstOfSite[site] ??= name;
    this.roundTripsUs[site] ??= [];
    this.sitesByName.set(name, site);
    return site;
  }

  /** It is 0 for a loss that the protocol does not survive with any timeout. */
  private neededWithoutUs(lost: readonly string[]): Microseconds {
    const remaining = this.replicas.filter((name) => !lost.includes(name));
    const hasLostServices = this.services.length > 0 && this.services.every((name) => lost.includes(name));
    if (remaining.length < Math.max(1, this.quorum) || hasLostServices) return 0;
    const groups = this.onePerSite(remaining).map((leader) => this.quorumNear(leader, remaining));
    return Math.min(...groups.map((group) => this.slowestAmongUs([...group, ...this.services])));
  }

  /** Every proposer counts, because one that times out too soon keeps preempting the others. */
  private neededByProposersUs(losses: readonly (readonly string[])[]): Microseconds {
    const { protocol, options, nodes } = this.cluster;
    const { from, to, enough } = protocol.leastCluster!;
    const playing = (wanted: string | undefined) =>
      nodes.filter((node, index) => rolesPlayed(this.cluster, node, index).includes(wanted!)).map(({ name }) => name);
    const [proposers, acceptors] = [playing(from), playing(to)];
    const quorum = Math.min(enough(acceptors.length, options), acceptors.length);
    const waitsUs = losses.flatMap((lost) => {
      const remaining = acceptors.filter((name) => !lost.includes(name));
      const waitUs = (proposer: string) =>
        remaining.map((name) => this.roundTripUs(proposer, name)).sort((a, b) => a - b)[quorum - 1] ?? 0;
      return this.onePerSite(proposers.filter((name) => !lost.includes(name))).map(waitUs);
    });
    return Math.max(0, ...waitsUs);
  }

  private quorumNear(server: string, replicas: readonly string[]): readonly string[] {
    const byDistance = replicas.toSorted((a, b) => this.roundTripUs(server, a) - this.roundTripUs(server, b));
    return byDistance.slice(0, this.quorum);
  }

  private slowestAmongUs(names: readonly string[]): Microseconds {
    const sites = new Set<Site>();
    let slowestUs = 0;
    for (const name of new Set(names)) {
      const site = this.siteOf(name);
      // The second node of a site also meets its own site here.
      for (const earlier of sites) slowestUs = Math.max(slowestUs, this.betweenSitesUs(site, earlier));
      sites.add(site);
    }
    return slowestUs;
  }

  private roundTripUs(one: string, other: string): Microseconds {
    return one === other ? 0 : this.betweenSitesUs(this.siteOf(one), this.siteOf(other));
  }

  private betweenSitesUs(one: Site, other: Site): Microseconds {
    const fromOneUs = this.roundTripsUs[one]!;
    fromOneUs[other] ??= this.linkOf(one, other).latency.mean + this.linkOf(other, one).latency.mean;
    return fromOneUs[other];
  }

  private onePerSite(names: readonly string[]): readonly string[] {
    return Array.from(Map.groupBy(names, (name) => this.siteOf(name)).values(), ([first]) => first!);
  }
}

/** A protocol that does not say otherwise needs every replica. */
function quorumOf({ protocol, options }: Cluster, replicas: number): number {
  if (protocol.responseQuorum !== undefined) return protocol.responseQuorum(options, replicas);
  if (!answerOf('progressDespite', () => protocol.progressDespite?.(options).includes('minority-down')))
    return replicas;
  const tolerated = answerOf('tolerates', () => protocol.tolerates?.(replicas, options));
  return tolerated === undefined ? majorityOf(replicas) : replicas - tolerated;
}
