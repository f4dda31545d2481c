import type { Scenario } from '../../scenario/scenario.ts';

interface Episodes {
  readonly episodes: number;
  readonly withoutEffect: number;
  readonly afterTests?: number;
}

/** How often each fault entry fired, by path. */
export type Fired = ReadonlyMap<string, Episodes>;

export function hadEffect(fired: Fired, path: string): boolean {
  const counts = fired.get(path);
  return counts !== undefined && counts.withoutEffect < counts.episodes;
}

export function firedInVain(fired: Fired, path: string): boolean {
  return fired.has(path) && !hadEffect(fired, path);
}

/**
 * Returns the paths of the fault entries that never fired. Nemesis entries fire at random, so they are included only if
 * none of them fired.
 */
export function neverFiredEntries({ faults, nemesis }: Scenario, fired: Fired): readonly string[] {
  const scripted = faults.map(({ path }) => path).filter((path) => !fired.has(path));
  const random = nemesis?.entries.map(({ path }) => path) ?? [];
  return random.some((path) => fired.has(path)) ? scripted : [...scripted, ...random];
}
