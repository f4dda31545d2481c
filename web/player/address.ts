// The address follows the screen, so that reloading the page loses nothing.
import { effect } from '@preact/signals';
import type { Order } from '../../src/report/page/opening.ts';
import { isBusy } from '../branch/branch.ts';
import { draftSuffix } from '../editor/linked-draft.ts';
import { forgetNextAddress, noteNextAddress, replaceAddress } from './entries.ts';
import { followedLink, link, linkTo, linkToRequest, parametersOf } from './link.ts';
import * as state from './state.ts';

/** Browsers limit how often a page may change its address, and dragging the time bar would exceed that. */
const DELAY_MS = 100;
const CHOICES = ['seed', 'bug', 'variant', 'set'];

/**
 * Returns the fragment for the screen. It omits the page's own choices, which would otherwise override those of a page
 * that is later written to the same file.
 */
function fragmentOf(address: string, order: Order, own: Order | null): string {
  const parameters = parametersOf(address);
  if (own?.text === order.text) {
    const usual = parametersOf(linkTo(own, null, null));
    for (const name of CHOICES) if (`${parameters.getAll(name)}` === `${usual.getAll(name)}`) parameters.delete(name);
  }
  return `#${parameters}${draftSuffix()}`;
}

/**
 * Updates the address from the user's first change on. Returns a function that stops doing so.
 *
 * @param own the page's run, or null for a report
 */
export function keepAddress(own: Order | null): () => void {
  let opened: string | undefined;
  // An interrupted action is replaced by the branch that results from it.
  let isChanged = link().has('act');
  // The details stay open from an earlier run of a report, and a recording opens them by itself.
  const opensDetails = link().has('details') || state.order.value?.recording !== undefined;
  return effect(() => {
    const order = state.order.value;
    const isReady = state.progress.value === null && state.linkedBranch.value === null && !isBusy.value;
    if (order === null || state.animation.value === null) return;
    isChanged ||= state.showsPanels.value !== opensDetails;
    if (!isReady) {
      // The user may ask for another run before the first is ready.
      isChanged ||= state.isOutdated.value;
      const requested = linkToRequest();
      if (requested !== null) noteNextAddress(fragmentOf(requested, order, own));
      else if (isChanged) noteNextAddress(`#${followedLink()}`);
      return;
    }
    const moment = state.playing.value ? state.moment.peek() : state.moment.value;
    const fragment = fragmentOf(linkTo(order, moment, state.branch.value), order, own);
    opened ??= fragment;
    isChanged ||= fragment !== opened;
    if (!isChanged) return forgetNextAddress();
    noteNextAddress(fragment);
    const timer = setTimeout(() => replaceAddress(fragment), DELAY_MS);
    return () => clearTimeout(timer);
  });
}
