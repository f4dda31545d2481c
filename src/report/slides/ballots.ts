import { instant } from '../../core/base/text/quantities.ts';
import type { ClusterPicture, PicturedNode, PictureText } from '../../core/protocol/picture.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { attempt } from '../counterexample/attempt.ts';
import type { Caption } from '../narration/caption.ts';
import { narratorContextOf, type TraceSetting } from '../traces/trace-setting.ts';
import {
  colourOf,
  fitted,
  LEFT,
  latestCaptions,
  pixelsOf,
  RIGHT,
  RULE,
  SIZES,
  STATE_BOTTOM,
  slide,
  TOP,
  textAt,
} from './slide.ts';

const HEADLINE_Y = TOP + 22;
const TABLE_TOP = TOP + 52;
const TALLEST_ROW = 96;
const MOST_ROWS = 16;
const WIDEST_CELL = 300;
/** The height of a row, as a multiple of its font size. */
const LEAST_LEADING = 1.5;
const PADDING = 12;

type Column = readonly PictureText[];

/** Draws the player's table of ballots at a time. Returns null if the protocol has no such table, or it is empty. */
export function ballotSlide(
  trace: readonly TraceRow[],
  setting: TraceSetting,
  timeUs: number,
  captions: readonly Caption[],
): string | null {
  if (setting.protocol.picture?.epochName !== 'ballot') return null;
  const { table, headline, detail } = attempt(() => clusterAt(trace, setting, timeUs)) ?? {};
  if (table === undefined || table.rows.length === 0) return null;
  const rows = table.rows.slice(-MOST_ROWS);
  const all = table.columns.map(
    (text, at): Column => [
      { text },
      ...rows.map(({ [at]: cell = '' }) => (typeof cell === 'string' ? { text: cell } : cell)),
    ],
  );
  const height = Math.min(TALLEST_ROW, Math.floor((STATE_BOTTOM - TABLE_TOP) / (rows.length + 1)));
  const fits = (each: number) => spareWidth(all, each) >= 0 && each * LEAST_LEADING <= height;
  const size = [SIZES.huge, SIZES.headline, SIZES.title, SIZES.normal].find(fits) ?? SIZES.small;
  const columns = [...all];
  // The last column has the result, so the acceptors before it give way.
  while (spareWidth(columns, size) < 0) columns.splice(-2, 1);
  const summary = [headline?.text, detail].filter(Boolean).join(': ');
  const summarySize = pixelsOf(summary, SIZES.headline) <= RIGHT - LEFT ? SIZES.headline : SIZES.large;
  const parts = [
    textAt(LEFT, HEADLINE_Y, fitted(summary, RIGHT - LEFT, summarySize), {
      size: summarySize,
      colour: colourOf(headline?.colour),
    }),
    ...drawTable(columns, size, height),
    ...latestCaptions(captions, TABLE_TOP + height * (rows.length + 1)),
  ];
  const legend = [
    table.legend,
    columns.length < all.length && `acceptors not shown: ${all.length - columns.length}`,
    rows.length < table.rows.length && `earlier rows not shown: ${table.rows.length - rows.length}`,
  ];
  return slide(`${setting.name}: ballots at ${instant(timeUs)}`, parts, legend.filter(Boolean).join(' · '));
}

/** A trace has no node states. The table of ballots needs none, because it lists what was sent and written. */
function clusterAt(trace: readonly TraceRow[], setting: TraceSetting, timeUs: number): ClusterPicture | undefined {
  const painter = setting.protocol.picture?.cluster?.(narratorContextOf(trace, setting));
  for (const row of trace) if (row.timeUs <= timeUs) painter?.onEvent?.(row);
  const nodes = setting.nodes.map(
    ({ name, role }): PicturedNode => ({
      name,
      state: 'down',
      isByzantine: false,
      role: role ?? '',
      epoch: 0,
      status: null,
      plays: (wanted) => (role ?? wanted) === wanted,
      durable: () => undefined,
      unsynced: () => [],
    }),
  );
  return painter?.draw(nodes);
}

function widthOf(column: Column, size: number): number {
  return Math.min(WIDEST_CELL, Math.max(...column.map(({ text }) => pixelsOf(text, size)))) + PADDING;
}

function spareWidth(columns: readonly Column[], size: number): number {
  return columns.reduce((spare, column) => spare - widthOf(column, size), RIGHT - LEFT);
}

function drawTable(columns: readonly Column[], size: number, height: number): readonly string[] {
  const [first = []] = columns;
  const spread = spareWidth(columns, size) / columns.length;
  let right = LEFT;
  const cells = columns.flatMap((column) => {
    const width = widthOf(column, size) + spread;
    right += width;
    return column.map(({ text, colour }, row) => {
      const style = { size, colour: colourOf(colour), isCentred: true, isBold: row === 0 };
      return textAt(right - width / 2, TABLE_TOP + height * (row + 0.5), fitted(text, WIDEST_CELL, size), style);
    });
  });
  return [
    ...first.map((_, row) => `<path d="M${LEFT} ${TABLE_TOP + height * (row + 1)}H${RIGHT}" stroke="${RULE}"/>`),
    ...cells,
  ];
}
