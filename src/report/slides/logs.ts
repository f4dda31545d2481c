import { instant } from '../../core/base/text/quantities.ts';
import type { Caption } from '../narration/caption.ts';
import { COLOURS } from '../traces/svg-text.ts';
import { hiddenCount, type LogCell, type LogState, legendOf, UNKNOWN_LOG } from './log-state.ts';
import {
  colourOf,
  fitted,
  LEFT,
  latestCaptions,
  pixelsOf,
  RIGHT,
  SIZES,
  STATE_BOTTOM,
  slide,
  TOP,
  textAt,
} from './slide.ts';

export const MOST_ENTRIES = 16;

const NAME_WIDTH = 150;
/** The room for the number of hidden entries, on each side. */
const COUNT_WIDTH = 64;
const CELLS_LEFT = LEFT + NAME_WIDTH + COUNT_WIDTH;
const KEY_Y = TOP + 4;
const INDEX_Y = TOP + 34;
const LOGS_TOP = TOP + 46;
const LARGEST_CELL = { width: 170, height: 84 } as const;
const GAP = 6;
/** The distance of two lines from their common middle, and the height of a cell that has room for both. */
const HALF_LINE = 11;
const TWO_LINES = 48;

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** Draws the logs as rows of entries that are aligned by index. */
export function logSlide(name: string, state: LogState, captions: readonly Caption[]): string {
  const { indexes, logs } = state;
  const width = Math.min(LARGEST_CELL.width, Math.floor((RIGHT - COUNT_WIDTH - CELLS_LEFT) / indexes.length));
  const height = Math.min(LARGEST_CELL.height, Math.floor((STATE_BOTTOM - LOGS_TOP) / logs.length));
  const dim = { size: SIZES.normal, colour: COLOURS.dim };
  const centred = { ...dim, isCentred: true };
  const middleOf = (offset: number) => CELLS_LEFT + width * (offset + 0.5);
  const hasTitles =
    height - GAP >= TWO_LINES &&
    logs.every(({ cells }) => (cells ?? []).every(({ title }) => pixelsOf(title, SIZES.small) <= width - 2 * GAP));
  const rows = logs.flatMap(({ name: server, state: role, cells, earlier, later }, row) => {
    const y = LOGS_TOP + height * (row + 0.5);
    const size = height >= TWO_LINES ? SIZES.large : SIZES.small;
    const shift = role === '' ? 0 : Math.min(HALF_LINE, height / 4);
    return [
      textAt(LEFT, y - shift, fitted(server, NAME_WIDTH, size), { size, isBold: true }),
      textAt(LEFT, y + shift, fitted(role, NAME_WIDTH, SIZES.small), {
        size: SIZES.small,
        colour: colourOf(role === 'down' ? 'bad' : 'good'),
      }),
      textAt(CELLS_LEFT - COUNT_WIDTH / 2, y, hiddenCount(earlier), centred),
      ...(cells?.flatMap((cell, offset) =>
        drawCell(cell, { x: middleOf(offset), y, width: width - GAP, height: height - GAP }, hasTitles),
      ) ?? [textAt(CELLS_LEFT, y, UNKNOWN_LOG, dim)]),
      textAt(RIGHT - COUNT_WIDTH / 2, y, hiddenCount(later), centred),
    ];
  });
  const parts = [
    textAt(LEFT, KEY_Y, fitted(state.legend ?? '', RIGHT - LEFT, dim.size), dim),
    textAt(LEFT, INDEX_Y, 'index', dim),
    ...indexes.map((index, offset) => textAt(middleOf(offset), INDEX_Y, String(index), centred)),
    ...rows,
    ...latestCaptions(captions),
  ];
  return slide(
    `${name}: logs at ${instant(state.timeUs)}`,
    parts,
    legendOf(state, { known: 'solid', unknown: 'thick outline' }).join(' · '),
  );
}

/** @param box the middle and the size of the cell */
function drawCell({ text, title, colour, commitment }: LogCell, box: Box, hasTitles: boolean): readonly string[] {
  const { x, y, width, height } = box;
  const paint = colourOf(colour);
  const isSolid = commitment === 'known';
  const look = `fill="${paint}" fill-opacity="${isSolid ? 1 : 0.14}" stroke="${paint}" stroke-width="${commitment === 'unknown' ? 5 : 1}"`;
  const style = { colour: isSolid ? '#fff' : COLOURS.plain, isCentred: true };
  const subtitle = hasTitles ? title : '';
  return [
    `<rect x="${x - width / 2}" y="${y - height / 2}" width="${width}" height="${height}" rx="4" ${look}/>`,
    textAt(x, subtitle === '' ? y : y - HALF_LINE, text, { ...style, size: SIZES.large, isBold: true }),
    textAt(x, y + HALF_LINE, subtitle, { ...style, size: SIZES.small }),
  ];
}
