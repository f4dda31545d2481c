// The address is written after a delay, and only once a simulation has finished. Until then, the tab's storage has the
// address that is due, so that a reload in between loses nothing.
import { loadInTab, saveInTab } from '../storage.js';
import { linkTo } from './link.js';
import * as state from './state.js';

const KEY = 'splitbrain-next-address';

interface NextAddress {
  readonly current: string;
  readonly fragment: string;
}

export function noteNextAddress(fragment: string): void {
  saveInTab(KEY, { current: location.href, fragment } satisfies NextAddress);
}

export function forgetNextAddress(): void {
  saveInTab(KEY, null);
}

/** Moves to the address that was due when the user reloaded or left the page. A link is opened as it is written. */
export function recoverAddress(): void {
  const next = loadInTab(KEY) as NextAddress | null;
  const [arrival] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  if (next?.current === location.href && arrival?.type !== 'navigate')
    history.replaceState(history.state, '', next.fragment);
}

/** Returns the link to the action or the run that the user is waiting for, or null if there is none. */
export function linkToRequest(): string | null {
  const request = state.pendingRequest.value;
  if (request !== null) {
    const action = request.action === undefined ? '' : `&${new URLSearchParams({ act: request.action })}`;
    return linkTo(request.order, state.moment.peek(), state.branch.value) + action;
  }
  const order = state.order.value;
  const isRequested = order !== null && state.isOutdated.value && state.linkedBranch.value === null;
  return isRequested ? linkTo(order, null, null) : null;
}
