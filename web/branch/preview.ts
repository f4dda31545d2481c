import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { askToSteer } from '../player/simulator.ts';
import * as state from '../player/state.ts';
import { requestAt } from './branch.ts';
import type { Steered } from './steered.ts';

/** Plays the run up to a moment, without changing the stage. */
export function preview({ savesSteps = false, at = state.moment.value } = {}): Promise<Steered | null> {
  return askToSteer({ ...requestAt(at), isPreview: true, savesSteps });
}

/** Returns what the user can do at the current moment, or null while the run plays or the worker is finding out. */
export function useChoices(): Steered | null {
  const known = useSignal<{ readonly moment: state.Moment; readonly steered: Steered | null } | null>(null);
  const isAsking = useSignal(false);
  const moment = state.moment.value;
  const own = state.branch.value?.steered;
  const tip = own?.ends.at(-1) ?? own?.start;
  const isAtTip = tip?.rows === moment.row && tip.atUs === moment.timeUs;
  const isKnown = known.value?.moment === moment;
  const isStill = !state.playing.value && !state.isGliding.value;
  useEffect(() => {
    if (isAtTip || isKnown || !isStill || isAsking.value) return;
    isAsking.value = true;
    preview().then((steered) => {
      known.value = { moment, steered };
      isAsking.value = false;
    });
  });
  if (isAtTip) return own!;
  return isKnown ? known.value!.steered : null;
}
