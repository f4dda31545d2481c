// The state of the playground: the editor's text, and the planted bug and changes that the player applies to it. The
// run, the sweep and the address all derive from these.
import { computed, signal } from '@preact/signals';
import { type ScenarioText, textsOf } from '../../src/core/scenario/text/scenario-text.ts';
import type { Order, RunOpening } from '../../src/report/page/opening.ts';
import type { Shelf as Embedded, Example } from '../../src/report/page/shelf.ts';
import { forgetAnswer, makeRoomForRun } from '../editor/draft.ts';
import { EDITED_FILE, orderOf } from '../player/order.ts';
import { open } from '../player/simulator.ts';
import * as state from '../player/state.ts';
import type { SweepRequest } from '../simulation/sweep.ts';
import { saveDraft } from './drafts.ts';
import type { Schema } from './schema.ts';

export type Shelf = Embedded<Schema>;

export const text = signal('');
/** The example from which the editor's text was derived. */
export const origin = signal<Example | undefined>(undefined);

/** The text from which the player's run derives. */
export const textOfRun = computed(() => {
  const order = state.order.value;
  if (order === null) return text.value;
  return order.derivedFrom ?? order.text;
});

/** True if the player shows a run of an earlier text. */
export const isEditedSinceRun = computed(() => textOfRun.value !== text.value);

export function exampleWith({ examples }: Shelf, scenario: string): Example | undefined {
  return [origin.value, ...examples].find((example) => example?.text === scenario);
}

export function edit(shelf: Shelf, edited: string): void {
  if (edited === text.value) return;
  if (exampleWith(shelf, edited) === undefined) saveDraft(edited, text.value, origin.value?.name);
  text.value = edited;
  // An answer about the logs would be read as one for the edited text.
  forgetAnswer();
  // The errors of the last run quote lines that may be gone. Without a run, the playground hides them itself.
  if (state.animation.value !== null) state.problems.value = [];
}

/** Adds the files that a scenario refers to. Only the examples have such files, and several may use the same name. */
export function sourceOf({ examples }: Shelf, scenario: string): ScenarioText {
  const isNamed = ({ path }: { readonly path: string }) => scenario.includes(path.split('/').at(-1)!);
  const fits = (example: Example | undefined) =>
    example?.files !== undefined && [...example.files.bases, ...example.files.configs].some(isNamed);
  const known = examples.filter((example) => example.text === scenario);
  return { text: scenario, files: [origin.value, ...known, ...examples].find(fits)?.files };
}

/** Returns the modules of the protocol file that a scenario names. Several folders may have a file of that name. */
export function protocolOf(shelf: Shelf, scenario: string): Order['protocol'] {
  const texts = textsOf(sourceOf(shelf, scenario)).join('\n');
  const fits = (example: Example | undefined) =>
    example?.protocol !== undefined && texts.includes(example.protocol.path);
  return [origin.value, ...shelf.examples].find(fits)?.protocol?.modules ?? null;
}

/** Requests a text as it is written. An example keeps its file name, so that the displayed command works. */
export function writtenOrder(shelf: Shelf, scenario: string): Order {
  const source = sourceOf(shelf, scenario);
  const order = { ...orderOf(scenario, null, [], protocolOf(shelf, scenario)), ...source };
  return { ...order, file: exampleWith(shelf, scenario)?.file ?? order.file };
}

/** Requests the editor's text with the settings that the user has chosen in the player. */
export function currentOrder(shelf: Shelf): Order {
  const written = writtenOrder(shelf, text.value);
  const shown = state.order.value;
  if (shown === null || shown.file === EDITED_FILE) return written;
  const isSeedSettled = shown.earlierFirstSeed === undefined;
  return {
    ...written,
    bug: shown.bug,
    overrides: shown.overrides,
    // An edit may choose other seeds, and may remove the variant.
    seed: shown.seed,
    earlierFirstSeed:
      isSeedSettled && shown.text !== written.text ? state.animation.value?.firstSeed : shown.earlierFirstSeed,
    variant: shown.text === written.text ? shown.variant : null,
    earlierVariant: shown.text === written.text ? shown.earlierVariant : (shown.variant ?? shown.earlierVariant),
  };
}

export function sweepRequest(shelf: Shelf): SweepRequest {
  const { file, text, files, bug, overrides, protocol } = currentOrder(shelf);
  return { file, text, files, bug, overrides, protocol };
}

export function run(shelf: Shelf, choice: Partial<Order> = {}, around: RunOpening['around'] = null): void {
  const shown = state.order.value;
  // The editor's text does not contain edited logs, so only Undo can bring them back. A branch is kept anyway.
  if (shown?.file === EDITED_FILE && state.branch.value === null)
    state.replacedBranches.value = [...state.replacedBranches.value, { order: shown }];
  makeRoomForRun();
  open({ order: { ...currentOrder(shelf), ...choice }, around }, false);
}
