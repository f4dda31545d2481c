// The entries of the browser's history. An entry's address is written after a delay, and only once a simulation has
// finished. Until then, the tab's storage has the address that is due for that entry, so that Back, Forward or a reload
// in between loses nothing.
import { loadInTab, saveInTab } from '../storage.ts';

export interface Entry {
  readonly name: string;
  readonly fragment: string;
}

/** The entry to which the screen belongs. The browser may already have moved to another one. */
let shownEntry = '';
/** The fragment that describes the screen, whether or not the address has it yet. */
let shownFragment = '';

const nextAddressKey = () => `splitbrain-next-address ${shownEntry}`;

export const currentEntry = (): string => shownEntry;

/** Adds to what the current entry remembers besides its address. */
export function remember(values: object): void {
  history.replaceState({ ...history.state, ...values }, '');
}

export function noteNextAddress(fragment: string): void {
  shownFragment = fragment;
  saveInTab(nextAddressKey(), fragment);
}

export function forgetNextAddress(): void {
  shownFragment = location.hash;
  saveInTab(nextAddressKey(), null);
}

/** True from the start of a reload or of another navigation, until the user acts on this page again. */
let isLeaving = false;
addEventListener('beforeunload', () => {
  isLeaving = true;
});
for (const type of ['pageshow', 'popstate', 'pointerdown', 'keydown']) {
  const stay = () => {
    isLeaving = false;
  };
  addEventListener(type, stay, { capture: true });
}

/**
 * Writes the address that is due. A page keeps running while the browser reloads it. A write at that time could cancel
 * the reload, or be lost with the page.
 */
export function replaceAddress(address: string): void {
  if (isLeaving || history.state?.entry !== shownEntry) return;
  const { href } = new URL(address, location.href);
  if (href !== location.href) history.replaceState(history.state, '', href);
  // A browser may ignore the write if there have been too many.
  if (href === location.href) forgetNextAddress();
}

/** Assigns the screen to the browser's current entry, and moves to the address that was due when the user left it. */
function enter(): void {
  // A link or a typed address begins an entry without a name, and so is opened as it is written.
  if (history.state?.entry === undefined) remember({ entry: crypto.getRandomValues(new Uint32Array(2)).join('-') });
  shownEntry = history.state?.entry;
  const due = loadInTab(nextAddressKey());
  if (typeof due === 'string') replaceAddress(due);
  shownFragment = location.hash;
}

/** Adds an entry, without changing the screen. */
export function pushEntry(fragment = shownFragment): void {
  history.pushState(null, '', fragment);
  enter();
}

/** Shows what the current entry describes. It is given the entry that the user has left, if any. */
type Follow = (left?: Entry) => void;

let followShownEntry: Follow = () => {};

/** Assigns the screen to the browser's current entry, and returns the entry to which it belonged. */
function move(): Entry {
  const left = { name: shownEntry, fragment: shownFragment };
  enter();
  return left;
}

/** Replaces the current entry with an earlier one, which the browser's history may no longer have. */
export function resumeEntry({ name, fragment }: Entry): void {
  history.replaceState({ ...history.state, entry: name }, '', fragment);
  followShownEntry(move());
}

/**
 * Calls `follow` now, and whenever the user moves to an entry that describes another screen. This includes pasting a
 * link to this page into the address bar, which does not reload it. Returns a function that stops doing so.
 */
export function followEntries(follow: Follow): () => void {
  followShownEntry = follow;
  const onMove = () => {
    const left = move();
    if (shownFragment !== left.fragment) follow(left);
  };
  enter();
  follow();
  // Unlike `hashchange`, this event comes before any timer or worker can see the new address.
  addEventListener('popstate', onMove);
  return () => removeEventListener('popstate', onMove);
}
