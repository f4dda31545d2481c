import { useComputed, useSignal } from '@preact/signals';
import { countUpTo } from '../animation.js';
import { short } from '../words.js';
import { useRowWindow } from './row-window.js';
import * as state from './state.js';

const { moment, playing } = state;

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
          const when = index === at.value - 1 ? 'now' : index >= at.value ? 'later' : '';
          return (
            <li key={index} class={`${row.tone} ${when}`}>
              <button
                type="button"
                aria-current={when === 'now' ? 'step' : undefined}
                onClick={() => {
                  playing.value = false;
                  state.goTo(row.timeUs);
                }}
              >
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
        })}
      </ol>
    </>
  );
}
