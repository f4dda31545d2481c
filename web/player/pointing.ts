import { asMilliseconds } from '../../src/core/base/text/written-durations.ts';
import { withOverride } from './changes.tsx';
import { stepNear } from './pictures/lanes.ts';
import { faultNear, timeAt } from './pictures/overview.ts';
import { askDetails, run } from './simulator.ts';
import * as state from './state.ts';

const { animation, moment, node, order, picked, playing } = state;

export function scrub(x: number, y: number, { width }: { width: number }, { type }: PointerEvent) {
  const shown = animation.value!;
  const timeUs = Math.max(0, Math.min(shown.endUs, timeAt(x, width, shown.endUs)));
  const fault = type === 'pointerdown' ? faultNear(shown, x, y, width) : (state.dragged.value?.fault ?? null);
  playing.value = false;
  if (fault === null) state.goTo(timeUs);
  else state.dragged.value = { fault, atUs: Math.round(timeUs / 1e4) * 1e4 };
}

/** Reruns the scenario after a fault has been dragged to a new time. A repeated fault moves as a whole. */
export function drop() {
  const held = state.dragged.value;
  if (held === null) return;
  state.dragged.value = null;
  const { entry, startUs, sinceFirstUs = 0 } = animation.value!.faults[held.fault]!;
  if (entry === null || Math.abs(held.atUs - startUs) < 1e4) return;
  const firstUs = Math.max(0, held.atUs - sinceFirstUs);
  const moved = withOverride(order.value!, { path: `${entry}.at`, value: asMilliseconds(firstUs) });
  run(moved, Math.max(0, firstUs + sinceFirstUs - 4 * animation.value!.latencyUs));
}

export function pickEvent(x: number, y: number, { width, height }: { width: number; height: number }) {
  pick(stepNear(animation.value!, x, y, width, height));
}

/** Toggles the highlighting of an event's causes and effects. */
export function pick(step: number | null) {
  playing.value = false;
  picked.value = step === picked.value ? null : step;
  state.details.value = [];
  if (step === null || picked.value === null) return;
  const { steps, node: whose } = animation.value!;
  const at = whose[steps[step]! - 1]!;
  if (at >= 0 && animation.value!.actors[at]!.isServer) node.value = at;
  askDetails(step === 0 ? 0 : steps[step - 1]!, steps[step]!);
}

export function zoom(event: WheelEvent) {
  if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
    state.goTo(moment.value.timeUs + ((event.deltaX || event.deltaY) * state.zoomUs.value) / 900);
  } else zoomBy(1.0016 ** event.deltaY);
}

export function zoomBy(factor: number) {
  state.fitsCounterexample.value = false;
  state.zoomUs.value = Math.min(animation.value!.endUs * 1.6, Math.max(500, state.zoomUs.value * factor));
}
