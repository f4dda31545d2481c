import { effect } from '@preact/signals';
import { keepBranch } from '../branch/branch.ts';
import { onKey } from './keys.ts';
import { applyTheme } from './pictures/theme.ts';
import { keepTime } from './playback.ts';
import * as state from './state.ts';

/** Initialises the colour scheme, keyboard shortcuts and playback clock for any page with a player. */
export function begin(): void {
  const preference = matchMedia('(prefers-color-scheme: dark)');
  state.dark.value = preference.matches;
  preference.addEventListener('change', () => {
    state.dark.value = preference.matches;
  });
  effect(applyTheme);
  addEventListener('keydown', onKey);
  keepTime();
  keepBranch();
}
