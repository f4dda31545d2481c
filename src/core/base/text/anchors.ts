// Finds out in one pass which of many patterns can match a text, so that the others need no pass of their own.

const WINDOW = 4;
const BITS_PER_CHARACTER = 7;
const WINDOW_MASK = 2 ** (WINDOW * BITS_PER_CHARACTER) - 1;

export interface Anchored {
  /** A text that every match contains. */
  readonly anchor: string;
}

export class AnchorIndex<Item extends Anchored> {
  private readonly byEnd = new Map<number, Item[]>();
  private readonly short: Item[] = [];

  constructor(items: readonly Item[]) {
    for (const item of items) {
      const end = item.anchor.slice(-WINDOW).split('');
      const window = end.reduce((earlier, character) => shifted(earlier, character.charCodeAt(0)), 0);
      if (end.length < WINDOW) this.short.push(item);
      else this.byEnd.getOrInsert(window, []).push(item);
    }
  }

  /** Returns the items whose anchors are in the text, in no particular order. */
  foundIn(text: string): readonly Item[] {
    const found = new Set(this.short.filter(({ anchor }) => text.includes(anchor)));
    for (let index = 0, window = 0; index < text.length; index += 1) {
      window = shifted(window, text.charCodeAt(index));
      const items = this.byEnd.get(window);
      if (items === undefined) continue;
      for (const item of items) if (text.endsWith(item.anchor, index + 1)) found.add(item);
    }
    return [...found];
  }
}

/** A window is a small integer that stands for the latest few characters. */
function shifted(window: number, code: number): number {
  return ((window << BITS_PER_CHARACTER) | (code % 2 ** BITS_PER_CHARACTER)) & WINDOW_MASK;
}
