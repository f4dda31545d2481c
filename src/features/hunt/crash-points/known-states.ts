import { entryOf } from '../../../runner/sweep/tally.js';
import type { Origin } from './origins.js';
import type { Attempt } from './plan.js';
import type { StatesInput } from './states-job.js';

/** One run answers this many questions. A search that ends early then has not paid for all its states. */
const BATCH = 1000;

/** Recognises the attempts whose fault leaves a state on which the program has already been started. */
export class KnownStates {
  private readonly keys = new Map<Attempt, string | null>();
  /** Keys can be compared only within the run that showed their points. */
  private readonly tried = new Map<Origin, Set<string>>();
  private readonly keysOf: (input: Omit<StatesInput, 'scratch' | 'search'>) => Promise<readonly (string | null)[]>;

  constructor(keysOf: KnownStates['keysOf']) {
    this.keysOf = keysOf;
  }

  /**
   * Returns true if the attempt needs no run. Otherwise, the caller must run it.
   *
   * @param waiting returns the later attempts, of which the next is the last
   */
  async covers(attempt: Attempt, waiting: () => readonly Attempt[]): Promise<boolean> {
    const { leaves, lastRestart, origin } = attempt;
    if (leaves === null) return false;
    if (!this.keys.has(attempt)) await this.learn(origin, [...waiting(), attempt]);
    const key = this.keys.get(attempt) ?? null;
    if (key === null) return false;
    const tried = entryOf(this.tried, origin, () => new Set<string>());
    // What a kill leaves unsynced matters only if the power fails afterwards.
    const unsynced = leaves === 'killed' ? attempt.point.index : 'none';
    const own = lastRestart === 'none' ? key : `${key} ${lastRestart} ${unsynced}`;
    const isCovered = tried.has(own);
    tried.add(key).add(own);
    return isCovered;
  }

  private async learn(origin: Origin, attempts: readonly Attempt[]): Promise<void> {
    const isOpen = (each: Attempt) => each.origin === origin && each.leaves !== null && !this.keys.has(each);
    const batch = attempts.filter(isOpen).slice(-BATCH);
    const keys = await this.keysOf({
      origin,
      questions: batch.map(({ point, leaves }) => ({ point, leaves: leaves! })),
    });
    for (const [index, attempt] of batch.entries()) this.keys.set(attempt, keys[index] ?? null);
  }
}
