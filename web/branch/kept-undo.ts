// The address describes the screen. What Undo would bring back from another run is in the tab's storage, so that it
// outlasts a reload but is not shared.
import { effect } from '@preact/signals';
import { isReturning } from '../player/entries.js';
import * as state from '../player/state.js';
import { keyOf, loadInTab, saveInTab } from '../storage.js';
import { beforeEditing } from './branch.js';

interface KeptUndo {
  readonly replaced: typeof state.replacedBranch.value;
  readonly edited: typeof beforeEditing.value;
}

/** Call this once, after the page has opened its first run. */
export function keepUndo(): void {
  // A page that is later written to the same file has other runs.
  const key = keyOf('splitbrain-undo', document.getElementById('opening')!.textContent);
  const kept = isReturning() ? (loadInTab(key) as KeptUndo | null) : null;
  if (kept !== null) {
    state.replacedBranch.value = kept.replaced;
    beforeEditing.value = kept.edited;
  }
  effect(() => {
    // The branch stays on the stage while the run that replaces it is simulated.
    const leaving = state.isOutdated.value ? state.branch.value : null;
    const replaced =
      leaving === null ? state.replacedBranch.value : { request: leaving.request, moment: state.moment.peek() };
    saveInTab(key, { replaced, edited: beforeEditing.value } satisfies KeptUndo);
  });
}
