import { useLayoutEffect, useRef } from 'preact/hooks';
import { ANSWER_SIGNS } from '../animation.ts';
import { epochColour } from '../player/pictures/theme.ts';
import { answered, change, draft } from './draft.ts';
import { type DraftServer, MOST_ENTRIES, NO_VOTE, nameInGrid } from './draft-server.ts';

const INDEXES = Array.from({ length: MOST_ENTRIES }, (_, at) => at);
/** The keys that move between cells, with the change of the row and of the column. */
const MOVES: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  Enter: [1, -MOST_ENTRIES],
};

function changeServer(server: number, part: Partial<DraftServer>): void {
  change(draft.value!.with(server, { ...draft.value![server]!, ...part }));
}

/** The logs as a table of fields. Typing or pasting `1 1 2` fills three cells. */
export function LogGrid() {
  const table = useRef<HTMLTableElement>(null);
  const focus = (server: number, at: number) => {
    const column = Math.max(0, Math.min(MOST_ENTRIES - 1, at));
    const field = table.current!.querySelector<HTMLInputElement>(`[data-cell="${server} ${column}"]`);
    field?.focus();
    field?.select();
  };
  useLayoutEffect(() => focus(0, 0), []);
  const onInput = (server: number, at: number, field: HTMLInputElement) => {
    const typed = field.value.replace(/^\D+/, '').split(/\D+/);
    const { cells } = draft.value![server]!;
    // A separator at the end only moves to the next cell.
    const terms = typed.length > 1 && typed.at(-1) === '' ? typed.slice(0, -1) : typed;
    // A separator that replaces the selected term keeps that term.
    const isSkipped = field.value !== '' && typed[0] === '';
    if (!isSkipped) changeServer(server, { cells: INDEXES.map((each) => terms[each - at] ?? cells[each] ?? '') });
    field.value = draft.value![server]!.cells[at] ?? '';
    if (typed.length > 1 || isSkipped) focus(server, at + Math.max(1, typed.length - 1));
  };
  const onKey = (server: number, at: number, event: KeyboardEvent) => {
    const isEmpty = (event.currentTarget as HTMLInputElement).value === '';
    const move = MOVES[event.key === 'Backspace' && isEmpty ? 'ArrowLeft' : event.key];
    if (move === undefined) return;
    event.preventDefault();
    focus(server + move[0], at + move[1]);
  };
  return (
    <table ref={table}>
      <thead>
        <tr>
          <td />
          {INDEXES.map((at) => (
            <th key={at} scope="col">
              {at + 1}
            </th>
          ))}
          <th scope="col">term</th>
          <th scope="col">vote</th>
          <th scope="col">down</th>
        </tr>
      </thead>
      <tbody>
        {draft.value!.map(({ cells, term, votedFor, isDown }, server) => (
          <tr key={server} class={isDown ? 'down' : ''}>
            <th scope="row">
              <Ruling name={nameInGrid(server)} />
              {nameInGrid(server)}
            </th>
            {INDEXES.map((at) => (
              <td key={at}>
                <input
                  class={cells[at] ? 'filled' : ''}
                  style={{ '--term': epochColour(Number(cells[at] ?? 0)) }}
                  aria-label={`Term of entry ${at + 1} on ${nameInGrid(server)}`}
                  data-cell={`${server} ${at}`}
                  inputMode="numeric"
                  value={cells[at] ?? ''}
                  onClick={({ currentTarget }) => currentTarget.select()}
                  onInput={({ currentTarget }) => onInput(server, at, currentTarget)}
                  onKeyDown={(event) => onKey(server, at, event)}
                />
              </td>
            ))}
            <td class="own-term">
              <input
                aria-label={`Current term of ${nameInGrid(server)}`}
                inputMode="numeric"
                placeholder="any"
                value={term}
                onInput={({ currentTarget }) => changeServer(server, { term: currentTarget.value.replace(/\D/g, '') })}
              />
            </td>
            <td>
              <Vote server={server} votedFor={votedFor} />
            </td>
            <td>
              <input
                type="checkbox"
                aria-label={`${nameInGrid(server)} is down`}
                checked={isDown}
                onChange={() => changeServer(server, { isDown: !isDown })}
              />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Vote({ server, votedFor }: { readonly server: number; readonly votedFor: string | undefined }) {
  // A vote for a server that has been removed stays visible, because the answer will name it.
  const choices = new Set([NO_VOTE, ...draft.value!.map((_, each) => nameInGrid(each)), votedFor ?? NO_VOTE]);
  return (
    <select
      aria-label={`Vote of ${nameInGrid(server)}`}
      value={votedFor ?? ''}
      onChange={({ currentTarget }) => changeServer(server, { votedFor: currentTarget.value || undefined })}
    >
      <option value="">any</option>
      {[...choices].map((choice) => (
        <option key={choice}>{choice}</option>
      ))}
    </select>
  );
}

/** Marks whether a server can win, once that has been asked. */
function Ruling({ name }: { readonly name: string }) {
  const isPossible = answered.value?.outcomes?.find(({ outcome }) => outcome === name)?.isPossible ?? null;
  if (isPossible === null) return null;
  return <span class={isPossible ? 'pass' : 'fail'}>{ANSWER_SIGNS[isPossible ? 'yes' : 'no']} </span>;
}
