import { download } from '../player/download.js';
import * as state from '../player/state.js';
import { preview } from './preview.js';

/** The buttons that save a branch up to the current moment. */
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
    state.playing.value = false;
    const steered = await preview();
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
    state.playing.value = false;
    const steered = await preview({ savesSteps: true });
    if (steered === null) return;
    const saved = steered.saved!;
    if ('text' in saved) download(`${steered.animation.title}-steps.yaml`, saved.text, 'application/yaml');
    else
      state.problems.value = [
        `Steps cannot reproduce this run, because ${saved.whyNot}.\nSelect Save schedule, which keeps every event.`,
      ];
  };
  return (
    <button type="button" title="Save a scenario that takes these steps" onClick={save}>
      Save steps
    </button>
  );
}
