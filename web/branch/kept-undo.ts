// The address describes the screen. What Undo would bring back from another run is in the tab's storage, for each entry
// of the browser's history, so that it outlasts Back and a reload but is not shared.
import { effect } from '@preact/signals';
import { currentEntry } from '../player/entries.js';
import * as state from '../player/state.js';
import { keyOf, loadInTab, saveInTab } from '../storage.js';
import { beforeEditing } from './branch.js';

interface KeptUndo {
  readonly replaced: typeof state.replacedBranches.value;
  readonly edited: typeof beforeEditing.value;
}

let page: string | undefined;
/** A page that is later written to the same file has other runs. */
function pageKey(): string {
  page ??= keyOf('splitbrain-undo', document.getElementById('opening')!.textContent);
  return page;
}
const key = () => `${pageKey()} ${currentEntry()}`;
const leftKey = () => `${pageKey()} left`;

const leftBranches = () => (loadInTab(leftKey()) ?? []) as KeptUndo['replaced'];

/**
 * Call this before the screen of a report follows another entry. The next run that the user opens from the report may
 * remove the entry that is being left from the browser's history.
 */
export function keepLeftBranches(): void {
  const branches = [...leftBranches(), ...state.withBranchReplaced()];
  const distinct = new Map(branches.map((each) => [JSON.stringify(each.request), each]));
  saveInTab(leftKey(), [...distinct.values()]);
}

/** Lets Undo lead from a run that the user has just opened in a report to the branches that were left before. */
export function adoptLeftBranches(): void {
  const branches = leftBranches();
  saveInTab(leftKey(), null);
  state.replacedBranches.value = branches;
}

let stop = () => {};

/** Call this before the screen follows another entry. */
export function pauseUndo(): void {
  stop();
}

/** Call this after the page has opened the run of an entry. */
export function keepUndo(): void {
  pauseUndo();
  const kept = loadInTab(key()) as KeptUndo | null;
  if (kept !== null) {
    state.replacedBranches.value = kept.replaced;
    beforeEditing.value = kept.edited;
  }
  stop = effect(() => {
    // The branch stays on the stage while the run that replaces it is simulated.
    const replaced = state.isOutdated.value ? state.withBranchReplaced() : state.replacedBranches.value;
    const edited = beforeEditing.value;
    saveInTab(key(), replaced.length === 0 && edited === null ? null : ({ replaced, edited } satisfies KeptUndo));
  });
}
