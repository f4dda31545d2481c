import { instant } from '../../core/base/text/quantities.ts';
import { byName } from '../faults-in-words.ts';
import { ARROW, COLOURS } from '../traces/svg-text.ts';
import type { TraceSetting } from '../traces/trace-setting.ts';
import {
  BOTTOM,
  CAPTION_SIZES,
  CaptionBlock,
  type CaptionSizes,
  colourOf,
  fitted,
  LEFT,
  pixelsOf,
  RIGHT,
  RULE,
  SIZES,
  slide,
  TOP,
  textAt,
} from './slide.ts';
import type { StoryArrow, StoryRow } from './story.ts';

const MOST_SLIDES = 9;
const MOST_LANES = 10;
/** In a larger cluster, a slide has lanes only for the nodes in its rows. */
const MOST_IDLE = 7;

/** The columns of a slide are the times, the lanes and the captions. */
const LANES_LEFT = 112;
const LANES_WIDTH = 480;
const CAPTIONS_LEFT = LANES_LEFT + LANES_WIDTH + 12;
/** The names of the lanes take up to two lines. */
const NAME_LINE = 18;
const ROWS_TOP = TOP + 2 * NAME_LINE;
/** The least height of a row, as a multiple of the font size of an arrow's label. */
const LEAST_ROW = 2.3;
const ROW_GAP = 4;
/** The space that a row may gain on a slide that is not full. */
const MOST_SPREAD = 22;
/** The distance of an arrow from the middle of its row, and of its label from the arrow. */
const ARROW_BELOW = 9;
const LABEL_GAP = 7;
/** A lost message stops this far from its receiver. */
const SHORTFALL = 20;

const LEGEND = 'Only the key messages are drawn, each where it arrives. A dashed lane is down. Time is not to scale.';
const ANSWERS = { yes: { sign: '✓ ', colour: COLOURS.good }, no: { sign: '✗ ', colour: COLOURS.bad } } as const;

type Row = StoryRow & { readonly block: CaptionBlock; readonly height: number };

/** Draws a sequence diagram beside the captions. A long story continues on further slides. */
export function messageSlides(story: readonly StoryRow[], { name, nodes }: TraceSetting): readonly string[] {
  const servers = nodes.map((node) => node.name);
  const large = pagesOf(story, servers, CAPTION_SIZES.large);
  // Only a story that would be cut off is set in smaller type.
  const sizes = large.flat().length === story.length ? CAPTION_SIZES.large : CAPTION_SIZES.compact;
  const pages = pagesOf(story, servers, sizes);
  const omitted = story[pages.flat().length];
  return pages.map((rows, index) => {
    const title = `${name}: messages${pages.length > 1 ? ` (${index + 1} of ${pages.length})` : ''}`;
    const isCut = omitted !== undefined && index === pages.length - 1;
    const legend = isCut
      ? `The figure is cut off at ${instant(omitted.timeUs)}. To see the rest, export a later time window.`
      : LEGEND;
    const wasDown = (pages[index - 1]?.at(-1) ?? rows[0])?.down ?? [];
    return slide(
      title,
      new Diagram(lanesOf(rows, servers), sizes.note).draw(rows, wasDown),
      rows.length === 0 ? 'No event matches the selection.' : legend,
    );
  });
}

const heightOf = (rows: readonly Row[]) => rows.reduce((sum, { height }) => sum + height, 0);

function pagesOf(
  story: readonly StoryRow[],
  servers: readonly string[],
  sizes: CaptionSizes,
): readonly (readonly Row[])[] {
  const pages: Row[][] = [[]];
  for (const each of story) {
    const block = new CaptionBlock([each, ...(each.also ?? [])], RIGHT - CAPTIONS_LEFT, sizes);
    const row = { ...each, block, height: Math.max(LEAST_ROW * sizes.note, block.height + ROW_GAP) };
    const longer = [...pages.at(-1)!, row];
    if (heightOf(longer) <= BOTTOM - ROWS_TOP && lanesOf(longer, servers).length <= MOST_LANES) pages.at(-1)!.push(row);
    else if (pages.length < MOST_SLIDES) pages.push([row]);
    else break;
  }
  return pages;
}

function lanesOf(rows: readonly StoryRow[], servers: readonly string[]): readonly string[] {
  const involved = new Set(rows.flatMap(({ nodes, arrow }) => (arrow ? [arrow.from, arrow.to] : nodes.slice(0, 1))));
  const clients = [...involved].filter((name) => !servers.includes(name)).sort(byName);
  return [...clients, ...servers.filter((name) => servers.length <= MOST_IDLE || involved.has(name))];
}

class Diagram {
  private readonly lanes: readonly string[];
  private readonly laneWidth: number;
  /** The font size of the arrows' labels. */
  private readonly size: number;

  constructor(lanes: readonly string[], size: number) {
    this.size = size;
    this.lanes = lanes;
    this.laneWidth = LANES_WIDTH / lanes.length;
  }

  draw(rows: readonly Row[], wasDown: readonly string[]): readonly string[] {
    const spread = Math.min(MOST_SPREAD, (BOTTOM - ROWS_TOP - heightOf(rows)) / rows.length);
    let bottom = ROWS_TOP;
    const drawn = rows.flatMap((row, index) => {
      const top = bottom;
      bottom += Math.floor(row.height + spread);
      const middle = Math.round((top + bottom) / 2);
      const y = middle + ARROW_BELOW;
      const background = index % 2 === 0 ? '#f3f5f8' : '#fff';
      return [
        `<rect x="${LEFT}" y="${top}" width="${RIGHT - LEFT}" height="${bottom - top}" fill="${background}"/>`,
        textAt(LEFT, middle, instant(row.timeUs), { size: SIZES.small, colour: COLOURS.dim }),
        ...this.lifelines(top, y, rows[index - 1]?.down ?? wasDown),
        ...this.lifelines(y, bottom, row.down),
        ...(row.arrow === undefined ? [] : this.arrow(row.arrow, middle, background)),
        ...row.nodes
          .filter((name) => this.lanes.includes(name))
          .map((name) => `<circle cx="${this.x(name)}" cy="${y}" r="5" fill="${colourOf(row.tone)}"/>`),
        ...row.block.draw(CAPTIONS_LEFT, middle - row.block.height / 2),
      ];
    });
    return [...this.names(), ...drawn];
  }

  private x(name: string): number {
    return Math.round(LANES_LEFT + this.laneWidth * (this.lanes.indexOf(name) + 0.5));
  }

  /** Names that are wider than their lanes alternate between two lines. */
  private names(): readonly string[] {
    const haveRoom = (size: number) => this.lanes.every((name) => pixelsOf(`${name} `, size) <= this.laneWidth);
    const size = [SIZES.large, SIZES.normal].find(haveRoom) ?? SIZES.small;
    const lines = haveRoom(size) ? 1 : 2;
    const room = Math.min(lines * this.laneWidth, this.laneWidth + LANES_LEFT);
    return this.lanes.map((name, index) => {
      const y = ROWS_TOP - ROW_GAP - NAME_LINE * ((index % lines) + 0.5);
      return textAt(this.x(name), y, fitted(name, room, size), { size, isBold: true, isCentred: true });
    });
  }

  private lifelines(from: number, to: number, down: readonly string[]): readonly string[] {
    return this.lanes.map((name) => {
      const look = down.includes(name) ? `stroke="${COLOURS.bad}" stroke-dasharray="2 4"` : `stroke="${RULE}"`;
      return `<path d="M${this.x(name)} ${from}V${to}" stroke-width="2" ${look}/>`;
    });
  }

  private arrow({ from, to, text, answer, isLost }: StoryArrow, middle: number, background: string): readonly string[] {
    const { sign, colour } = (answer && ANSWERS[answer]) ?? { sign: '', colour: ARROW };
    const { size } = this;
    const [start, target] = [this.x(from), this.x(to)];
    const side = Math.sign(target - start);
    const end = target - side * (isLost ? SHORTFALL : 5);
    const y = middle + ARROW_BELOW;
    const label = fitted(sign + text, LANES_WIDTH, size);
    const width = pixelsOf(label, size);
    const left = Math.max(LANES_LEFT, Math.min((start + target - width) / 2, LANES_LEFT + LANES_WIDTH - width));
    const labelY = y - LABEL_GAP - size / 2;
    return [
      // The lifelines are interrupted behind the label.
      `<rect x="${left}" y="${labelY - size / 2}" width="${width}" height="${size + 2}" fill="${background}"/>`,
      textAt(left + width / 2, labelY, label, { size, colour, isCentred: true }),
      `<path d="M${start} ${y}H${end}" stroke="${colour}" stroke-width="2"${isLost ? ' stroke-dasharray="5 4"' : ''}/>`,
      isLost
        ? `<path d="M${end - 4} ${y - 4}l8 8m0 -8l-8 8" stroke="${COLOURS.bad}" stroke-width="2.5"/>`
        : `<path d="M${end + side} ${y}l${-11 * side} -5v10z" fill="${colour}"/>`,
    ];
  }
}
