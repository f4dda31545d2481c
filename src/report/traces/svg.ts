import { widthOf } from '../../core/base/text/display.ts';
import { shortened } from '../../core/base/text/shorten.ts';
import { type Arrow, diagramTime, type Item, type Sequence, sequenceOf } from './sequence.ts';
import { ARROW, COLOURS, escaped, FONT } from './svg-text.ts';
import type { TraceFormat } from './trace-format.ts';

const MOST_ITEMS = 3000;

/** Sizes in pixels. */
const CHARACTER = 6.7;
const GUTTER = 76;
const COLUMN = 170;
const TOP = 66;
const HEIGHTS = { note: 22, send: 17, arrival: 7 } as const;

/** Exports a sequence diagram. Each event has its own row, so labels never overlap, and time is not to scale. */
export const svg: TraceFormat = {
  name: 'svg',
  about: 'a sequence diagram as a picture',
  extensions: ['svg'],
  write: (trace, setting, part = {}) => [new Drawing(sequenceOf(trace, setting, part, MOST_ITEMS)).toString()],
};

class Drawing {
  private readonly sequence: Sequence;
  private readonly width: number;
  /** The vertical position of each item. */
  private readonly rows = new Map<Item, number>();
  private readonly bottom: number;

  constructor(sequence: Sequence) {
    this.sequence = sequence;
    this.width = GUTTER + COLUMN * Math.max(3, sequence.participants.length);
    const sent = new Set<Arrow>();
    let y = TOP;
    for (const item of sequence.items) {
      // If a message's send is not in the diagram, its label is drawn at the arrival, so the arrival's row must be as
      // tall as a send's row.
      y += HEIGHTS[item.kind === 'arrival' && !sent.has(item.arrow) ? 'send' : item.kind];
      if (item.kind === 'send') sent.add(item.arrow);
      this.rows.set(item, item.kind === 'note' ? y - 9 : y);
    }
    this.bottom = y + 24;
  }

  toString(): string {
    const { width, sequence } = this;
    const height = this.bottom + 8;
    const { lines, labels } = this.arrows();
    return [
      `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" font-family="${FONT}" font-size="11">`,
      `<title>${escaped(sequence.title)}</title>`,
      `<defs><marker id="head" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="7" markerHeight="7" orient="auto"><path d="M0 0L8 4L0 8z" fill="${ARROW}"/></marker></defs>`,
      `<rect width="${width}" height="${height}" fill="#fff"/>`,
      `<text x="8" y="20" font-weight="bold" fill="${COLOURS.plain}">${escaped(fitted(sequence.title, width - 16))}</text>`,
      ...sequence.participants.flatMap((name) => this.lifeline(name)),
      ...lines,
      ...labels,
      ...this.notes(),
      ...this.times(),
      '</svg>\n',
    ].join('\n');
  }

  private x(name: string): number {
    return GUTTER + COLUMN * (this.sequence.participants.indexOf(name) + 0.5);
  }

  /** A lifeline is red and dashed while its node is down. */
  private lifeline(name: string): readonly string[] {
    const x = this.x(name);
    const parts = [
      `<text x="${x}" y="50" text-anchor="middle" font-size="13" font-weight="bold" fill="${COLOURS.plain}">${escaped(fitted(name, COLUMN - 30))}</text>`,
    ];
    let [from, isDown] = [TOP - 8, this.sequence.down.has(name)];
    const drawTo = (y: number) => {
      parts.push(
        `<path d="M${x} ${from}V${y}" ${isDown ? `stroke="${COLOURS.bad}" stroke-dasharray="2 4"` : 'stroke="#b4b9c4"'}/>`,
      );
      from = y;
    };
    for (const [item, y] of this.rows) {
      if (item.kind !== 'note' || item.node !== name || item.isDown === undefined) continue;
      drawTo(y);
      isDown = item.isDown;
    }
    drawTo(this.bottom);
    return parts;
  }

  private arrows() {
    const ends = new Map<Arrow, { send?: number; arrival?: number }>();
    for (const [item, y] of this.rows)
      if (item.kind !== 'note') ends.set(item.arrow, { ...ends.get(item.arrow), [item.kind]: y });
    const [lines, labels]: [string[], string[]] = [[], []];
    for (const [{ from, to, label, content, sentUs, endUs, loss }, { send, arrival }] of ends) {
      const [x1, target] = [this.x(from), this.x(to)];
      const side = target < x1 ? -1 : 1;
      // A lost message stops short of its receiver, and so does a message that is still in flight.
      const x2 = from === to || (endUs !== null && loss === null) ? target : target - side * 22;
      const [y1, y2] = [send ?? arrival!, arrival ?? this.bottom];
      const path =
        from === to ? `M${x1} ${y1}C${x1 + 40} ${y1} ${x1 + 40} ${y2 + 4} ${x1} ${y2 + 4}` : `M${x1} ${y1}L${x2} ${y2}`;
      const fate = endUs === null ? 'still in flight' : `${loss ?? 'delivered'} at ${diagramTime(endUs)}`;
      const tip = `<title>${escaped(`${label}${content === null ? '' : ` (${content})`} from ${from} to ${to}, sent at ${diagramTime(sentUs)}, ${fate}`)}</title>`;
      const look =
        loss !== null
          ? `stroke="${COLOURS.bad}" stroke-dasharray="4 3"`
          : endUs === null
            ? `stroke="${ARROW}" stroke-dasharray="1 3"`
            : `stroke="${ARROW}" marker-end="url(#head)"`;
      lines.push(`<path d="${path}" fill="none" ${look}>${tip}</path>`);
      if (loss !== null)
        lines.push(`<path d="M${x2 - 3} ${y2 - 3}l6 6m0 -6l-6 6" stroke="${COLOURS.bad}" stroke-width="1.5"/>`);
      const room = side < 0 ? x1 - GUTTER : this.width - x1;
      const text = fitted(
        send === undefined ? `${label}, sent at ${diagramTime(sentUs)}` : label,
        Math.min(2 * COLUMN, room) - 10,
      );
      labels.push(
        `<text x="${x1 + side * 5}" y="${y1 - 3}" text-anchor="${side < 0 ? 'end' : 'start'}" fill="${loss === null ? ARROW : COLOURS.bad}" stroke="#fff" stroke-width="3" paint-order="stroke">${tip}${escaped(text)}</text>`,
      );
    }
    return { lines, labels };
  }

  private notes(): readonly string[] {
    return [...this.rows].flatMap(([item, y]) => {
      if (item.kind !== 'note') return [];
      const whole = this.width - GUTTER - 8;
      const text = fitted(item.text, (item.node === null ? whole : Math.min(whole, 2.5 * COLUMN)) - 12);
      const width = item.node === null ? whole : Math.round(widthOf(text) * CHARACTER) + 12;
      const left =
        item.node === null ? GUTTER : Math.max(GUTTER, Math.min(this.x(item.node) - width / 2, this.width - 8 - width));
      const colour = COLOURS[item.tone];
      // A wide note covers several lifelines, so a dot marks its node.
      const dot =
        item.node === null ? '' : `<circle cx="${this.x(item.node)}" cy="${y - 8}" r="2.5" fill="${colour}"/>`;
      return `<g><title>${escaped(item.text)}</title><rect x="${left}" y="${y - 8}" width="${width}" height="16" rx="3" fill="#f6f7f9" stroke="${colour}" stroke-width="0.6"/>${dot}<text x="${left + width / 2}" y="${y + 4}" text-anchor="middle" fill="${colour}">${escaped(text)}</text></g>`;
    });
  }

  private times(): readonly string[] {
    let last = { text: '', y: 0 };
    return [...this.rows].flatMap(([{ timeUs }, y]) => {
      const text = diagramTime(timeUs);
      if (text === last.text || y - last.y < 12) return [];
      last = { text, y };
      return `<text x="${GUTTER - 6}" y="${y + 3}" text-anchor="end" font-size="10" fill="${COLOURS.dim}">${text}</text>`;
    });
  }
}

function fitted(text: string, pixels: number): string {
  const room = Math.floor(pixels / CHARACTER);
  return shortened(text, widthOf(text) > text.length ? room >> 1 : room);
}
