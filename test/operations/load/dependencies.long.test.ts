/** The files that watch mode and the Vitest plugin follow. */

import { realpathSync, symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, it } from 'vitest';
import type { Override } from '../../../src/core/scenario/load.ts';
import { forwardSlashes } from '../../../src/io/files.ts';
import { dependenciesOf } from '../../../src/operations/load/project/dependencies.ts';
import { directoryWith } from '../../cli/binary.ts';

const PROGRAM = 'protocol: { main: ./main.js }';
const FILES = {
  'a.js': '',
  'a.json': '{}',
  'a.sh': '',
  'broken.js': '(',
  'lib/index.ts': '',
  'node_modules/installed/index.js': '',
  'package.json': '{ "imports": { "#a": "./a.js" } }',
  'tsconfig.json': '{ "compilerOptions": { "paths": { "data": ["./a.json"] } } }',
};

/** Returns the dependencies besides the scenario and its entry point. */
async function dependenciesIn(directory: string, overrides: readonly Override[] = []) {
  const root = realpathSync(directory);
  const [scenario] = await dependenciesOf([join(root, 'test.yaml')], overrides);
  const names = scenario!.files.map((file) => forwardSlashes(relative(root, file)));
  return names.filter((name) => !['test.yaml', 'main.js'].includes(name));
}

it.each([
  ["require('./a')", ['a.js']],
  ["require('./lib')", ['lib/index.ts']],
  ["require('./broken')", ['broken.js']],
  ["import '#a'", ['a.js']],
  ["import data from 'data' with { type: 'json' }", ['a.json']],
  ["require('absent'); require('./a.json')", ['a.json']],
  ["createRequire(import.meta.url)('./a.json')", ['a.json']],
  ["const load = createRequire(import.meta.url); load('./a.js'); upload('./a.json')", ['a.js']],
  ["require('./lib/' + name)", ['lib/index.ts']],
  ["require('./' + name + '.json')", []],
  ["require('installed')", []],
])('`%s` depends on %j', async (main, expected) => {
  for (const scenario of [PROGRAM, 'protocol: ./main.js', 'protocol: { speaks: maelstrom, run: node main.js }']) {
    const directory = directoryWith({ ...FILES, 'test.yaml': scenario, 'main.js': main });
    expect(await dependenciesIn(directory)).toEqual(expected);
  }
});

it.each([
  ['{ speaks: sockets, run: [sh, "{scenario}/a.sh"] }', ['a.sh']],
  ['{ speaks: sockets, run: [sh, -c, "./a.sh; sync"] }', ['a.sh']],
  ['{ speaks: sockets, run: server --config=a.json }', ['a.json']],
  ['{ speaks: sockets, run: sh }, variants: { other: { protocol.run: sh a.sh } }', ['a.sh']],
  ['{ speaks: sockets, run: sh }, matrix: { protocol.run: [[sh], [sh, a.sh]] }', ['a.sh']],
  ['{ speaks: sockets, run: server --log=/proc/self/status }', []],
  ['{ speaks: maelstrom, run: server --log=a.json }', []],
])('the protocol %s depends on %j', async (fields, expected) => {
  const directory = directoryWith({ ...FILES, 'test.yaml': `{ protocol: ${fields} }` });
  expect(await dependenciesIn(directory)).toEqual(expected);
});

it('follows a linked workspace', async () => {
  const directory = directoryWith({ ...FILES, 'test.yaml': PROGRAM, 'main.js': "import 'linked';" });
  symlinkSync(join(directory, 'lib'), join(directory, 'node_modules/linked'), 'junction');
  expect(await dependenciesIn(directory)).toEqual(['lib/index.ts']);
});

it('includes the configuration file that --set names', async () => {
  const directory = directoryWith({ 'test.yaml': 'protocol: { preset: etcd }', 'etcd.yml': 'election-timeout: 1000' });
  expect(await dependenciesIn(directory, [{ path: 'protocol.config', value: 'etcd.yml' }])).toEqual(['etcd.yml']);
});
