import { sans } from '../player/pictures/theme.ts';

const widths = new Map<string, number>();
/** Labels with a changing number, such as a client's wait, would otherwise fill the memory. */
const MOST_REMEMBERED = 2_000;
let pen: CanvasRenderingContext2D | undefined;

/** Measures a text without laying it out. */
export function textWidth(text: string, size: number, weight: number): number {
  const font = `${weight} ${size}px ${sans}`;
  const key = `${font} ${text}`;
  const known = widths.get(key);
  if (known !== undefined) return known;
  pen ??= document.createElement('canvas').getContext('2d')!;
  pen.font = font;
  if (widths.size > MOST_REMEMBERED) widths.clear();
  const { width } = pen.measureText(text);
  widths.set(key, width);
  return width;
}
