import { download } from '../player/download.ts';
import * as state from '../player/state.ts';
import { lastMoment } from './branch.ts';
import { preview } from './preview.ts';
import type { Steered } from './steered.ts';

/**
 * Plays the part of the branch that is saved. It ends at the current moment, unless the page's verdict depends on later
 * events, such as a violation that the user has not stepped to yet.
 */
async function partToSave({ savesSteps = false } = {}): Promise<Steered | null> {
  state.playing.value = false;
  const shown = state.animation.value!;
  const part = await preview({ savesSteps });
  if (part === null || part.animation.verdict === shown.verdict || state.animation.value !== shown) return part;
  return preview({ savesSteps, at: lastMoment() });
}

/** The buttons that save a branch. */
export function SaveBranch() {
  if (state.branch.value === null) return null;
  return (
    <>
      <SaveSchedule />
      {/* The steps of a saved schedule are not commands. */}
      {state.order.value!.schedule === undefined && <SaveSteps />}
    </>
  );
}

/** Downloads an artifact that `splitbrain replay` plays. */
export function SaveSchedule() {
  const save = async () => {
    const steered = await partToSave();
    if (steered !== null) download(`${steered.animation.title}-by-hand.json`, steered.artifact!, 'application/json');
  };
  return (
    <button type="button" title="Play the file with: splitbrain replay FILE" onClick={save}>
      Save schedule
    </button>
  );
}

/** Downloads a scenario with `steps`. */
function SaveSteps() {
  const save = async () => {
    const steered = await partToSave({ savesSteps: true });
    if (steered === null) return;
    const saved = steered.saved!;
    if ('text' in saved) download(`${steered.animation.title}-steps.yaml`, saved.text, 'application/yaml');
    else
      state.problems.value = [
        `Steps cannot reproduce this run, because ${saved.whyNot}.\nSelect Save schedule, which keeps every event.`,
      ];
  };
  return (
    <button
      type="button"
      title="Save a scenario that takes these steps. Its run continues after them, and also checks liveness."
      onClick={save}
    >
      Save steps
    </button>
  );
}
