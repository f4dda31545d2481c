import type { Point } from './curves.ts';
import { textWidth } from './text-width.ts';

/** One line of a label. */
export interface Line {
  readonly text: string;
  readonly colour: string;
  readonly size?: number;
  readonly weight?: number;
}

export type Side = 'below' | 'above' | 'right' | 'left' | `${'below' | 'above'} ${'left' | 'right'}`;

/** A label, and the circle that it belongs to. */
export interface Label extends Point {
  readonly radius: number;
  readonly lines: readonly Line[];
  /** The sides to try, in order. */
  readonly sides: readonly Side[];
  /** The name of the server that it describes, if any. */
  readonly of?: string | undefined;
}

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

export interface PlacedLabel extends Box {
  readonly lines: readonly Line[];
  readonly side: Side;
  readonly of: string | undefined;
}

export const FONT_SIZE = 12;
export const FONT_WEIGHT = 500;
export const LINE_HEIGHT = 16;
/** The space between a label and its circle. */
const GAP = 3;
/** A longer line is cut short. */
const WIDEST = 230;
/** The widths to which a label is cut if its first line, or its further lines, would not fit otherwise. */
const NARROW = { first: 70, further: 130 };

export const heightOf = ({ size = FONT_SIZE }: Line) => Math.round((size * LINE_HEIGHT) / FONT_SIZE);
const widthOf = ({ text, size = FONT_SIZE, weight = FONT_WEIGHT }: Line) => textWidth(text, size, weight);

/** Places text so that no label covers a node or another label, or crosses an edge. */
export class Labels {
  readonly placed: PlacedLabel[] = [];
  private readonly width: number;
  private readonly height: number;
  private readonly circles: (Point & { readonly radius: number })[] = [];
  private readonly reserved: Box[] = [];
  private readonly routes: (readonly [Point, Point])[] = [];

  constructor(width: number, height: number) {
    this.width = width;
    this.height = height;
  }

  /** Keeps labels away from a circle. */
  avoid({ x, y }: Point, radius: number): void {
    this.circles.push({ x, y, radius });
  }

  /** Keeps labels away from a circle only while `place` runs. */
  avoidWhile(centre: Point, radius: number, place: () => void): void {
    this.avoid(centre, radius);
    place();
    this.circles.pop();
  }

  /** Makes labels prefer the sides that a line between two points does not cross. */
  keepClear(from: Point, to: Point): void {
    this.routes.push([from, to]);
  }

  /** Takes the room for something that the caller draws. Returns false if the room is not free. */
  reserve(box: Box): boolean {
    if (!this.isFree(box)) return false;
    this.reserved.push(box);
    return true;
  }

  /** Gives up the room that has been reserved. */
  releaseAll(): void {
    this.reserved.length = 0;
  }

  /** Places a label on the free side that the fewest routes cross. Returns false if no side is free. */
  place(label: Label, widest = WIDEST): boolean {
    if (label.lines.length === 0) return true;
    const lines = label.lines.map((each) => shortened(each, Math.min(widest, this.width)));
    const width = Math.max(...lines.map(widthOf));
    const height = lines.reduce((sum, each) => sum + heightOf(each), 0);
    const [best] = label.sides
      .map((side) => ({ ...this.boxBeside(label, side, width, height), lines, side, of: label.of }))
      .filter((box) => this.isFree(box))
      .map((box) => ({ box, crossings: this.routes.filter((route) => crosses(route, box)).length }))
      .sort((a, b) => a.crossings - b.crossings);
    if (best !== undefined) this.placed.push(best.box);
    return best !== undefined;
  }

  /** Places labels of equal importance. Every label gets its first line before any label gets a second one. */
  placeAll(labels: readonly Label[]): void {
    const { placed } = this;
    const boxes = labels.map((label) => {
      const first = { ...label, lines: label.lines.slice(0, 1) };
      const isPlaced = label.lines.length > 0 && (this.place(first) || this.place(first, NARROW.first));
      return isPlaced ? placed.at(-1) : undefined;
    });
    for (let count = 2; labels.some(({ lines }) => lines.length >= count); count += 1) {
      labels.forEach((label, index) => {
        const box = boxes[index];
        if (box === undefined || label.lines.length < count) return;
        placed.splice(placed.indexOf(box), 1);
        const longer = { ...label, lines: label.lines.slice(0, count) };
        if (!this.place(longer) && !this.place(longer, NARROW.further)) placed.push(box);
        boxes[index] = placed.at(-1);
      });
    }
  }

  private boxBeside({ x, y, radius }: Label, side: Side, width: number, height: number): Box {
    const reach = radius + GAP;
    // A label at a corner begins above or below its circle, and extends to one side.
    const aside = side.includes(' ') ? -radius / 2 : reach + GAP;
    const left = side.endsWith('right') ? x + aside : side.endsWith('left') ? x - aside - width : x - width / 2;
    const top = side.startsWith('below') ? y + reach : side.startsWith('above') ? y - reach - height : y - height / 2;
    return {
      left: Math.max(0, Math.min(this.width - width, left)),
      top: Math.max(0, Math.min(this.height - height, top)),
      width,
      height,
    };
  }

  private isFree({ left, top, width, height }: Box): boolean {
    const [right, bottom] = [left + width, top + height];
    if (left < 0 || top < 0 || right > this.width + 0.5 || bottom > this.height + 0.5) return false;
    const covers = ({ x, y, radius }: (typeof this.circles)[number]) =>
      Math.hypot(x - Math.max(left, Math.min(right, x)), y - Math.max(top, Math.min(bottom, y))) < radius;
    const overlaps = (other: Box) =>
      left < other.left + other.width + GAP &&
      other.left < right + GAP &&
      top < other.top + other.height + 1 &&
      other.top < bottom + 1;
    return !this.circles.some(covers) && !this.placed.some(overlaps) && !this.reserved.some(overlaps);
  }
}

function shortened(line: Line, widest: number): Line {
  let cut = line;
  for (let length = Math.min(line.text.length, 120) - 1; length > 0 && widthOf(cut) > widest; length -= 2) {
    cut = { ...line, text: `${line.text.slice(0, length).trimEnd()}…` };
  }
  return cut;
}

/** Clips a line to the box along each axis, and tests whether a part of it remains. */
export function crosses([from, to]: readonly [Point, Point], { left, top, width, height }: Box): boolean {
  const within = (start: number, end: number, least: number, most: number) => {
    const distance = end - start || Number.EPSILON;
    return [(least - start) / distance, (most - start) / distance].sort((a, b) => a - b) as [number, number];
  };
  const across = within(from.x, to.x, left, left + width);
  const down = within(from.y, to.y, top, top + height);
  return Math.max(0, across[0], down[0]) < Math.min(1, across[1], down[1]);
}
