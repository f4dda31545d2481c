import { drawIndex, type RandomStream } from '../../sim/random/random.ts';
import type { MaelstromPlan } from './generator.ts';

/** A read or a write of one key. `value` is null for a read. */
export interface Access {
  readonly key: number;
  readonly value: number | null;
}

/**
 * The keys that are in use, as in `wr-txns` of Elle 0.2.2. Each key is twice as likely as the previous one. The values
 * of a key count up from 1, and a key that has reached the limit of writes is replaced.
 */
export class KeyPool {
  private readonly slots: { key: number; writes: number }[];
  private readonly maxWrites: number;
  private nextKey: number;

  constructor({ keyCount, maxWritesPerKey }: MaelstromPlan) {
    this.slots = Array.from({ length: keyCount }, (_, key) => ({ key, writes: 0 }));
    this.maxWrites = maxWritesPerKey;
    this.nextKey = keyCount;
  }

  /** Draws a read or a write with equal probability. */
  draw(random: RandomStream): Access {
    for (;;) {
      const isRead = drawIndex(random, 2) === 0;
      const slot = this.drawSlot(random);
      if (isRead) return { key: slot.key, value: null };
      if (slot.writes < this.maxWrites) {
        slot.writes += 1;
        return { key: slot.key, value: slot.writes };
      }
      slot.key = this.nextKey;
      slot.writes = 0;
      this.nextKey += 1;
    }
  }

  /**
   * Picks a slot at random. Starting from the last slot, each slot is chosen with probability 1/2. After the first
   * slot, the scan wraps around to the last.
   */
  private drawSlot(random: RandomStream) {
    let skipped = 0;
    while (random() < 0.5) skipped += 1;
    return this.slots.at(-1 - (skipped % this.slots.length))!;
  }
}
