import { useComputed, useSignal } from '@preact/signals';
import { countUpTo, type TimelineRow } from '../animation.js';
import { short } from '../words.js';
import { useRowWindow } from './row-window.js';
import * as state from './state.js';

const { moment } = state;

export function Timeline() {
  const sought = useSignal('');
  const rows = useComputed(() => {
    const wanted = sought.value.toLowerCase();
    return state.timeline.value.filter(({ node, text, note }) =>
      `${node} ${text} ${note}`.toLowerCase().includes(wanted),
    );
  });
  const times = useComputed(() => rows.value.map(({ timeUs }) => timeUs));
  const at = useComputed(() => countUpTo(times.value, moment.value.timeUs));
  const { first, end, ref, onScroll } = useRowWindow(rows.value, at.value);
  return (
    <>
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
function Row({ row, after }: { readonly row: TimelineRow; readonly after: number }) {
  return (
    <li class={`${row.tone} ${after === 0 ? 'now' : after > 0 ? 'later' : ''}`}>
      <button type="button" aria-current={after === 0 ? 'step' : undefined} onClick={() => state.show(row.timeUs)}>
        <time>{(row.timeUs / 1e6).toFixed(3)}</time>
        <b title={row.node ?? ''}>{short(row.node ?? '')}</b>
        <i>{row.glyph}</i>
        <span>
          {row.text}
          {row.note !== null && <small> {row.note}</small>}
        </span>
      </button>
    </li>
  );
}
