import { effect, signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { Order } from '../../src/report/page/opening.js';
import type { Shelf as Embedded, Example } from '../../src/report/page/shelf.js';
import { type ScenarioText, textsOf } from '../../src/scenario/text/scenario-text.js';
import { link } from '../player/link.js';
import { orderOf, seedIn } from '../player/order.js';
import { Player } from '../player/player.js';
import { examine, findProblems, open } from '../player/simulator.js';
import * as state from '../player/state.js';
import { type Draft, loadDraft, saveDraft } from './draft.js';
import { Editor } from './editor.js';
import { pack, unpack } from './packed.js';
import type { Schema } from './schema.js';

export type Shelf = Embedded<Schema>;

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

const text = signal('');
const draft = signal<Draft | null>(loadDraft());
/** The scenario that the URL selects. Any other text in the editor is a draft. */
let linkedText: string | null = null;
/** The example from which the editor's text was derived. */
let origin: Example | undefined;
/** The value of the draft in the list of examples. */
const DRAFT = '.draft';

/** Adds the files that a scenario refers to. Only the examples have such files, and several may use the same name. */
function sourceOf({ examples }: Shelf, scenario: string): ScenarioText {
  const isNamed = ({ path }: { readonly path: string }) => scenario.includes(path.split('/').at(-1)!);
  const fits = (example: Example | undefined) =>
    example?.files !== undefined && [...example.files.bases, ...example.files.configs].some(isNamed);
  const known = examples.filter((example) => example.text === scenario);
  return { text: scenario, files: [origin, ...known, ...examples].find(fits)?.files };
}

/** Returns the modules of the protocol file that a scenario names. Several folders may have a file of that name. */
function protocolOf(shelf: Shelf, scenario: string): Order['protocol'] {
  const texts = textsOf(sourceOf(shelf, scenario)).join('\n');
  const fits = (example: Example | undefined) =>
    example?.protocol !== undefined && texts.includes(example.protocol.path);
  return [origin, ...shelf.examples].find(fits)?.protocol?.modules ?? null;
}

/** Builds a run request for the editor's text. An unmodified example keeps its file name, so that the displayed command works. */
function orderFor(shelf: Shelf, seed = seedIn(textsOf(sourceOf(shelf, text.value)).join('\n'))): Order {
  const known = shelf.examples.find((entry) => entry.text === text.value);
  const order = { ...orderOf(text.value, seed, [], protocolOf(shelf, text.value)), ...sourceOf(shelf, text.value) };
  return known === undefined ? order : { ...order, file: known.file };
}

/**
 * Runs the editor's text. The seed, overrides and time in the URL apply only if the text is the scenario from that URL.
 */
function run(shelf: Shelf): void {
  open({ order: orderFor(shelf), around: null }, false);
}

async function fromAddress(shelf: Shelf): Promise<void> {
  const { examples } = shelf;
  const { scenario, text: packed } = Object.fromEntries(link());
  // A lecturer's own site opens with one of its scenarios.
  const isBundled = examples.some(({ name }) => name === 'raft/leader-crash');
  origin = examples.find(({ name }) => name === scenario) ?? (isBundled ? undefined : examples[0]);
  let linked = origin?.text ?? FIRST_SCENARIO;
  let problem: string | null = null;
  try {
    if (packed !== undefined) linked = await unpack(packed);
  } catch (error) {
    problem = `This link does not contain a valid scenario: ${(error as Error).message}`;
  }
  const restored = draft.value?.fragment === location.hash ? draft.value.text : null;
  linkedText = linked;
  text.value = restored ?? linked;
  open({ order: orderFor(shelf), around: null }, restored === null);
  if (problem !== null) state.problems.value = [problem];
}

/** Saves every edit. After the user returns to the linked scenario, the draft stays available in the list of examples. */
function keepDraft(): () => void {
  return effect(() => {
    const edited = text.value;
    const before = draft.peek();
    if (linkedText === null || (edited === linkedText && before === null)) return;
    const next = edited === linkedText ? { ...before!, fragment: null } : { text: edited, fragment: location.hash };
    draft.value = next;
    saveDraft(next);
  });
}

function choose(shelf: Shelf, name: string): void {
  const fragment = `#scenario=${name.split('/').map(encodeURIComponent).join('/')}`;
  if (name !== DRAFT && location.hash !== fragment) location.hash = fragment;
  else {
    text.value = name === DRAFT ? draft.value!.text : linkedText!;
    run(shelf);
  }
}

/**
 * Keeps the shareable link up to date. The link either names a bundled scenario or contains the compressed scenario
 * text.
 */
function describe({ examples }: Shelf): () => void {
  return effect(() => {
    const ran = state.order.value?.text;
    if (ran === undefined) return;
    const known = examples.find((entry) => entry.text === ran);
    if (known !== undefined) state.source.value = { scenario: known.name };
    else {
      pack(ran).then((packed) => {
        if (state.order.value?.text === ran)
          state.source.value = { ...((origin?.protocol ?? origin?.files) && { scenario: origin!.name }), text: packed };
      });
    }
  });
}

export function Playground({ shelf }: { readonly shelf: Shelf }) {
  useEffect(() => {
    const follow = () => void fromAddress(shelf);
    follow();
    addEventListener('hashchange', follow);
    const stops = [describe(shelf), keepDraft()];
    return () => {
      removeEventListener('hashchange', follow);
      for (const stop of stops) stop();
    };
  }, [shelf]);
  const folders = [...new Set(shelf.examples.map(({ name }) => name.split('/')[0]!))];
  const chosen = shelf.examples.find((entry) => entry.text === text.value);
  return (
    <div class="playground">
      <section class="desk" aria-label="Scenario">
        <nav aria-label="Site">
          <a href="index.html">splitbrain</a>
          <a href="lessons.html">Lessons</a>
          <a href="docs/reference/scenario.html">Fields</a>
        </nav>
        <select
          aria-label="Example scenarios"
          value={chosen?.name ?? (draft.value?.text === text.value ? DRAFT : '')}
          onChange={(event) => choose(shelf, event.currentTarget.value)}
        >
          <option value="" disabled>
            Choose an example …
          </option>
          {draft.value !== null && <option value={DRAFT}>your draft</option>}
          {folders.map((folder) => (
            <optgroup key={folder} label={folder}>
              {shelf.examples
                .filter(({ name }) => name.startsWith(`${folder}/`))
                .map(({ name, about }) => (
                  <option key={name} value={name} title={about}>
                    {name.slice(folder.length + 1)}
                  </option>
                ))}
            </optgroup>
          ))}
        </select>
        <Editor
          text={text}
          schema={shelf.schema}
          findProblems={(edited) => findProblems(sourceOf(shelf, edited), protocolOf(shelf, edited))}
          onRun={() => run(shelf)}
        />
        <div class="do">
          <button type="button" class="go" title="Ctrl+Enter" onClick={() => run(shelf)}>
            Run
          </button>
          <button type="button" onClick={() => examine(sourceOf(shelf, text.value), protocolOf(shelf, text.value))}>
            Run all seeds
          </button>
          <VariantPicker />
          <Verdict shelf={shelf} />
        </div>
      </section>
      <Player compactBelow={1700} />
    </div>
  );
}

function VariantPicker() {
  const { variant = null, variants = [] } = state.animation.value ?? {};
  if (variants.length < 2) return null;
  return (
    <select
      aria-label="Variant"
      value={variant ?? ''}
      onChange={({ currentTarget }) => {
        open({ order: { ...state.order.value!, variant: currentTarget.value }, around: null }, false);
      }}
    >
      {variants.map((name) => (
        <option key={name}>{name}</option>
      ))}
    </select>
  );
}

/** Shows the verdict for all seeds and variants, with a button that opens a seed that does not pass. */
function Verdict({ shelf }: { readonly shelf: Shelf }) {
  const mark = state.mark.value;
  if (mark === null) return null;
  const { seed, variant, warnings } = mark;
  const verdict = mark.verdict === 'pass' && mark.isVacuous ? 'inconclusive' : mark.verdict;
  const passed = mark.seeds === 1 ? 'its seed passes' : `all ${mark.seeds} seeds pass`;
  const show = (shown: number) => open({ order: { ...orderFor(shelf, shown), variant }, around: 'violation' }, false);
  return (
    <>
      <p class={verdict} role="status">
        {verdict === 'pass'
          ? `✔ ${passed}`
          : `${verdict === 'fail' ? '✖' : '◌ inconclusive:'} ${mark.reasons[0] ?? 'no expectation is checked'} `}
        {seed !== null && (
          <button type="button" onClick={() => show(seed)}>
            Show seed {seed}
          </button>
        )}
      </p>
      {warnings.map((warning) => (
        <p key={warning}>◌ {warning}</p>
      ))}
    </>
  );
}
