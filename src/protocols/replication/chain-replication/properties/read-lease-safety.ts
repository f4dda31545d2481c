import { duration } from '../../../../core/base/text/quantities.ts';
import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { majorityOf } from '../../../../core/protocol/quorum.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, Microseconds, NodeId } from '../../../../core/sim/message.ts';
import type { Configuration, Membership, Ping } from '../messages.ts';
import type { ChainOptions } from '../options.ts';

/**
 * Records the last ping that a master received from a server, and the time at which a ping last renewed the server's
 * lease.
 */
interface LastPing {
  sentUs: Microseconds;
  atUs: Microseconds;
  promisedUs: Microseconds;
}

/**
 * Checks each configuration when it is first announced. A removed server would keep serving reads while it holds leases
 * from a majority.
 */
class ReadLeaseSafety implements Listener {
  private readonly context: PropertyContext;
  /** The last ping that each master received from each server. */
  private readonly pings = new Map<NodeId, Map<NodeId, LastPing>>();
  /** The number of the latest decided configuration. */
  private latest = 0;

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onDeliver(server: NodeId, master: NodeId, message: Message, type = message.type): void {
    if (type !== 'Ping') return;
    const { sentUs } = message as Ping;
    const atUs = this.context.world.now();
    const servers = this.pings.getOrInsertComputed(master, () => new Map<NodeId, LastPing>());
    const before = servers.get(server);
    // Skip duplicated and reordered pings, as the masters do.
    if (before !== undefined && sentUs <= before.sentUs) return;
    servers.set(server, { sentUs, atUs, promisedUs: before?.promisedUs ?? Number.NEGATIVE_INFINITY });
  }

  onSend(master: NodeId, server: NodeId, message: Message, type = message.type): void {
    if (type !== 'Membership') return;
    const ping = this.pings.get(master)?.get(server);
    const { servesSince, configuration } = message as Membership;
    if (ping?.sentUs === servesSince) ping.promisedUs = ping.atUs;
    // Skip old configurations: a master may learn of one after the removed server has already rejoined.
    if (configuration.number > this.latest) this.checkChain(master, configuration);
  }

  private checkChain(master: NodeId, configuration: Configuration): void {
    this.latest = configuration.number;
    for (const server of this.playing('replica')) {
      if (!configuration.chain.includes(server)) this.checkLeases(master, server);
    }
  }

  private playing(role: string): readonly NodeId[] {
    const { world } = this.context;
    return world.servers.filter((node) => world.plays(node, role));
  }

  private checkLeases(decider: NodeId, server: NodeId): void {
    const { world } = this.context;
    const { deadAfter, clockBound } = this.context.options as unknown as ChainOptions;
    const masters = this.playing('master');
    const ages = masters.map((master) => {
      return world.now() - (this.pings.get(master)?.get(server)?.promisedUs ?? Number.NEGATIVE_INFINITY);
    });
    const unexpired = ages.filter((passed) => passed < Math.floor(deadAfter / (1 + clockBound)));
    if (unexpired.length < majorityOf(masters.length)) return;
    const [one, other] = [world.nameOf(decider), world.nameOf(server)];
    this.context.violate(
      [decider, server],
      `${one} announced a chain without ${other}, but ${other} still holds leases from ${unexpired.length} of ${masters.length} masters. A lease lasts ${duration(deadAfter)}, and the latest was granted ${duration(Math.min(...unexpired))} ago.`,
    );
  }
}

export const readLeaseSafety: PropertyDefinition = {
  name: 'read-lease-safety',
  about: 'A server is not removed from the chain while it holds read leases from a majority of the masters.',
  source:
    'Gray & Cheriton, "Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency", 1989',
  create: (context) => new ReadLeaseSafety(context),
};
