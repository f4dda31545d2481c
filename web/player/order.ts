import type { Order } from '../../src/report/page/opening.ts';

/** Returns the fields of a request that select a seed, whichever seeds the scenario lists. */
export const chosenSeed = (seed: number) => ({ seed, earlierFirstSeed: undefined });

/**
 * Builds a run request for a scenario that is embedded in the page, without overrides.
 *
 * @param seed null for the scenario's first seed
 */
export function orderOf(
  text: string,
  seed: number | null,
  moments: readonly string[] = [],
  protocol: Order['protocol'] = null,
): Order {
  return {
    file: 'scenario.yaml',
    ...(seed === null ? { seed: 1, earlierFirstSeed: null } : chosenSeed(seed)),
    ...{ text, moments, strict: false, variant: null, bug: null, overrides: [], protocol },
  };
}

/** The name of the scenario that starts from edited logs. */
export const EDITED_FILE = 'edited-logs.yaml';

/** Builds a run request for a scenario that starts from edited logs, with the protocol of the run that was edited. */
export function editedOrder(original: Order, text: string): Order {
  const { protocol, key, derivedFrom = original.text } = original;
  return { ...orderOf(text, 1, [], protocol), file: EDITED_FILE, derivedFrom, ...(key !== undefined && { key }) };
}
