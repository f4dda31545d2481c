import type { MapEntry, MapTree } from '../text/tree.ts';
import { onOneLine } from './apply.ts';
import { type Fix, offering, replacing } from './fix.ts';

/**
 * Replaces an item of a list by two items. The fields `first` go only to the first one, the fields `second` go only to
 * the second one, and both get the remaining fields.
 */
export function splitting(item: MapTree, first: readonly MapEntry[], second: readonly MapEntry[]): Fix {
  const [one, other] = [second, first].map((omitted) =>
    onOneLine({ ...item, entries: item.entries.filter((entry) => !omitted.includes(entry)) }),
  );
  const { source, start } = item.span;
  const before = source.text.slice(source.text.lastIndexOf('\n', start - 1) + 1, start);
  const separator = /^\s*-\s+$/.test(before) ? `\n${before}` : ', ';
  const words = `Split it into two entries: '${one}' and '${other}'.`;
  return offering(words, replacing(item.span, `${one}${separator}${other}`));
}
