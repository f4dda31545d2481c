import type { Request } from '../models/client.ts';
import { canonicalText } from '../models/json.ts';
import type { Json } from '../models/model.ts';
import type { Listener } from '../sim/listening/listener.ts';
import type { Message, Microseconds, NodeId } from '../sim/message.ts';
import type { World } from '../sim/world.ts';

interface Deliveries {
  count: number;
  readonly firstUs: Microseconds;
}

/** Counts the copies of each `send` that reached a server, because a server may store every copy. */
export class DeliveredSends implements Listener {
  private readonly world: World;
  private readonly deliveries = new Map<string, Deliveries>();
  private haveServersCommunicated = false;
  private lastFaultUs: Microseconds = -1;

  constructor(world: World) {
    this.world = world;
  }

  onDeliver(from: NodeId, to: NodeId, message: Message): void {
    const { clients } = this.world;
    if (clients.includes(to)) return;
    if (!clients.includes(from)) {
      this.haveServersCommunicated ||= from !== to;
      return;
    }
    const { operation } = message as Partial<Request>;
    if (operation?.f !== 'send') return;
    const sent = canonicalText(operation.value as Json);
    this.deliveries.getOrInsert(sent, { count: 0, firstUs: this.world.now() }).count += 1;
  }

  onDrop(): void {
    this.noteFault();
  }

  onFaultEffect(): void {
    this.noteFault();
  }

  onCrash(): void {
    this.noteFault();
  }

  onResume(): void {
    this.noteFault();
  }

  private noteFault(): void {
    this.lastFaultUs = this.world.now();
  }

  /**
   * The number of offsets that retries can explain for a message. It is unlimited if a fault may have made a server
   * forward the request again, or if no request for the message was seen.
   */
  mostOffsetsOf(key: string, message: Json): number {
    const deliveries = this.deliveries.get(canonicalText([key, message]));
    if (deliveries === undefined) return Number.POSITIVE_INFINITY;
    const mayBeForwardedAgain = this.haveServersCommunicated && this.lastFaultUs >= deliveries.firstUs;
    return mayBeForwardedAgain ? Number.POSITIVE_INFINITY : deliveries.count;
  }
}
