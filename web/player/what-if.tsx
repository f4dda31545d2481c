import { useSignal } from '@preact/signals';
import { isEditable, type Order } from '../../src/report/page/opening.ts';
import { plant } from '../branch/branch.ts';
import { SaveBranch } from '../branch/save.tsx';
import { Changes } from './changes.tsx';
import { Export } from './export.tsx';
import { ShowFigures } from './figures.tsx';
import { help } from './help.tsx';
import { chosenSeed } from './order.ts';
import { Picture } from './pictures/canvas.tsx';
import { drawBefore } from './pictures/overview.ts';
import { run } from './simulator.ts';
import { Speed } from './speed.tsx';
import * as state from './state.ts';

const { animation, order } = state;

/** Shows the run before the last change, for comparison. */
export function Compare() {
  const old = state.before.value;
  if (old === null || order.value === null) return null;
  return (
    <section class="before">
      <h2>
        Before the change{' '}
        <small>
          {old.command.replace(/^.*--seed/, 'seed')} · <span class={old.verdict ?? ''}>{old.verdict ?? 'stopped'}</span>
        </small>
        <button
          type="button"
          class="quiet"
          aria-label="Close the comparison"
          onClick={() => {
            state.before.value = null;
          }}
        >
          ×
        </button>
      </h2>
      <Picture label="The run before the change" draw={drawBefore} />
    </section>
  );
}

export function WhatIf() {
  const shown = animation.value!;
  const asked = order.value!;
  const change = (part: Partial<Order>) => run({ ...asked, ...part });
  if (!isEditable(asked)) {
    const seed = shown.hash === '' ? '' : `, seed ${shown.seed}`;
    return (
      <footer>
        <span>
          {asked.schedule === undefined
            ? `Recorded run${seed}. You cannot change the run, because its nodes do not run in this page.`
            : 'Saved schedule. Act at any step to continue differently.'}
        </span>
        <Sharing />
      </footer>
    );
  }
  // Choosing "none" would not remove a bug that the scenario itself sets.
  const hasOwnBug = asked.bug === null && shown.bug !== null;
  return (
    <footer>
      <label>
        seed
        <button
          type="button"
          aria-label="Previous seed"
          onClick={() => change(chosenSeed(Math.max(0, asked.seed - 1)))}
        >
          ‹
        </button>
        <input
          type="number"
          min="0"
          style={{ '--digits': String(asked.seed).length }}
          value={asked.seed}
          onChange={({ currentTarget: box }) => {
            if (box.value !== '' && box.validity.valid) change(chosenSeed(box.valueAsNumber));
            else box.value = String(asked.seed);
          }}
        />
        <button type="button" aria-label="Next seed" onClick={() => change(chosenSeed(asked.seed + 1))}>
          ›
        </button>
      </label>
      {shown.bugs.length > 0 && (
        <label>
          planted bug
          <select
            value={asked.bug ?? shown.bug ?? ''}
            disabled={hasOwnBug}
            title={hasOwnBug ? 'The scenario sets this bug' : undefined}
            onChange={({ currentTarget: { value } }) => plant(value || null)}
          >
            <option value="">none (correct protocol)</option>
            {shown.bugs.map(({ name, about }) => (
              <option key={name} value={name} title={about}>
                {name}
              </option>
            ))}
          </select>
        </label>
      )}
      <Changes />
      {shown.yaml !== undefined && <Copy label="copy as YAML" text={shown.yaml} />}
      <Sharing />
    </footer>
  );
}

/** The controls that every run has: its speed, its exports and its command. */
function Sharing() {
  const { command, verdict, hash, events } = animation.value!;
  // The command of edited logs would name a file that exists only in this page.
  const hasCommand = command !== '' && order.value?.derivedFrom === undefined;
  return (
    <>
      <Speed />
      <ShowFigures />
      <Export />
      <SaveBranch />
      <button
        type="button"
        title="Keyboard shortcuts (?)"
        onClick={() => {
          help.value = !help.value;
        }}
      >
        Keys
      </button>
      {hasCommand && <Copy class="command" label={command} text={command} />}
      <span class="hash">
        {verdict !== null && hash !== '' && !state.isOutdated.value && (
          <>
            trace <code>{hash}</code> ·{' '}
          </>
        )}
        {events.toLocaleString('en')} events
      </span>
    </>
  );
}

interface CopyProps {
  readonly label: string;
  readonly text: string;
  readonly class?: string;
}

const COPIED_MS = 1_500;

function Copy({ label, text, ...props }: CopyProps) {
  const copied = useSignal(false);
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text);
    } catch {
      state.problems.value = ['The browser denied access to the clipboard, so copy the text from here:', text];
      return;
    }
    copied.value = true;
    setTimeout(() => {
      copied.value = false;
    }, COPIED_MS);
  };
  return (
    <button type="button" title="Copy" class={props.class ?? 'copy'} onClick={copy}>
      {copied.value ? 'copied' : <code>{label}</code>}
    </button>
  );
}
