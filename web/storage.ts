// The browser's storage, which all tabs and all pages of a host share. Each answer and each draft has its own key, so
// that no tab writes another tab's work.
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { signal } from '@preact/signals';

/** The values that the browser has refused to store. They last until the page is closed. */
const unsaved = new Map<string, string>();

/** Counts the changes from all tabs, so that whatever shows a stored value is drawn again. */
const changes = signal(0);
const noteChange = () => {
  changes.value = changes.peek() + 1;
};
addEventListener('storage', noteChange);

/** Returns a key that changes whenever the content does. */
export function keyOf(prefix: string, content: unknown): string {
  return `${prefix} ${bytesToHex(sha256(utf8ToBytes(JSON.stringify(content))))}`;
}

let page: string | undefined;

/** Returns a key for this page's content, because a page that is later written to the same file has other runs. */
export function keyOfPage(prefix: string): string {
  page ??= keyOf('page', document.getElementById('opening')!.textContent);
  return `${prefix} ${page}`;
}

/** Some browsers deny storage to `file:` pages, and the storage may be full or hold something other than JSON. */
function orElse<Value>(access: () => Value, fallback: Value): Value {
  try {
    return access();
  } catch {
    return fallback;
  }
}

/** Returns null if nothing is stored. */
export function load(key: string): unknown {
  changes.value;
  return orElse(() => JSON.parse(unsaved.get(key) ?? localStorage.getItem(key) ?? 'null'), null);
}

export function keysWith(prefix: string): readonly string[] {
  changes.value;
  const keys = new Set([...unsaved.keys(), ...orElse(() => Object.keys(localStorage), [])]);
  return [...keys].filter((key) => key.startsWith(prefix));
}

export function save(key: string, value: unknown): void {
  const text = JSON.stringify(value);
  try {
    localStorage.setItem(key, text);
    unsaved.delete(key);
  } catch {
    unsaved.set(key, text);
  }
  noteChange();
}

export function remove(key: string): void {
  unsaved.delete(key);
  orElse(() => localStorage.removeItem(key), undefined);
  noteChange();
}

/** Reads the storage that only this tab has, and that lasts through a reload. Returns null if nothing is stored. */
export function loadInTab(key: string): unknown {
  return orElse(() => JSON.parse(sessionStorage.getItem(key) ?? 'null'), null);
}

export function saveInTab(key: string, value: unknown): void {
  orElse(() => {
    // If the storage is full, an older value must not remain.
    sessionStorage.removeItem(key);
    if (value !== null) sessionStorage.setItem(key, JSON.stringify(value));
  }, undefined);
}

export function removeInTab(prefix: string): void {
  for (const key of orElse(() => Object.keys(sessionStorage), [])) if (key.startsWith(prefix)) saveInTab(key, null);
}
