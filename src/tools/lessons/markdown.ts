import type { MarkedToken, Token, Tokens } from 'marked';
import { type Block, type Part, textOf } from './blocks.ts';

/** Interprets a link whose target starts with `#`. */
export type AnchorReader = (link: {
  readonly text: string;
  readonly target: string;
  readonly title: string;
  readonly line: number;
}) => Part;

/** Converts marked's tokens to blocks, which contain no markup. HTML is kept as text, and HTML comments are dropped. */
export class MarkdownReader {
  private readonly anchor: AnchorReader;

  constructor(anchor: AnchorReader) {
    this.anchor = anchor;
  }

  blocks(tokens: readonly Token[], line: number): Block[] {
    return withLines(tokens, line).flatMap(([token, at]) => this.block(token as MarkedToken, at) ?? []);
  }

  parts(tokens: readonly Token[], line: number): Part[] {
    return withLines(tokens, line).flatMap(([token, at]) => this.part(token as MarkedToken, at) ?? []);
  }

  private block(token: MarkedToken, line: number): Block | null {
    switch (token.type) {
      case 'paragraph':
      case 'text':
        return { kind: 'paragraph', parts: this.parts(token.tokens ?? [token], line) };
      case 'heading':
        return { kind: 'heading', parts: this.parts(token.tokens, line) };
      case 'blockquote':
        return { kind: 'quote', blocks: this.blocks(token.tokens, line) };
      case 'list': {
        const items = withLines(token.items, line).map(([{ tokens }, at]) => this.blocks(tokens, at));
        return { kind: 'list', start: token.ordered ? Number(token.start) : null, items };
      }
      case 'table': {
        const row = (cells: readonly Tokens.TableCell[], at: number) =>
          cells.map(({ tokens }) => this.parts(tokens, at));
        return {
          kind: 'table',
          rows: [row(token.header, line), ...token.rows.map((cells, index) => row(cells, line + 2 + index))],
        };
      }
      case 'code':
        return { kind: 'listing', text: token.text };
      case 'hr':
        return { kind: 'rule' };
      case 'html': {
        const text = oneLine(token.raw.replace(/<!--[\s\S]*?(-->|$)/g, '')).trim();
        return text === '' ? null : { kind: 'paragraph', parts: [{ kind: 'text', text }] };
      }
      default:
        return null;
    }
  }

  private part(token: MarkedToken, line: number): Part | null {
    switch (token.type) {
      case 'strong':
      case 'em':
      case 'del':
        return { kind: token.type, parts: this.parts(token.tokens, line) };
      case 'link': {
        const parts = this.parts(token.tokens, line);
        if (!token.href.startsWith('#')) return { kind: 'link', url: token.href, parts };
        return this.anchor({
          text: textOf(parts),
          target: token.href.slice(1),
          title: (token.title ?? '').trim(),
          line,
        });
      }
      case 'image':
        return { kind: 'image', text: decoded(token.text), url: token.href, line };
      case 'codespan':
        return { kind: 'code', text: token.text };
      case 'escape':
        return { kind: 'text', text: token.text };
      case 'br':
        return { kind: 'break', text: ' ' };
      case 'checkbox':
        return null;
      default:
        return token.raw.startsWith('<!--') ? null : { kind: 'text', text: decoded(oneLine(token.raw)) };
    }
  }
}

/** Pairs each token with the line on which it starts. */
export function withLines<T extends { readonly raw: string }>(tokens: readonly T[], first: number): [T, number][] {
  let line = first;
  return tokens.map((token) => {
    const at = line;
    line += token.raw.split('\n').length - 1;
    return [token, at];
  });
}

const oneLine = (text: string) => text.replace(/\s*\n\s*/g, ' ');

/** The named character references that technical prose commonly uses. marked leaves references to the browser. */
const ENTITIES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    amp: '&',
    lt: '<',
    gt: '>',
    quot: '"',
    apos: "'",
    nbsp: '\u00a0',
    ndash: '–',
    mdash: '—',
    hellip: '…',
    le: '≤',
    ge: '≥',
    ne: '≠',
    times: '×',
    middot: '·',
    micro: 'µ',
    larr: '←',
    rarr: '→',
    copy: '©',
  }),
);

function decoded(text: string): string {
  return text.replace(/&(?:#(\d{1,6})|#x([\da-f]{1,5})|(\w+));/gi, (all, decimal, hex, name) => {
    if (name !== undefined) return ENTITIES.get(name) ?? all;
    return String.fromCodePoint(decimal === undefined ? Number.parseInt(hex, 16) : Number(decimal));
  });
}
