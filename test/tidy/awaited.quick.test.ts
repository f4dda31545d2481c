// These functions of fast-check return a promise. A test that does not await it passes whatever the property finds.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { lineAt } from './source.ts';

const TESTS = join(import.meta.dirname, '..');
const UNAWAITED = /(?<!await )\bfc\.(assert|check|sample|statistics)\(/g;

it('every run of fast-check is awaited', () => {
  const files = globSync('**/*.ts', { cwd: TESTS, exclude: ['**/node_modules'] });
  const unawaited = files.flatMap((file) => {
    const text = readFileSync(join(TESTS, file), 'utf8');
    return [...text.matchAll(UNAWAITED)].map(({ index }) => `${file}:${lineAt(text, index)}`);
  });
  expect(files.length).toBeGreaterThan(20);
  expect(unawaited).toEqual([]);
});
