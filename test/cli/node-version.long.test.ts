import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { binary } from './binary.js';

it.each([
  ['18.20.0', false],
  ['20.18.3', false],
  ['20.19.0', true],
  ['21.7.3', false],
  ['22.2.0', false],
  ['22.3.0', true],
  ['24.0.0', true],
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
