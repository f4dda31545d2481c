// Keeps the address and the screen alike, so that Back, reload and a copied address all show what the user saw.
import { batch, effect, signal } from '@preact/signals';
import { forgetBranch, isBusy } from '../branch/branch.ts';
import { keepUndo, pauseUndo } from '../branch/kept-undo.ts';
import { draft, change as editLogs } from '../editor/draft.ts';
import { draftSuffix, linkedDraft } from '../editor/linked-draft.ts';
import {
  currentEntry,
  followEntries,
  noteNextAddress,
  pushEntry,
  remember,
  replaceAddress,
} from '../player/entries.ts';
import { followedLink, link, linkTo, linkToRequest } from '../player/link.ts';
import { close, open } from '../player/simulator.ts';
import * as state from '../player/state.ts';
import { presenting } from '../player/viewport.ts';
import {
  currentOrder,
  exampleWith,
  isEditedSinceRun,
  origin,
  type Shelf,
  text,
  textOfRun,
  writtenOrder,
} from './desk.ts';
import { pack, unpack } from './packed.ts';

/** The scenario of a first visit. Its lines are short enough for the editor not to wrap them. */
const FIRST_SCENARIO = `scenario: leader-crash
protocol: raft
nodes: 5
clients: 2
run: { for: 4s, seeds: 20 }
faults:
  - at: 1s
    crash: leader
    for: 2s
expect:
  eventually:
    - progress: true
      within: 2s
      after: crash
`;

/** Browsers refuse to change the address many times a second. */
const WRITE_DELAY_MS = 300;

/** Why the page does not show the scenario that the address named, or null. */
export const linkProblem = signal<string | null>(null);
/** True if the user has asked for the sweep's report. Each entry of the browser's history remembers this. */
export const wantsReport = signal(false);
/** Counts the addresses that the screen has followed. */
export const addressesRead = signal(0);
/** True while the screen has not caught up with a new address. */
const isReading = signal(true);

/** Returns the parameters that name an example, or that contain any other text. Unlike packing, this takes no time. */
function plainParametersOf(shelf: Shelf, scenario: string): URLSearchParams {
  const from = origin.value;
  const example = exampleWith(shelf, scenario);
  if (example !== undefined) return new URLSearchParams({ scenario: example.name });
  const needsOrigin = from !== undefined && (from.protocol ?? from.files) !== undefined;
  return new URLSearchParams({ ...(needsOrigin && { scenario: from.name }), plain: scenario });
}

/** The parameters that contain a text as it is written, and those that contain it packed. */
const PACKED_NAMES = { plain: 'text', 'plain-ran': 'ran' };

async function packed(plain: URLSearchParams): Promise<URLSearchParams> {
  const parameters = new URLSearchParams(plain);
  for (const [name, packedName] of Object.entries(PACKED_NAMES)) {
    const scenario = plain.get(name);
    parameters.delete(name);
    if (scenario !== null) parameters.set(packedName, await pack(scenario));
  }
  return parameters;
}

export const hasRun = (): boolean => state.animation.value !== null || state.progress.value !== null;

/** After an edit, the address still describes the run on the screen. Without one, it describes a run of the new text. */
const describesPlayer = () => !isEditedSinceRun.value || hasRun();

/** Until a run is ready, the player's moment and actions are not yet those that the address asks for. */
function isLoading(): boolean {
  return describesPlayer() && (state.progress.value !== null || state.linkedBranch.value !== null || isBusy.value);
}

/** Returns the parameters with the editor's text, and with the earlier text whose run the player shows. */
function textParameters(shelf: Shelf): URLSearchParams {
  const parameters = plainParametersOf(shelf, text.value);
  if (isEditedSinceRun.value && hasRun()) parameters.set('plain-ran', textOfRun.value);
  return parameters;
}

function playerParameters(shelf: Shelf): string {
  const ofRun = isLoading() ? linkToRequest() : linkToRun(shelf);
  if (ofRun !== null) return `${ofRun.split('#')[1]}${presenting.value ? '&present' : ''}${draftSuffix()}`;
  // The player is still following the address.
  const parameters = followedLink();
  for (const name of ['scenario', ...Object.entries(PACKED_NAMES).flat()]) parameters.delete(name);
  return `${parameters}`;
}

function linkToRun(shelf: Shelf): string {
  return state.animation.value !== null && describesPlayer()
    ? linkTo(state.order.value!, state.moment.peek(), state.branch.value)
    : linkTo(currentOrder(shelf), null, null);
}

export async function linkToScreen(shelf: Shelf): Promise<string> {
  const ofPlayer = playerParameters(shelf);
  return `${location.href.split('#')[0]}#${await packed(textParameters(shelf))}&${ofPlayer}`;
}

/** Unlike the link, this fragment is available at once. */
const plainFragment = (shelf: Shelf) => `#${textParameters(shelf)}&${playerParameters(shelf)}`;

async function writeAddress(shelf: Shelf): Promise<void> {
  if (isReading.value) return;
  const [entry, written] = [currentEntry(), plainFragment(shelf)];
  const address = await linkToScreen(shelf);
  if (currentEntry() !== entry || isReading.value) return;
  replaceAddress(address);
  // The user may have typed while the text was being packed.
  if (plainFragment(shelf) !== written) noteNextAddress(plainFragment(shelf));
}

export function showReport(isWanted: boolean): void {
  if (wantsReport.value === isWanted) return;
  wantsReport.value = isWanted;
  remember({ wantsReport: isWanted });
}

function readEntry(): void {
  wantsReport.value = history.state?.wantsReport === true;
}

/** Adds an entry to the browser's history, so that Back returns to what is on the screen now. */
export async function addEntry(shelf: Shelf): Promise<void> {
  await writeAddress(shelf);
  pushEntry();
  keepUndo();
  readEntry();
}

/** Opens an example or a draft as a new entry of the browser's history. */
export async function navigate(shelf: Shelf, scenario: string, originName: string | undefined): Promise<void> {
  await writeAddress(shelf);
  // The new origin must not be noted for the entry that the user leaves.
  isReading.value = true;
  origin.value = shelf.examples.find(({ name }) => name === originName);
  pushEntry(`#${await packed(plainParametersOf(shelf, scenario))}`);
  readEntry();
  await readAddress(shelf);
}

async function readAddress(shelf: Shelf): Promise<void> {
  isReading.value = true;
  pauseUndo();
  const address = location.href;
  const { examples } = shelf;
  const { scenario: name, text: packedText, plain, ran: packedRan, 'plain-ran': plainRan } = Object.fromEntries(link());
  const named = examples.find((example) => example.name === name);
  // A lecturer's own site opens with one of its scenarios.
  const isBundled = examples.some((example) => example.name === 'raft/leader-crash');
  const example = named ?? (isBundled ? undefined : examples[0]);
  let linked = plain ?? example?.text ?? FIRST_SCENARIO;
  let ran = plainRan;
  let problem = name !== undefined && named === undefined ? `This site has no example '${name}'.` : null;
  try {
    if (packedText !== undefined) {
      linked = await unpack(packedText);
      problem = null;
    }
    if (packedRan !== undefined) ran = await unpack(packedRan);
  } catch (error) {
    problem = error instanceof RangeError ? error.message : 'The scenario in this link is damaged or cut short.';
  }
  if (location.href !== address) return;
  batch(() => {
    close();
    forgetBranch();
    editLogs(problem === null ? linkedDraft() : null);
    origin.value = example;
    text.value = linked;
    presenting.value = problem === null && link().has('present');
    linkProblem.value = problem && `${problem} Another scenario is shown instead.`;
    // The link's seed, changes and time mean nothing for another scenario.
    open({ order: writtenOrder(shelf, ran ?? linked), around: null }, problem === null);
    isReading.value = false;
    keepUndo();
    addressesRead.value += 1;
  });
}

/** Returns a function that ends the synchronisation. */
export function keepAddress(shelf: Shelf): () => void {
  const stopFollowing = followEntries(() => void readAddress(shelf));
  readEntry();
  addEventListener('popstate', readEntry);
  const stop = effect(() => {
    if (isReading.value || (linkProblem.value !== null && !isEditedSinceRun.value)) return;
    noteNextAddress(plainFragment(shelf));
    if (isLoading()) return;
    // The effect runs again after any of these has changed. During playback, the moment changes with every frame.
    void [text.value, state.order.value, state.branch.value, presenting.value, draft.value];
    void (state.playing.value || state.moment.value);
    const timer = setTimeout(() => writeAddress(shelf), WRITE_DELAY_MS);
    return () => clearTimeout(timer);
  });
  return () => {
    stopFollowing();
    removeEventListener('popstate', readEntry);
    stop();
  };
}
