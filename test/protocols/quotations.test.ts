import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { protocols } from '../../src/protocols/registry.ts';
import { root } from '../cli/binary.ts';
import { names, sentences } from './quotations.ts';

const plain = (text: string) => text.replace(/[.,:;]$/, '').toLowerCase();
const known = Object.values(sentences).flat().map(plain);

/** Quotations that no sentence holds; what is left out of one is marked by an ellipsis. */
function unknownIn(text: string): readonly string[] {
  const quoted = [...text.matchAll(/"([^"]+)"/g)].map(([, quotation]) => quotation!);
  return quoted.filter((quotation) => {
    if (names.some((name) => plain(name) === plain(quotation))) return false;
    const parts = quotation
      .split('…')
      .map((part) => plain(part.trim()))
      .filter((part) => part !== '');
    return !known.some((sentence) => parts.every((part) => sentence.includes(part)));
  });
}

it('comments of protocols quote what their sources say', () => {
  const directory = join(root, 'src', 'protocols');
  const files = readdirSync(directory, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
  const wrong = files.flatMap((file) => {
    const comments = readFileSync(join(directory, file), 'utf8').match(/\/\*\*?[\s\S]*?\*\//g) ?? [];
    const texts = comments.map((comment) => comment.replace(/\s*\n\s*\*\s?/g, ' '));
    return texts.flatMap(unknownIn).map((quotation) => `${file}: ${quotation}`);
  });
  expect(wrong).toEqual([]);
});

it('`list` and `explain` quote what the sources of properties and bugs say', () => {
  const told = protocols.flatMap(({ source, properties, bugs }) => [
    source,
    ...[...properties, ...bugs].flatMap((each) => [each.source, each.about]),
  ]);
  expect(told.flatMap(unknownIn)).toEqual([]);
});
