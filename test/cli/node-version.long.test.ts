import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { binary } from './binary.ts';

it.each([
  ['8.17.0', false],
  ['25.9.0', false],
  ['26.0.0', true],
  ['27.1.0', true],
])('starts on Node %s: %s', (node, isSupported) => {
  const errors: string[] = [];
  runInNewContext(readFileSync(binary, 'utf8'), {
    process: { versions: { node }, argv: [] },
    console: { error: (text: string) => errors.push(text) },
    __dirname: 'bin',
    require: () => ({ dirname: () => '.', changedSource: () => null, importBuilt: () => ({ main: () => {} }) }),
  });
  expect(errors).toEqual(isSupported ? [] : [expect.stringContaining(`this is Node ${node}`)]);
});
