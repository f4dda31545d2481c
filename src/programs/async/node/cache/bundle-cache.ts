/**
 * A bundle is stored only if its inputs were in the same state before and after it was linked, and is used only while
 * they are in that state. No time is compared with a clock, because the clock of a file system may lag.
 */
import { readCached, writeCached } from '../../../../io/cache.ts';
import { type Inputs, stateOf } from './input-state.ts';

/** The first link of a program shows what its inputs are. Only a second one can start from a known state. */
const MOST_LINKS = 2;

export interface Link<Bundle> {
  /** Null if the bundle is not to be cached. */
  readonly inputs: Inputs | null;
  /** Completes the bundle without reading any input. */
  finish(): Promise<Bundle>;
}

interface Entry<Bundle> {
  readonly bundle: Bundle;
  readonly inputs: Inputs;
  readonly state: string;
}

/** @param key everything that the bundle depends on, apart from its inputs */
export async function cachedBundle<Bundle>(key: string, link: () => Promise<Link<Bundle>>): Promise<Bundle> {
  const stored = readCached(key);
  const kept: Entry<Bundle> | null = stored && JSON.parse(stored.toString());
  let before = kept && stateOf(kept.inputs);
  if (kept !== null && kept.state === before) return kept.bundle;
  for (let links = 1; ; links += 1) {
    const { inputs, finish } = await link();
    if (inputs === null) return finish();
    const state = stateOf(inputs);
    if (state === before) {
      const bundle = await finish();
      writeCached(key, JSON.stringify({ bundle, inputs, state } satisfies Entry<Bundle>));
      return bundle;
    }
    if (links === MOST_LINKS) return finish();
    before = state;
  }
}
