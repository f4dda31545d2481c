import { effect } from '@preact/signals';
import * as state from './state.js';

const { animation, moment, playing } = state;

/** The time at which playback stops automatically, and a callback to run then. */
let destination: { readonly timeUs: number; readonly arrived: () => void } | null = null;

/** Plays up to a given time, or jumps there if the user prefers reduced motion. */
export function playTo(timeUs: number, arrived: () => void = () => {}): void {
  destination = { timeUs, arrived };
  if (matchMedia('(prefers-reduced-motion: reduce)').matches) arrive();
  else playing.value = true;
}

/** Returns true until playback has reached the time that was passed to `playTo`. */
export const hasDestination = (): boolean => destination !== null;

export function forgetDestination(): void {
  destination = null;
}

/** Skips to the time at which playback would stop. */
export function arrive(): void {
  const reached = destination;
  destination = null;
  playing.value = false;
  if (reached === null) return;
  state.goTo(reached.timeUs);
  reached.arrived();
}

export function toggle() {
  const isOver = moment.value.timeUs >= Math.min(animation.value!.endUs, state.horizonUs.value);
  if (!playing.value && isOver) state.goTo(state.beginUs.value);
  playing.value = !playing.value;
}

/**
 * The ID of the pending animation frame, or 0 if there is none. While playback is paused, the page is redrawn only when
 * something changes.
 */
let due = 0;
let last = 0;
export function keepTime(): void {
  effect(() => {
    if (!playing.value || due !== 0) return;
    last = performance.now();
    due = requestAnimationFrame(tick);
  });
}

/** Advances playback by one frame, and pauses at a violation. */
function tick(now: number) {
  due = 0;
  const shown = animation.value;
  if (playing.value && shown !== null) {
    const elapsed = Math.min(0.05, Math.max(0, now - last) / 1000);
    const { timeUs } = moment.value;
    const next = timeUs + elapsed * state.paceAt(timeUs);
    if (destination !== null && next >= destination.timeUs) arrive();
    else if (destination !== null) state.goTo(next);
    else {
      const stop = shown.violations.find((violation) => violation.timeUs > timeUs && violation.timeUs <= next);
      state.goTo(stop?.timeUs ?? next);
      // When playback reaches the end of what has been simulated so far, it waits for more data.
      if (stop !== undefined || next >= Math.min(shown.endUs, state.horizonUs.value)) playing.value = false;
    }
  }
  last = now;
  if (playing.value && due === 0) due = requestAnimationFrame(tick);
}
