// The address describes the screen. What Undo would bring back from another run is in the tab's storage, for each entry
// of the browser's history, so that it outlasts Back and a reload but is not shared.
import { effect } from '@preact/signals';
import { currentEntry } from '../player/entries.ts';
import * as state from '../player/state.ts';
import { keyOfPage, loadInTab, saveInTab } from '../storage.ts';
import { beforeEditing } from './branch.ts';

interface KeptUndo {
  readonly replaced: typeof state.replacedBranches.value;
  readonly edited: typeof beforeEditing.value;
}

const key = () => `${keyOfPage('splitbrain-undo')} ${currentEntry()}`;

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
