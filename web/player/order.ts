import type { Order } from '../../src/report/page/opening.js';

/** Returns the first seed of a scenario, such as 1 for `seeds: 20`. */
export function seedIn(text: string): number {
  const [, one, listed, from] = /\bseed:\s*(\d+)|\bseeds:\s*(?:\[\s*(\d+)|(\d+)\s*\.\.)/.exec(text) ?? [];
  return Number(one ?? listed ?? from ?? 1);
}

/** Builds a run request for a scenario that is embedded in the page, without overrides. */
export function orderOf(
  text: string,
  seed: number,
  moments: readonly string[] = [],
  protocol: Order['protocol'] = null,
): Order {
  return {
    file: 'scenario.yaml',
    ...{ text, seed, moments, strict: false, variant: null, bug: null, overrides: [], protocol },
  };
}

/** The name of the scenario that starts from edited logs. */
export const EDITED_FILE = 'edited-logs.yaml';

/** Builds a run request for a scenario that starts from edited logs, with the protocol of the run that was edited. */
export function editedOrder(original: Order, text: string): Order {
  const { protocol, key, derivedFrom = original.text } = original;
  return { ...orderOf(text, 1, [], protocol), file: EDITED_FILE, derivedFrom, ...(key !== undefined && { key }) };
}
