import { batch, effect } from '@preact/signals';
import type { Chapter } from '../animation.ts';
import { countUpTo } from '../animation.ts';
import { decisionAfter, decisionBefore } from './decisions.ts';
import * as state from './state.ts';

const { animation, moment, playing } = state;

export const prefersStillness = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches;

/** The time at which playback stops automatically, and a callback to run then. */
let destination: { readonly timeUs: number; readonly arrived: () => void } | null = null;

/** Plays up to a given time, or jumps there if the user prefers reduced motion. */
export function playTo(timeUs: number, arrived: () => void = () => {}): void {
  destination = { timeUs, arrived };
  if (prefersStillness()) arrive();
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
  // A branch has no end, because it is extended as it plays.
  if (!playing.value && isOver && state.branch.value === null) state.goTo(state.beginUs.value);
  playing.value = !playing.value;
}

/** The real time that the movement to the next decision takes, and the most latencies that it shows. */
const GLIDE = { ms: 450, latencies: 1.2 };
/** The decision to which the picture is moving. */
let glidesTo: state.Moment | null = null;

/** Goes to the next or the previous decision, of any kind unless one is given. Returns false if there is none. */
export function jump(direction: 1 | -1, kind?: Chapter['kind']): boolean {
  const from = (state.isGliding.value ? glidesTo : null) ?? moment.value;
  const target = (direction === 1 ? decisionAfter : decisionBefore)(state.decisions.value, from, kind);
  if (target === undefined) return false;
  const glides = direction === 1 && target.timeUs > from.timeUs && !state.isGliding.value && !prefersStillness();
  batch(() => {
    playing.value = false;
    state.isGliding.value = glides;
    if (glides) glide(from, target);
    else moment.value = target;
  });
  return true;
}

/** Shows the last messages before a decision on their way. Any other change of the moment ends the movement. */
function glide(from: state.Moment, target: state.Moment): void {
  const { time, latencyUs } = animation.value!;
  const startUs = Math.max(from.timeUs, target.timeUs - GLIDE.latencies * latencyUs);
  const startedMs = performance.now();
  let own = moment.value;
  glidesTo = target;
  const frame = (nowMs: number) => {
    if (glidesTo !== target) return;
    const fraction = Math.max(0, nowMs - startedMs) / GLIDE.ms;
    const timeUs = startUs + (target.timeUs - startUs) * fraction;
    const isInterrupted = moment.value !== own;
    own = fraction >= 1 ? target : { ...target, timeUs, row: Math.min(target.row, countUpTo(time, timeUs)) };
    batch(() => {
      if (!isInterrupted) moment.value = own;
      state.isGliding.value = !isInterrupted && fraction < 1;
    });
    if (state.isGliding.value) requestAnimationFrame(frame);
  };
  frame(startedMs);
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
      const isOver = next >= Math.min(shown.endUs, state.horizonUs.value) && state.branch.value === null;
      if (stop !== undefined || isOver) playing.value = false;
    }
  }
  last = now;
  if (playing.value && due === 0) due = requestAnimationFrame(tick);
}
