import { useComputed } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { ClusterPicture, PictureText } from '../../../src/core/protocol/picture.ts';
import { type Animation, valueAt } from '../../animation.ts';
import { animation, type Moment, moment } from '../state.ts';
import { colourOf, textColour, theme } from './theme.ts';

/** Headings with more characters than this in total, such as the names of five acceptors, are written vertically. */
const WIDEST_HEADINGS = 56;

export const hasTable = ({ picture }: Animation) => picture?.hasTable === true;

/** Shows the table of the protocol's picture at the current time, such as the ballots of Paxos. */
export function ClusterTable() {
  // Depend on the JSON instead of the time, so that the table is rendered only when it changes.
  const json = useComputed(() => valueAt(animation.value?.picture?.cluster, rowOfTable(moment.value)) ?? '{}');
  const { table }: ClusterPicture = JSON.parse(json.value);
  const panel = useRef<HTMLElement>(null);
  const earlierRows = useRef<readonly string[]>([]);
  // A small panel has no room for all rows, and the caption is about the row that has changed.
  useLayoutEffect(() => {
    const rows = table?.rows.map((row) => JSON.stringify(row)) ?? [];
    const changed = rows.findLastIndex((row) => !earlierRows.current.includes(row));
    earlierRows.current = rows;
    if (changed >= 0) scrollToRow(panel.current!, changed);
  }, [json.value]);
  if (table === undefined) return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable with the keyboard
    <section ref={panel} class="facts" aria-label={table.title} tabIndex={0}>
      <h2>
        {table.title} <small>{table.legend}</small>
      </h2>
      {table.rows.length === 0 ? (
        <p>None yet.</p>
      ) : (
        <table>
          <thead class={table.columns.join('').length > WIDEST_HEADINGS ? 'vertical' : undefined}>
            <tr>
              {table.columns.map((name, column) => (
                <th key={column} scope="col">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {table.rows.map(([heading = '', ...cells], row) => (
              <tr key={row}>
                <th scope="row">
                  <Cell content={heading} />
                </th>
                {cells.map((cell, column) => (
                  <td key={column}>
                    <Cell content={cell} />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}

/** Scrolls as little as shows the row. Unlike `scrollIntoView`, this leaves the page where it is. */
function scrollToRow(panel: HTMLElement, index: number): void {
  panel.scrollTop = 0;
  const row = panel.querySelectorAll('tbody tr')[index]!;
  panel.scrollTop = Math.ceil(row.getBoundingClientRect().bottom - panel.getBoundingClientRect().bottom);
}

function Cell({ content }: { readonly content: string | PictureText }) {
  if (typeof content === 'string') return <>{content}</>;
  const colours = theme();
  const isPlain = (content.colour ?? 'plain') === 'plain';
  const style = { color: textColour(colourOf(content.colour, colours), colours), fontWeight: isPlain ? 400 : 650 };
  return <span style={style}>{content.text}</span>;
}

/** If a decision triggers a fault, the stage stops before its event, but the table includes the decision. */
function rowOfTable({ row, timeUs, chapter }: Moment): number {
  return chapter?.timeUs === timeUs ? Math.max(row, chapter.row) : row;
}
