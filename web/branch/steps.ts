// The branches that Undo and Redo lead to. The tab's storage has their requests, so that they outlast a reload.
import * as state from '../player/state.ts';
import { keyOf, loadInTab, removeInTab, saveInTab } from '../storage.ts';
import type { SteerRequest } from './steered.ts';

/** What the stage shows. */
export function snapshot(moment: state.Moment) {
  const { branch, order, animation, timeline, counterexample } = state;
  return {
    moment,
    branch: branch.value,
    order: order.value,
    animation: animation.value,
    timeline: timeline.value,
    counterexample: counterexample.value,
  };
}

export type Snapshot = ReturnType<typeof snapshot>;

/** A branch that the user has left. All steps belong to one run, and their orders differ only in the planted bug. */
export interface Step {
  readonly request: Omit<SteerRequest, 'order'>;
  readonly bug: string | null;
  readonly moment: state.Moment;
  /** After a reload, this is missing and the request must be played again. */
  readonly shown?: Snapshot;
}

export function stepAt(moment: state.Moment): Step {
  const { order, ...request } = state.branch.value!.request;
  return { request, bug: order.bug, moment, shown: snapshot(moment) };
}

/** The branches that precede and follow the current one. */
export const steps: { earlier: Step[]; undone: Step[] } = { earlier: [], undone: [] };

const PREFIX = 'splitbrain-steps';

function runKey(): string {
  const { text, seed, variant, overrides = [] } = state.order.value ?? {};
  const changes = overrides.map(({ path, value }) => `${path}=${value}`);
  return keyOf(PREFIX, [text, seed, variant, changes, state.branch.value?.request.setup ?? []]);
}

/** Identifies the run on the stage, with the user's actions. */
export function stageKey(): string {
  const { takeover, played } = state.branch.value?.steered ?? {};
  return keyOf(runKey(), [state.order.value?.bug, takeover?.events, played]);
}

export function storeSteps(): void {
  const stored = (list: readonly Step[]) => list.map(({ request, bug, moment }) => ({ request, bug, moment }));
  saveInTab(runKey(), { stage: stageKey(), earlier: stored(steps.earlier), undone: stored(steps.undone) });
}

/** Takes over the stored steps if they surround what the stage shows. */
export function resumeSteps(): void {
  const stored = loadInTab(runKey()) as (typeof steps & { readonly stage: string }) | null;
  if (stored?.stage !== stageKey()) return;
  steps.earlier = stored.earlier;
  steps.undone = stored.undone;
}

export function forgetStoredSteps(): void {
  removeInTab(PREFIX);
}
