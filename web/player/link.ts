import { isEditable, type Order } from '../../src/report/page/opening.js';
import { DURATION, parseQuantity } from '../../src/scenario/fields/quantity.js';
import { source } from './state.js';

/**
 * The parameters in the URL fragment, which can select a time, a seed and overrides. `#at=2.1s` shows the page's own
 * run at that time, and `#at=2.1s&seed=3&set=network.loss%3D5%25` shows a different run.
 */
export const link = () => new URLSearchParams(location.hash.slice(1));

/** Returns the time in the URL in microseconds, or null if there is none. */
export function linkedMoment(): number | null {
  const parsed = parseQuantity(link().get('at') ?? '', DURATION);
  return parsed.ok ? parsed.value : null;
}

/** Describes a time or a seed in the URL that cannot be used. */
export function problemOfLink(): string | null {
  const { at, seed } = Object.fromEntries(link());
  if (at !== undefined && linkedMoment() === null)
    return `The link's time '${at}' was ignored. Expected a duration such as 70ms or 2.1s.`;
  return seed === undefined || /^\d+$/.test(seed)
    ? null
    : `The link's seed '${seed}' was ignored. Expected a whole number.`;
}

/** Applies the URL's parameters. An absent parameter keeps the request's value, and an empty one clears it. */
export function withLink(order: Order): Order {
  if (!isEditable(order)) return order;
  const asked = link();
  const seed = asked.get('seed');
  const named = (name: 'bug' | 'variant') => (asked.has(name) ? asked.get(name) || null : order[name]);
  const sets = asked
    .getAll('set')
    .filter(Boolean)
    .map((text) => {
      const [path = '', ...value] = text.split('=');
      return { path, value: value.join('=') };
    });
  return {
    ...order,
    seed: seed !== null && /^\d+$/.test(seed) ? Number(seed) : order.seed,
    bug: named('bug'),
    variant: named('variant'),
    overrides: asked.has('set') ? sets : order.overrides,
  };
}

/**
 * Returns a URL for this page that shows a run at a given time. The URL includes every setting that the user can
 * change.
 */
export function linkTo(order: Order, timeUs: number): string {
  const { key, seed, bug, variant, overrides } = order;
  const at = `${(Math.floor(timeUs) / 1e6).toFixed(6).replace(/\.?0+$/, '')}s`;
  const fragment = new URLSearchParams({
    ...source.value,
    ...(key !== undefined && { run: key }),
    at,
    seed: String(seed),
  });
  if (isEditable(order)) {
    fragment.set('bug', bug ?? '');
    if (variant !== null) fragment.set('variant', variant);
    for (const { path, value } of overrides) fragment.append('set', `${path}=${value}`);
    if (overrides.length === 0) fragment.set('set', '');
  }
  return `${location.href.split('#')[0]}#${fragment}`;
}
