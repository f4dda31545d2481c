/** The text that the user last edited, and the URL fragment at which a reload restores it. */
export interface Draft {
  readonly text: string;
  readonly fragment: string | null;
}

const KEY = 'splitbrain-playground-draft';

/** Returns null if there is no valid draft, or if the browser does not allow storage. */
export function loadDraft(): Draft | null {
  try {
    const draft = JSON.parse(localStorage.getItem(KEY) ?? 'null');
    return typeof draft?.text === 'string' ? draft : null;
  } catch {
    return null;
  }
}

export function saveDraft(draft: Draft): void {
  try {
    localStorage.setItem(KEY, JSON.stringify(draft));
  } catch {
    // Without storage, the draft lasts until the page is closed.
  }
}
