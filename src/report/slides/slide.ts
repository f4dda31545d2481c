import { printable, widthOf } from '../../core/base/text/display.ts';
import { instant } from '../../core/base/text/quantities.ts';
import type { PictureColour } from '../../core/protocol/picture.ts';
import type { Tone } from '../counterexample/timeline.ts';
import type { Caption } from '../narration/caption.ts';
import { cut, wrap } from '../terminal/text.ts';
import { COLOURS, escaped } from '../traces/svg-text.ts';

/** Sizes in pixels. The title is above `TOP`, and the legend is below `BOTTOM`. */
const WIDTH = 1280;
const HEIGHT = 720;
export const LEFT = 28;
export const RIGHT = WIDTH - LEFT;
export const TOP = 58;
export const BOTTOM = 680;
export const SIZES = { small: 14, normal: 16, large: 20, title: 22, headline: 30, huge: 38 } as const;

const FONT = "Helvetica, Arial, 'Liberation Sans', 'DejaVu Sans', sans-serif";
/**
 * The width of a character and the height of a line, as fractions of the font size. Text cannot be measured here, so
 * the width is the average in the widest of the fonts, with a margin.
 */
const CHARACTER = 0.62;
const LEADING = 1.25;
/** The distance from the middle of a line to its baseline, likewise. */
const BASELINE = 0.35;

export const RULE = '#b4b9c4';
const EPOCH_COLOURS = ['#2f5fb3', '#a84a00', '#116b38', '#7a3fb5', '#00707a', '#b0246b', '#6b6000'];

/** A longer text or note of a caption is cut off. */
const MOST_LINES = 4;

export function colourOf(colour: PictureColour | Tone = 'plain'): string {
  const known = typeof colour === 'number' ? EPOCH_COLOURS[(colour - 1) % EPOCH_COLOURS.length] : COLOURS[colour];
  return known ?? COLOURS.dim;
}

export interface TextStyle {
  readonly size: number;
  readonly colour?: string;
  readonly isCentred?: boolean;
  readonly isBold?: boolean;
}

export const pixelsOf = (text: string, size: number): number => Math.ceil(widthOf(printable(text)) * size * CHARACTER);
const columnsIn = (pixels: number, size: number): number => Math.floor(pixels / (size * CHARACTER));
export const fitted = (text: string, pixels: number, size: number): string =>
  cut(printable(text), columnsIn(pixels, size));

/** @param y the middle of the line */
export function textAt(
  x: number,
  y: number,
  text: string,
  { size, colour = COLOURS.plain, isCentred, isBold }: TextStyle,
): string {
  if (text === '') return '';
  const look = `font-size="${size}" fill="${colour}"${isCentred ? ' text-anchor="middle"' : ''}${isBold ? ' font-weight="bold"' : ''}`;
  return `<text x="${Math.round(x)}" y="${Math.round(y + size * BASELINE)}" ${look}>${escaped(text)}</text>`;
}

/** The font sizes of a caption and of its note. */
export interface CaptionSizes {
  readonly text: number;
  readonly note: number;
}

export const CAPTION_SIZES = {
  large: { text: SIZES.title, note: 18 },
  compact: { text: SIZES.normal, note: SIZES.small },
} as const;

export type Sentence = Pick<Caption, 'text' | 'note' | 'tone'>;

/** Captions and their notes, wrapped to a width. */
export class CaptionBlock {
  readonly height: number;
  private readonly lines: readonly (TextStyle & { readonly text: string })[];

  constructor(sentences: readonly Sentence[], pixels: number, sizes: CaptionSizes) {
    const linesOf = (words: string, style: TextStyle) => {
      const all = wrap(printable(words), columnsIn(pixels, style.size));
      const kept = [...all.slice(0, MOST_LINES - 1), all.slice(MOST_LINES - 1).join(' ')].filter(Boolean);
      return kept.map((line) => ({ ...style, text: fitted(line, pixels, style.size) }));
    };
    this.lines = sentences.flatMap(({ text, note, tone }) => [
      ...linesOf(text, { size: sizes.text, colour: colourOf(tone), isBold: true }),
      ...linesOf(note ?? '', { size: sizes.note }),
    ]);
    this.height = this.lines.reduce((sum, { size }) => sum + size * LEADING, 0);
  }

  draw(x: number, top: number): readonly string[] {
    let y = top;
    return this.lines.map((line) => {
      const height = line.size * LEADING;
      y += height;
      return textAt(x, y - height / 2, line.text, line);
    });
  }
}

export function slide(title: string, parts: readonly string[], legend: string): string {
  const room = RIGHT - LEFT;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${HEIGHT}" viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img" font-family="${FONT}">`,
    `<title>${escaped(title)}</title>`,
    `<rect width="${WIDTH}" height="${HEIGHT}" fill="#fff"/>`,
    textAt(LEFT, TOP / 2, fitted(title, room, SIZES.title), { size: SIZES.title, isBold: true }),
    ...parts,
    textAt(LEFT, (BOTTOM + HEIGHT) / 2, fitted(legend, room, SIZES.small), { size: SIZES.small, colour: COLOURS.dim }),
    '</svg>\n',
  ]
    .filter(Boolean)
    .join('\n');
}

/** A figure of a state ends here, and the captions that led to the state follow. */
export const STATE_BOTTOM = 570;
const CAPTION_GAP = 8;

/** Draws as many of the latest captions as fit below a state. */
export function latestCaptions(captions: readonly Caption[], stateBottom = STATE_BOTTOM): readonly string[] {
  const parts: string[] = [];
  let top = BOTTOM;
  for (const caption of captions.toReversed()) {
    const timed = { ...caption, text: `${instant(caption.timeUs)}: ${caption.text}` };
    const blocks = Object.values(CAPTION_SIZES).map((sizes) => new CaptionBlock([timed], RIGHT - LEFT, sizes));
    const fits = ({ height }: CaptionBlock) => top - height >= stateBottom + 2 * CAPTION_GAP;
    // Only the last caption is worth setting smaller.
    const block = blocks.slice(0, parts.length === 0 ? undefined : 1).find(fits);
    if (block === undefined) break;
    top -= block.height + CAPTION_GAP;
    parts.unshift(...block.draw(LEFT, top));
  }
  return parts;
}
