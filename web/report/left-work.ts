// Opening a run from a report removes the later entries of the browser's history. The tab's storage therefore lists the
// entries that have the user's work, and Undo leads back through them. An entry's address describes all of that work.
import { signal } from '@preact/signals';
import type { Order } from '../../src/report/page/opening.ts';
import { currentEntry, type Entry, resumeEntry } from '../player/entries.ts';
import { linkTo, parametersOf } from '../player/link.ts';
import * as state from '../player/state.ts';
import { keyOfPage, loadInTab, saveInTab } from '../storage.ts';

/** The parameters that only choose what the user watches. */
const VIEWING = ['run', 'seed', 'at', 'row', 'told', 'last', 'details'];

const key = () => keyOfPage('splitbrain-left-work');
const leftEntries = () => (loadInTab(key()) ?? []) as readonly Entry[];

/** The entry to which Undo leads once the run on the screen has nothing else to undo. */
export const earlierWork = signal<Entry | undefined>(undefined);

function hasWork({ fragment }: Entry, reported: Order): boolean {
  const [shown, usual] = [parametersOf(fragment), parametersOf(linkTo(reported, null, null))];
  const isChanged = (name: string) => !VIEWING.includes(name) && `${shown.getAll(name)}` !== `${usual.getAll(name)}`;
  return shown.keys().some(isChanged) || state.withBranchReplaced().length > 0;
}

/**
 * Call this before the screen follows another entry.
 *
 * @param reported the run as the report has it
 */
export function keepLeftWork(left: Entry, reported: Order): void {
  // An entry keeps its place in the list, so that Undo never leads in a circle.
  const entries = new Map(leftEntries().map((entry) => [entry.name, entry]));
  if (hasWork(left, reported)) entries.set(left.name, left);
  else entries.delete(left.name);
  saveInTab(key(), [...entries.values()]);
}

/** Call this after the screen has followed another entry. */
export function findEarlierWork(): void {
  const entries = leftEntries();
  const index = entries.findIndex(({ name }) => name === currentEntry());
  earlierWork.value = index < 0 ? entries.at(-1) : entries[index - 1];
}

export function returnToEarlierWork(): void {
  resumeEntry(earlierWork.value!);
}
