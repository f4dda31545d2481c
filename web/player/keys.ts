import { help } from './help.js';
import { toggle } from './playback.js';
import { pick, zoomBy } from './pointing.js';
import * as state from './state.js';
import { presenting, togglePresentation } from './viewport.js';

const { animation, moment, picked } = state;

/** Steps one event forward or back. If causes are highlighted, the highlight moves to the new event. */
function step(by: 1 | -1) {
  const next = state.stepOf(moment.value.row) + by;
  state.goToStep(next);
  if (picked.value !== null) pick(next);
}

const keys: Readonly<Record<string, () => void>> = {
  ' ': toggle,
  ArrowRight: () => step(1),
  ArrowLeft: () => step(-1),
  Enter: () => pick(Math.max(0, state.stepOf(moment.value.row))),
  n: () => state.jump(1),
  p: () => state.jump(-1),
  PageDown: () => state.jump(1),
  PageUp: () => state.jump(-1),
  e: () => state.jump(1, 'election'),
  f: () => state.jump(1, 'fault'),
  v: () => state.jump(1, 'violation'),
  b: togglePresentation,
  d: state.togglePanels,
  '+': () => zoomBy(0.7),
  '-': () => zoomBy(1.4),
  Home: () => state.goTo(0),
  End: () => state.goTo(animation.value!.endUs),
  Escape: () => {
    if (!help.value && picked.value === null) presenting.value = false;
    picked.value = null;
    help.value = false;
  },
  '/': () => {
    state.showsPanels.value = true;
    state.tab.value = 'Timeline';
    // The search field exists after the next render.
    requestAnimationFrame(() => document.getElementById('search')?.focus());
  },
  '?': () => {
    help.value = !help.value;
  },
};

export function onKey(event: KeyboardEvent): void {
  const { target, key, ctrlKey, metaKey, altKey } = event;
  if (animation.value === null || ctrlKey || metaKey || altKey) return;
  const isIn = (selector: string) => target instanceof Element && target.closest(selector) !== null;
  if (isIn('input, select, textarea, [contenteditable]')) return;
  const action = keys[key];
  // If the focused control is activated by this key, do not treat the key as a shortcut.
  if (action === undefined || (key === 'Enter' && isIn('a[href]'))) return;
  if ((key === ' ' || key === 'Enter') && isIn('button, summary')) return;
  // Outside a presentation, these keys scroll the panels.
  if (key.startsWith('Page') && state.showsPanels.value && !presenting.value) return;
  event.preventDefault();
  action();
}
