import { keyOf, keysWith, load, remove, save } from '../storage.ts';

/** A text that the user has written. */
export interface Draft {
  readonly key: string;
  readonly text: string;
  /** The name of the example whose files and protocol the text may use. */
  readonly origin?: string | undefined;
  readonly savedMs?: number;
}

const PREFIX = 'splitbrain-playground-draft';

/** Returns the drafts of all tabs, newest first. */
export function drafts(): readonly Draft[] {
  return keysWith(PREFIX)
    .map((key) => ({ ...(load(key) as Draft | null), key }))
    .filter((draft): draft is Draft => typeof draft.text === 'string')
    .sort((a, b) => (b.savedMs ?? 0) - (a.savedMs ?? 0));
}

/** The text of an older draft that the latest edit happened to reach. The user is not editing that draft. */
let passedText: string | null = null;

/** Stores an edited text. It replaces the draft from which it was made, unless little of that draft is left. */
export function saveDraft(text: string, before: string, origin: string | undefined): void {
  if (text.trim() === '') return;
  const replacesBefore = before !== passedText && continues(text, before);
  passedText = drafts().some((draft) => draft.text === text) ? text : null;
  save(keyOf(PREFIX, text), { text, origin, savedMs: Date.now() });
  if (replacesBefore) deleteDraft(before);
}

export function deleteDraft(text: string): void {
  for (const draft of drafts()) if (draft.text === text) remove(draft.key);
}

/** True if an edit has kept at least half of the text. */
function continues(text: string, before: string): boolean {
  const shorter = Math.min(text.length, before.length);
  let head = 0;
  while (head < shorter && text[head] === before[head]) head += 1;
  let tail = 0;
  while (head + tail < shorter && text.at(-1 - tail) === before.at(-1 - tail)) tail += 1;
  return 2 * (head + tail) >= before.length;
}
