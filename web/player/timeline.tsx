import { useComputed, useSignal } from '@preact/signals';
import { countUpTo, type ListedRow } from '../animation.ts';
import { useRowWindow } from './row-window.ts';
import * as state from './state.ts';

const { moment } = state;

export function Timeline() {
  const sought = useSignal('');
  const chosen = useSignal('');
  const topics = useComputed(() => [...new Set(state.timeline.value.flatMap(({ topic }) => topic ?? []))].sort());
  const rows = useComputed(() => {
    const wanted = sought.value.toLowerCase();
    const only = topics.value.find((topic) => topic === chosen.value);
    return state.timeline.value.filter(
      ({ node, text, note, topic, files = [] }) =>
        (only === undefined || topic === only) && [node, text, note, ...files].join(' ').toLowerCase().includes(wanted),
    );
  });
  const times = useComputed(() => rows.value.map(({ timeUs }) => timeUs));
  const at = useComputed(() => countUpTo(times.value, moment.value.timeUs));
  const { first, end, ref, onScroll } = useRowWindow(rows.value, at.value);
  return (
    <>
      <div class="filters">
        <input
          id="search"
          type="search"
          aria-label="Search the timeline"
          placeholder="search the timeline  /"
          value={sought.value}
          onInput={(event) => {
            sought.value = event.currentTarget.value;
          }}
        />
        {topics.value.length > 0 && (
          <select
            aria-label="Kind of row"
            value={chosen.value}
            onChange={(event) => {
              chosen.value = event.currentTarget.value;
            }}
          >
            <option value="">all rows</option>
            {topics.value.map((topic) => (
              <option key={topic}>{topic}</option>
            ))}
          </select>
        )}
      </div>
      <ol class="timeline" aria-label="Timeline" ref={ref} onScroll={onScroll}>
        {rows.value.slice(first, end).map((row, offset) => {
          const index = first + offset;
          return <Row key={index} row={row} after={index - at.value + 1} />;
        })}
      </ol>
    </>
  );
}

/** Lists the steps that led to the first violation, as the terminal does. */
export function Counterexample() {
  const current = useComputed(() =>
    state.counterexample.value.findLastIndex(({ timeUs }) => timeUs <= moment.value.timeUs),
  );
  return (
    <ol class="timeline" aria-label="Counterexample">
      {state.counterexample.value.map((row, index) => (
        <Row key={index} row={row} after={index - current.value} />
      ))}
    </ol>
  );
}

/** @param after how many rows come between the current row and this one; negative for an earlier row */
function Row({ row, after }: { readonly row: ListedRow; readonly after: number }) {
  return (
    <li class={`${row.tone} ${after === 0 ? 'now' : after > 0 ? 'later' : ''}`}>
      <button type="button" aria-current={after === 0 ? 'step' : undefined} onClick={() => state.show(row.timeUs)}>
        <time>{(row.timeUs / 1e6).toFixed(3)}</time>
        <b>{row.node}</b>
        <i>{row.glyph}</i>
        <span>
          {row.text}
          {row.note !== null && <small> · {row.note}</small>}
          {row.files?.map((file) => (
            <small key={file} class="file">
              {file}
            </small>
          ))}
        </span>
      </button>
    </li>
  );
}
