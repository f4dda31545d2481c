import type { MapEntry, Source, Tree } from './tree.ts';
import { DEEPEST } from './yaml-limits.ts';

/**
 * The maximum length of a text for this parser. Longer texts are left to the YAML parser, because they may exceed its
 * limits.
 */
const LONGEST = 50_000;

/**
 * Returns the same tree as the YAML parser if the text is an object as `JSON.stringify` writes it, and otherwise null.
 * Fuzzing and shrinking load thousands of such texts, and the YAML parser would take half of that time.
 */
export function parseCompactJson(source: Source): Tree | null {
  const { text } = source;
  if (!text.startsWith('{"') || text.length > LONGEST) return null;
  let offset = 0;
  /** Moves past a token, and returns its span. Throws if the text does not continue with that token. */
  const take = (token: string) => {
    if (!text.startsWith(token, offset)) throw new SyntaxError('not compact JSON');
    offset += token.length;
    return { source, start: offset - token.length, end: offset };
  };
  const treeOf = (value: unknown, depth: number): Tree => {
    if (depth >= DEEPEST) throw new SyntaxError('nested too deeply');
    if (typeof value !== 'object' || value === null) {
      const token = JSON.stringify(value);
      if (typeof value === 'number' && Math.abs(value) > Number.MAX_SAFE_INTEGER) throw new SyntaxError('rounded');
      const scalar = value as string | number | boolean | null;
      return { kind: 'scalar', value: scalar, text: String(scalar), span: take(token), size: 1 };
    }
    const isList = Array.isArray(value);
    const { start } = take(isList ? '[' : '{');
    const items: Tree[] = [];
    const entries: MapEntry[] = [];
    let size = 1;
    for (const [key, child] of Object.entries(value)) {
      if (size > 1) take(',');
      const keySpan = isList ? null : take(JSON.stringify(key));
      if (keySpan !== null) take(':');
      const tree = treeOf(child, depth + 1);
      if (keySpan === null) items.push(tree);
      else entries.push({ key, keySpan, value: tree });
      size += tree.size;
    }
    const span = { source, start, end: take(isList ? ']' : '}').end };
    return isList ? { kind: 'list', items, span, size } : { kind: 'map', entries, span, size };
  };
  try {
    return treeOf(JSON.parse(text), 0);
  } catch {
    return null;
  }
}
