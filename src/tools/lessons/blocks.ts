/** A block of Markdown. */
export type Block =
  | { readonly kind: 'paragraph' | 'heading'; readonly parts: readonly Part[] }
  | { readonly kind: 'quote'; readonly blocks: readonly Block[] }
  /** `start` is the number of the first item, or null for a bulleted list. */
  | { readonly kind: 'list'; readonly start: number | null; readonly items: readonly (readonly Block[])[] }
  /** The first row is the header. */
  | { readonly kind: 'table'; readonly rows: readonly (readonly (readonly Part[])[])[] }
  | { readonly kind: 'listing'; readonly text: string }
  | { readonly kind: 'rule' };

/** Inline content. */
export type Part =
  | Leaf
  | { readonly kind: 'strong' | 'em' | 'del'; readonly parts: readonly Part[] }
  | { readonly kind: 'link'; readonly url: string; readonly parts: readonly Part[] };

export type Leaf = { readonly kind: 'text' | 'code' | 'break'; readonly text: string } | Image | Moment | Claim;

export interface Image {
  readonly kind: 'image';
  /** The image's description. */
  readonly text: string;
  readonly url: string;
  readonly line: number;
}

/** An event in the run that the lesson refers to. `index` is its position among the run's referenced events. */
export interface Moment {
  readonly kind: 'moment';
  readonly text: string;
  readonly says: string;
  readonly index: number;
  readonly line: number;
}

/** A claim that the lesson makes about the run. Claims are evaluated only by `check`. */
export type Claim = {
  readonly text: string;
  readonly line: number;
} /** A `not` claim states that a given event does not occur between the two events that the lesson references before and after the claim. */ & (
  | { readonly kind: 'not'; readonly says: string }
  /** A claim about the picture at the moment when the run pauses. Semicolons separate several of them. */
  | { readonly kind: 'shows'; readonly says: string }
  /** `step` is the title of the step whose run is measured, or null for the current step. */
  | { readonly kind: 'figure'; readonly metric: string; readonly step: string | null }
  /** A claim about the time between the two most recently referenced events. */
  | { readonly kind: 'later' }
);

/** Returns the inline content of blocks in reading order, without its formatting. */
export function leavesIn(blocks: readonly Block[]): readonly Leaf[] {
  return blocks.flatMap((block) => {
    if ('parts' in block) return leavesOf(block.parts);
    if ('rows' in block) return leavesOf(block.rows.flat(2));
    return leavesIn('blocks' in block ? block.blocks : 'items' in block ? block.items.flat() : []);
  });
}

function leavesOf(parts: readonly Part[]): readonly Leaf[] {
  return parts.flatMap((part) => ('parts' in part ? leavesOf(part.parts) : [part]));
}

export function textOf(parts: readonly Part[], describe = ({ text }: Image) => text): string {
  return leavesOf(parts)
    .map((leaf) => (leaf.kind === 'image' ? describe(leaf) : leaf.text))
    .join('');
}

export const momentsIn = (blocks: readonly Block[]): readonly Moment[] =>
  leavesIn(blocks).filter((leaf) => leaf.kind === 'moment');
