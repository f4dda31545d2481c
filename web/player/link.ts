import { DURATION, parseQuantity } from '../../src/core/scenario/fields/quantity.ts';
import { parseOverride } from '../../src/operations/load/parse-override.ts';
import { isEditable, type Order } from '../../src/report/page/opening.ts';
import { actionsOf } from '../branch/request.ts';
import type { ActionPlace, Branch } from '../branch/steered.ts';
import type { LinkedPoint } from './decisions.ts';
import { chosenSeed, EDITED_FILE, editedOrder } from './order.ts';
import * as state from './state.ts';

/**
 * The parameters in the URL fragment, which can select a time, a seed and overrides. `#at=2.1s` shows the page's own
 * run at that time, and `#at=2.1s&seed=3&set=network.loss%3D5%25` shows a different run.
 */
export const link = () => new URLSearchParams(location.hash.slice(1));

/** The parameters of a link whose run is still being simulated. The user can already open or close the details. */
export function followedLink(): URLSearchParams {
  const parameters = link();
  if (state.showsPanels.value) parameters.set('details', '');
  else parameters.delete('details');
  return parameters;
}

export const parametersOf = (address: string) => new URLSearchParams(new URL(address, location.href).hash.slice(1));

/** Returns the time in the URL in microseconds, or null if there is none. */
export function linkedMoment(name: 'at' | 'then' = 'at'): number | null {
  const parsed = parseQuantity(link().get(name) ?? '', DURATION);
  return parsed.ok ? parsed.value : null;
}

const isChange = (text: string) => text.indexOf('=') > 0;

/** Describes a time, a change or a seed in the URL that cannot be used. */
export function problemOfLink(): string | null {
  const { at, seed } = Object.fromEntries(link());
  if (at !== undefined && linkedMoment() === null)
    return `The link's time '${at}' was ignored. Expected a duration such as 70ms or 2.1s.`;
  const stray = link()
    .getAll('set')
    .find((text) => text !== '' && !isChange(text));
  if (stray !== undefined) return `The link's change '${stray}' was ignored. Expected FIELD=VALUE.`;
  return seed === undefined || /^\d+$/.test(seed)
    ? null
    : `The link's seed '${seed}' was ignored. Expected a whole number.`;
}

/** Applies the URL's parameters. An absent parameter keeps the request's value, and an empty one clears it. */
export function withLink(own: Order): Order {
  const asked = link();
  const logs = asked.get('logs');
  const order = logs === null || own.recording !== undefined ? own : editedOrder(own, logs);
  if (!isEditable(order)) return order;
  const seed = asked.get('seed');
  const named = (name: 'bug' | 'variant') => (asked.has(name) ? asked.get(name) || null : order[name]);
  const sets = asked.getAll('set').filter(isChange).map(parseOverride);
  return {
    ...order,
    ...(seed !== null && /^\d+$/.test(seed) && chosenSeed(Number(seed))),
    bug: named('bug'),
    variant: named('variant'),
    overrides: asked.has('set') ? sets : order.overrides,
  };
}

const asSeconds = (timeUs: number) => `${(Math.floor(timeUs) / 1e6).toFixed(6).replace(/\.?0+$/, '')}s`;

/**
 * Returns a URL for this page that shows a run, or a branch of it, at a given moment. The URL includes every setting
 * that the user can change.
 */
export function linkTo(order: Order, moment: state.Moment | null, branch: Branch | null): string {
  const { timeUs = 0, row = 0, chapter } = moment ?? {};
  const { key, seed, bug, variant, overrides, file, text } = order;
  const fragment = new URLSearchParams({
    ...(key !== undefined && { run: key }),
    ...(file === EDITED_FILE && { logs: text }),
    ...(moment !== null &&
      moment !== state.welcome.value && { at: asSeconds(branch?.steered.takeover.atUs ?? timeUs), row: String(row) }),
    ...(chapter !== undefined && { told: String(chapter.row) }),
    ...(moment?.isLastStop && { last: branch === null ? 'at' : 'then' }),
    ...(order.earlierFirstSeed !== null && { seed: String(seed) }),
  });
  if (isEditable(order)) {
    fragment.set('bug', bug ?? '');
    if (variant !== null) fragment.set('variant', variant);
    for (const { path, value } of overrides) fragment.append('set', `${path}=${value}`);
    if (overrides.length === 0) fragment.set('set', '');
  }
  if (branch !== null) {
    fragment.set('events', String(branch.steered.takeover.events));
    for (const command of branch.steered.played) fragment.append('do', command);
    const places = actionsOf(branch).map(({ from, at }) => `${from}-${at}`);
    if (places.length > 0) fragment.set('actions', places.join('_'));
    fragment.set('ahead', String(branch.request.aheadMs ?? 0));
    fragment.set('then', asSeconds(timeUs));
  }
  if (state.showsPanels.value) fragment.set('details', '');
  return `${location.href.split('#')[0]}#${fragment}`;
}

/** Returns the link to the action or the run that the user is waiting for, or null if there is none. */
export function linkToRequest(): string | null {
  const request = state.pendingRequest.value;
  if (request !== null) {
    const action = request.action === undefined ? '' : `&${new URLSearchParams({ act: request.action })}`;
    return linkTo(request.order, state.moment.peek(), state.branch.value) + action;
  }
  const order = state.order.value;
  // The preview of a slow run is no longer outdated, and only then is it known whether the run has kept its variant.
  const isUnfinished = state.isOutdated.value || state.progress.value !== null;
  const isRequested = order !== null && isUnfinished && state.linkedBranch.value === null;
  return isRequested ? linkTo(order, null, null) : null;
}

/** Reads the parameter `actions`, such as `0-0_1-3`. */
export function linkedActions(parameters: URLSearchParams): readonly ActionPlace[] {
  const matches = [...(parameters.get('actions') ?? '').matchAll(/(\d+)-(\d+)/g)];
  return matches.map(([, from, at]) => ({ from: Number(from), at: Number(at) }));
}

export function linkedPoint(name: 'at' | 'then'): LinkedPoint | null {
  const timeUs = linkedMoment(name);
  const countOf = (field: string) => (/^\d+$/.test(link().get(field) ?? '') ? Number(link().get(field)) : null);
  const isLastStop = link().get('last') === name;
  return timeUs === null ? null : { timeUs, row: countOf('row'), told: countOf('told'), isLastStop };
}
