import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from './binary.ts';

/** Returns a built file and its static imports. */
function loadedBy(file: string, known = new Set<string>()): ReadonlySet<string> {
  if (known.has(file)) return known;
  known.add(file);
  for (const name of importsOf(file)) {
    if (name.startsWith('.')) loadedBy(join(dirname(file), name), known);
  }
  return known;
}

function importsOf(file: string): readonly string[] {
  return [...readFileSync(file, 'utf8').matchAll(/^(?:import|export) (?:[^"]* from )?"([^"]+)";$/gm)].map(
    (match) => match[1]!,
  );
}

it('builds a library without external imports, so that it runs in a browser', () => {
  const files = [...loadedBy(join(root, 'dist', 'index.js'))];
  expect(files.length).toBeGreaterThan(5);
  expect(files.flatMap(importsOf).filter((name) => !name.startsWith('.'))).toEqual([]);
});
