import { disk } from '../../../core/faults/verbs/disk.ts';
import type { Origin } from './origins.ts';
import type { Attempt } from './plan.ts';
import type { CrashPoint } from './points.ts';
import type { Remains } from './state-keys.ts';
import type { StatesInput } from './states-job.ts';

/** One run answers this many questions. A search that ends early then has not paid for all its states. */
const BATCH = 1000;

/** After a failed sync, pages differ from the disk although they count as synced. */
function isSynced({ point, faults }: Attempt): boolean {
  return point.unsynced === 0 && !faults.some((fault) => disk.verb in fault);
}

/** Recognises the attempts whose fault leaves a state on which the program has already been started. */
export class KnownStates {
  private readonly keys = new Map<Attempt, string | null>();
  /** What a restart directly after the disk error at a point would leave. */
  private readonly exitKeys = new Map<CrashPoint, string>();
  private readonly tried = new Set<string>();
  /** The states whose recovery has also been searched for further points. */
  private readonly explored = new Set<string>();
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
    const { point, faults, effect, lastRestart, origin } = attempt;
    if (effect !== 'disk-error' && !this.keys.has(attempt)) await this.learn(origin, [...waiting(), attempt]);
    const key = lastRestart === 'at-once' ? this.exitKeys.get(point) : this.keys.get(attempt);
    if (key == null) return false;
    const recoversOnce = lastRestart === 'none' || lastRestart === 'at-once';
    // What a kill leaves unsynced matters only if the power fails afterwards.
    const unsynced = effect === 'killed' && !isSynced(attempt) ? `${origin.number} ${point.index}` : 'none';
    const own = recoversOnce ? key : `${key} ${lastRestart} ${unsynced}`;
    const explores = faults.length === 1 && effect !== 'disk-error';
    const isCovered = (explores ? this.explored : this.tried).has(own);
    this.tried.add(key).add(own);
    if (explores) this.explored.add(key).add(own);
    return isCovered;
  }

  noteExit(point: CrashPoint, key: string): void {
    this.exitKeys.set(point, key);
  }

  private async learn(origin: Origin, attempts: readonly Attempt[]): Promise<void> {
    const isOpen = (each: Attempt) => each.origin === origin && each.effect !== 'disk-error' && !this.keys.has(each);
    const batch = attempts.filter(isOpen).slice(-BATCH);
    const keys = await this.keysOf({
      origin,
      questions: batch.map(({ point, effect }) => ({ point, remains: effect as Remains })),
    });
    for (const [index, attempt] of batch.entries()) this.keys.set(attempt, keys[index] ?? null);
  }
}
