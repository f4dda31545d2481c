// The address is written after a delay, and only once a simulation has finished. Until then, the tab's storage has the
// address that is due, so that a reload in between loses nothing.
import { loadInTab, saveInTab } from '../storage.js';
import { linkTo } from './link.js';
import * as state from './state.js';

/** Each page has its own key, so that a visit to the lessons does not erase the playground's address. */
const KEY = `splitbrain-next-address ${location.pathname}`;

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

/** True from the start of a reload or of another navigation, until the user acts on this page again. */
let isLeaving = false;
addEventListener('beforeunload', () => {
  isLeaving = true;
});
for (const type of ['pageshow', 'pointerdown', 'keydown']) {
  const stay = () => {
    isLeaving = false;
  };
  addEventListener(type, stay, { capture: true });
}

/**
 * Writes the address that is due. A page keeps running while the browser reloads it. A write at that time could cancel
 * the reload, or make the stored address refer to another one than the browser loads.
 */
export function replaceAddress(address: string): void {
  if (!isLeaving && new URL(address, location.href).href !== location.href)
    history.replaceState(history.state, '', address);
}

/** True if the user has reloaded the page or has come back to it. A link is opened as it is written. */
export function isReturning(): boolean {
  const [arrival] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return arrival?.type !== 'navigate';
}

/** Moves to the address that was due when the user reloaded or left the page. */
export function recoverAddress(): void {
  const next = loadInTab(KEY) as NextAddress | null;
  if (next?.current === location.href && isReturning()) replaceAddress(next.fragment);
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
