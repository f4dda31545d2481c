import { exponential, naturalLog } from './exact-math.ts';
import { drawIndex, type RandomStream } from './random.ts';

/** Helpers that draw different kinds of random values from one stream, for generating scenarios. */
export class Draws {
  private readonly random: RandomStream;

  constructor(random: RandomStream) {
    this.random = random;
  }

  chance(probability: number): boolean {
    return this.random() < probability;
  }

  between(low: number, high: number): number {
    return low + (high - low) * this.random();
  }

  /** Draws from a log-uniform distribution, so values from 1 to 10 are as likely as values from 10 to 100. */
  logBetween(low: number, high: number): number {
    return low * exponential(naturalLog(high / low) * this.random());
  }

  pick<T>(items: readonly T[]): T {
    return items[drawIndex(this.random, items.length)]!;
  }

  /** Picks an item with probability proportional to its weight. */
  weighted<T>(choices: readonly (readonly [item: T, weight: number])[]): T {
    let at = this.random() * choices.reduce((sum, [, weight]) => sum + weight, 0);
    for (const [item, weight] of choices) {
      at -= weight;
      if (at < 0) return item;
    }
    return choices.at(-1)![0];
  }
}
