import { act, advance, redo, retreat, undo } from '../branch/branch.ts';
import { closeMenu, menu } from '../branch/menu.tsx';
import { draft } from '../editor/draft.ts';
import { help } from './help.tsx';
import { jump, toggle } from './playback.ts';
import { pick, zoomBy } from './pointing.ts';
import * as state from './state.ts';
import { presenting } from './viewport.ts';

const { animation, moment, picked } = state;

/** Steps one event forward or back. If causes are highlighted, the highlight moves to the new event. */
function step(by: 1 | -1) {
  const next = state.stepOf(moment.value.row) + by;
  state.goToStep(next);
  if (picked.value !== null) pick(next);
}

const keys: Readonly<Record<string, () => void>> = {
  ' ': toggle,
  ArrowRight: advance,
  ArrowLeft: retreat,
  'Shift+ArrowRight': () => step(1),
  'Shift+ArrowLeft': () => step(-1),
  Enter: () => pick(Math.max(0, state.stepOf(moment.value.row))),
  n: advance,
  p: retreat,
  PageDown: advance,
  PageUp: retreat,
  e: () => jump(1, 'election'),
  f: () => jump(1, 'fault'),
  v: () => jump(1, 'violation'),
  a: () => act('flush'),
  u: undo,
  r: redo,
  b: () => {
    presenting.value = !presenting.value;
  },
  d: state.togglePanels,
  '+': () => zoomBy(0.7),
  '-': () => zoomBy(1.4),
  Home: () => state.goTo(0),
  End: () => state.goTo(animation.value!.endUs),
  Escape: () => {
    if (!help.value && picked.value === null && menu.value === null) presenting.value = false;
    closeMenu();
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
  const { target, key, ctrlKey, metaKey, altKey, shiftKey } = event;
  if (animation.value === null || draft.value !== null || ctrlKey || metaKey || altKey) return;
  const isIn = (selector: string) => target instanceof Element && target.closest(selector) !== null;
  if (isIn('input:not(.position), select, textarea, [contenteditable]')) return;
  const action = (shiftKey ? keys[`Shift+${key}`] : undefined) ?? keys[key];
  // If the focused control is activated by this key, do not treat the key as a shortcut.
  if (action === undefined || (key === 'Enter' && isIn('a[href]'))) return;
  if ((key === ' ' || key === 'Enter') && isIn('button, summary')) return;
  // These keys scroll the details.
  if (key.startsWith('Page') && state.showsPanels.value) return;
  event.preventDefault();
  action();
}
