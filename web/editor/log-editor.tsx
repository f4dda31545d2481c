import { beforeEditing, canUndo } from '../branch/branch.ts';
import { download } from '../player/download.ts';
import { EDITED_FILE, editedOrder } from '../player/order.ts';
import { Problems } from '../player/problems.tsx';
import { open } from '../player/simulator.ts';
import * as state from '../player/state.ts';
import { presenting } from '../player/viewport.ts';
import {
  answered,
  ask,
  cancel,
  canUndoChange,
  change,
  draft,
  hidesNewRun,
  omissions,
  pending,
  undoChange,
} from './draft.ts';
import { type DraftServer, MOST_SERVERS } from './draft-server.ts';
import { LogGrid } from './grid.tsx';

const EMPTY: DraftServer = { cells: [], term: '', isDown: false };
const HINTS = {
  typing: 'A space moves to the next entry, and Enter to the next server.',
  newRun:
    'The grid keeps your own logs, not those of the new run. Questions use its protocol and bug. Cancel shows that run.',
};
const TONES = { yes: 'good', no: 'bad', unknown: 'warn' } as const;

/** Puts the edited logs on the stage, unless they cannot occur. In that case, the answer says why. */
async function runFromHere(): Promise<void> {
  const result = await ask('occurs');
  if (result?.text == null || result.answer.kind === 'no') return;
  const original = state.order.value!;
  beforeEditing.value = { original, text: result.text };
  change(null);
  open({ order: editedOrder(original, result.text), around: null }, false);
}

async function save(): Promise<void> {
  const result = await ask('occurs');
  if (result?.text != null) download(EDITED_FILE, result.text, 'application/yaml');
}

/** Takes the place of the stage while the user enters logs and asks about them. */
export function LogEditor() {
  const servers = draft.value!;
  const answer = answered.value;
  return (
    <main class={presenting.value ? 'player editing presenting' : 'player editing'} aria-busy={pending.value !== null}>
      <header>
        <h1>Edit the logs</h1>
      </header>
      <div class={`caption ${answer === null ? 'plain' : TONES[answer.kind]}`} role="status">
        <strong>{answer?.answer ?? (pending.value === null ? 'Enter the term of each entry' : 'Searching …')}</strong>
        {answer === null && <span>{hidesNewRun.value ? HINTS.newRun : HINTS.typing}</span>}
      </div>
      <section class="log-grid" aria-label="Logs">
        <LogGrid />
        <p>
          <button type="button" disabled={servers.length >= MOST_SERVERS} onClick={() => change([...servers, EMPTY])}>
            Add a server
          </button>
          <button type="button" disabled={servers.length <= 1} onClick={() => change(servers.slice(0, -1))}>
            Remove a server
          </button>
          <button type="button" onClick={() => change(servers.map(() => EMPTY))}>
            Clear
          </button>
          <button type="button" disabled={!canUndoChange.value} onClick={undoChange}>
            Undo
          </button>
        </p>
        {omissions.value.length > 0 && <p class="omissions">{omissions.value.join(' ')} Answers apply to the grid.</p>}
      </section>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable with the keyboard */}
      <section class="grounds" aria-label="Reason and assumptions" tabIndex={0}>
        {answer !== null && (
          <>
            <h2>Reason</h2>
            <Lines lines={answer.reason} />
          </>
        )}
        {answer !== null && answer.assumptions.length > 0 && (
          <details>
            <summary>Assumptions</summary>
            <Lines lines={answer.assumptions} />
          </details>
        )}
      </section>
      <div class="controls" role="toolbar" aria-label="Questions">
        <button type="button" class="primary" onClick={() => ask('occurs')}>
          Can this occur?
        </button>
        <button type="button" class="primary" onClick={() => ask('outcomes')}>
          Who can win?
        </button>
        <button type="button" class="apart" onClick={runFromHere}>
          Run from here
        </button>
        <button type="button" onClick={save}>
          Save as scenario
        </button>
        <button type="button" onClick={() => cancel(canUndo())}>
          Cancel
        </button>
      </div>
      <Problems />
    </main>
  );
}

function Lines({ lines }: { readonly lines: readonly string[] }) {
  return (
    <ul>
      {lines.map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}
