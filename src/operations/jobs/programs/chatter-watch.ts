import { instant } from '../../../core/base/text/quantities.ts';
import type { Listener } from '../../../core/sim/listening/listener.ts';
import type { Message, NodeId } from '../../../core/sim/message.ts';
import type { World } from '../../../core/sim/world.ts';

/**
 * An exchange counts as endless once one link carries this many messages of one type within a second of virtual time.
 */
const PER_SECOND = 2000;

/**
 * Warns during a run if two programs answer each other without a pause. Programs handle only a few thousand messages
 * per second of real time, so such a run would otherwise seem to hang.
 */
export class ChatterWatch implements Listener {
  private readonly world: World;
  private readonly warn: (message: string) => void;
  private readonly counts = new Map<string, number>();
  /** The node that last sent TCP data, for each pair of nodes. */
  private readonly senders = new Map<string, NodeId>();
  private second = 0;
  private hasWarned = false;

  constructor(world: World, warn: (message: string) => void) {
    this.world = world;
    this.warn = warn;
  }

  onDeliver(from: NodeId, to: NodeId, { type }: Message): void {
    const { world, counts } = this;
    if (this.hasWarned || from >= world.servers.length || to >= world.servers.length) return;
    if (type === 'TcpAck' || (type === 'TcpData' && !this.changesDirection(from, to))) return;
    const second = Math.floor(world.now() / 1_000_000);
    if (second !== this.second) counts.clear();
    this.second = second;
    const link = `${from} ${to} ${type}`;
    counts.set(link, (counts.get(link) ?? 0) + 1);
    if (counts.get(link)! < PER_SECOND) return;
    this.hasWarned = true;
    this.warn(
      `${world.nameOf(from)} sent ${PER_SECOND} '${type}' messages to ${world.nameOf(to)} within one second ` +
        `(at ${instant(world.now())}). If the two nodes answer each other without a pause, this run will take very long`,
    );
  }

  /** A large transfer has many segments, but it is only one turn of an exchange. */
  private changesDirection(from: NodeId, to: NodeId): boolean {
    const pair = `${Math.min(from, to)} ${Math.max(from, to)}`;
    const last = this.senders.get(pair);
    this.senders.set(pair, from);
    return last !== from;
  }
}
