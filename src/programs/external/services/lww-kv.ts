import type { Json } from '../../../core/models/model.ts';
import type { Microseconds } from '../../../core/sim/message.ts';
import type { Body } from '../words.ts';
import { Service } from './service.ts';
import { keyOf, outcomeOf } from './values.ts';

const REPLICAS = 5;
/** The maximum clock skew between replicas. */
const SKEW_US = 10_000;
const GOSSIP_EVERY_US = 50_000;

interface Write {
  readonly atUs: Microseconds;
  /** The replica that accepted the write. This field breaks ties between equal timestamps. */
  readonly by: number;
  readonly value: Json;
}

/**
 * A last-write-wins key-value store, which can lose writes. A random replica serves each request. When replicas gossip,
 * they keep the write with the latest timestamp.
 */
export class LwwKv extends Service {
  private readonly replicas = Array.from({ length: REPLICAS }, () => new Map<string, Write>());
  private readonly offsetsUs = this.replicas.map(() => Math.floor(this.random() * SKEW_US));
  private gossips = false;

  protected answer(request: Body): Body | null {
    const by = this.anyReplica();
    const writes = this.replicas[by]!;
    const key = keyOf(request);
    const outcome = outcomeOf(request, writes.get(key)?.value);
    if (outcome?.written !== undefined) {
      keep(writes, key, { atUs: this.now() + this.offsetsUs[by]!, by, value: outcome.written });
      if (!this.gossips) this.setTimer('Gossip', GOSSIP_EVERY_US);
      this.gossips = true;
    }
    return outcome?.answer ?? null;
  }

  /** Each replica sends its state to a random replica. Gossip continues until all replicas have converged. */
  onGossipTimeout(): void {
    for (const writes of this.replicas) {
      const other = this.replicas[this.anyReplica()]!;
      for (const [key, write] of writes) keep(other, key, write);
    }
    const [first, ...others] = this.replicas;
    this.gossips = others.some(
      (writes) => writes.size !== first!.size || [...writes].some(([key, write]) => first!.get(key) !== write),
    );
    if (this.gossips) this.setTimer('Gossip', GOSSIP_EVERY_US);
  }

  private anyReplica(): number {
    return Math.floor(this.random() * REPLICAS);
  }
}

function keep(writes: Map<string, Write>, key: string, write: Write): void {
  const known = writes.get(key);
  if (known === undefined || known.atUs < write.atUs || (known.atUs === write.atUs && known.by <= write.by))
    writes.set(key, write);
}
