/** The last result of `run --watch` is about the code that is on disk. */

import { spawn } from 'node:child_process';
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { binary, directoryWith } from './binary.ts';

const GOOD = "module.exports = 'good';";
const BAD = "module.exports = 'bad';";
const CHECK = "if (value !== 'good') throw new Error('bug');";

const protocolWith = (start: string) => `import { defineProtocol, Node } from 'splitbrain';
${start}
class Checker extends Node {
  onStart() { ${CHECK} }
}
export default defineProtocol({ name: 'own', about: 'Checks a value.', node: Checker, nodes: 1, receives: {}, timers: {} });`;

/** Starts watching a scenario that passes. Each returned function makes a change, and returns the rerun's output. */
async function watching(protocol: string, files: Record<string, string>) {
  const scenario = `scenario: test\nprotocol: ${protocol}\nnodes: 1\nrun: { for: 100ms, seeds: 1 }\nexpect: { always: [] }`;
  const directory = directoryWith({ ...files, 'test.yaml': scenario });
  const child = spawn(process.execPath, [binary, 'run', 'test.yaml', '--watch', '--quiet'], { cwd: directory });
  onTestFinished(() => void child.kill('SIGKILL'));
  let log = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (log += chunk));
  const outputAfter = async (change: () => void) => {
    log = '';
    change();
    await expect.poll(() => log, { timeout: 60_000 }).toContain('Watching for changes');
    return log;
  };
  const replace = (name: string, text: string) => {
    writeFileSync(join(directory, 'saving.tmp'), text);
    renameSync(join(directory, 'saving.tmp'), join(directory, name));
  };
  expect(await outputAfter(() => {})).toContain('PASS');
  return {
    save: (name: string, text: string) => outputAfter(() => replace(name, text)),
    remove: (name: string) => outputAfter(() => rmSync(join(directory, name))),
  };
}

it("follows a program's file that disappears, returns and is shadowed", async () => {
  const { save, remove } = await watching('{ main: ./main.js }', {
    'main.js': `const value = require('./lib/store'); ${CHECK}`,
    'lib/store.ts': GOOD,
  });
  expect(await remove('lib/store.ts')).toContain('Could not resolve');
  expect(await save('lib/store.ts', GOOD)).toContain('PASS');
  expect(await save('lib/store.js', BAD)).toContain('FAIL');
}, 300_000);

it('reloads a file that a protocol loads through createRequire', async () => {
  const { save } = await watching('./own.mjs', {
    'own.mjs': protocolWith(`import { createRequire } from 'node:module';
      const value = createRequire(import.meta.url)('./value.json');`),
    'value.json': '"good"',
  });
  expect(await save('value.json', '"bad"')).toContain('FAIL');
  expect(await save('value.json', '"good"')).toContain('PASS');
}, 300_000);

it("reloads a protocol's CommonJS files after one is shadowed, and after a syntax error", async () => {
  const outer = "module.exports = require('./inner');";
  const { save } = await watching('./own.mjs', {
    'own.mjs': protocolWith("import value from './outer.cjs';"),
    'outer.cjs': outer,
    'inner/index.js': GOOD,
  });
  expect(await save('inner.js', BAD)).toContain('FAIL');
  expect(await save('inner.js', GOOD)).toContain('PASS');
  expect(await save('outer.cjs', '(')).toContain('SyntaxError');
  expect(await save('outer.cjs', outer)).toContain('PASS');
}, 300_000);

it('runs only the CommonJS files that a protocol still imports', async () => {
  const start = "import settings from '#settings'; const { value } = settings;";
  const { save } = await watching('./own.mjs', {
    'package.json': '{ "imports": { "#settings": "./outer.cjs" } }',
    'own.mjs': protocolWith(`${start} import './override.cjs';`),
    'override.cjs': "require('./inner.cjs').value = 'good';",
    'outer.cjs': "module.exports = require('./inner.cjs');",
    'inner.cjs': "module.exports = { value: 'bad' };",
  });
  expect(await save('own.mjs', protocolWith(start))).toContain('FAIL');
  expect(await save('inner.cjs', "module.exports = { value: 'good' };")).toContain('PASS');
}, 300_000);

it('reloads a re-export at a computed path, after the code that precedes its import', async () => {
  const start = (setting: string) => `globalThis.setting = '${setting}';
    const { default: value } = await import('./outer' + '.cjs');`;
  const { save } = await watching('./own.mjs', {
    'own.mjs': protocolWith(start('good')),
    'outer.cjs': "module.exports = require('./inner.cjs');",
    'inner.cjs': 'module.exports = globalThis.setting;',
  });
  expect(await save('own.mjs', protocolWith(start('bad')))).toContain('FAIL');
  expect(await save('own.mjs', protocolWith(start('good')))).toContain('PASS');
}, 300_000);

it('reloads a re-export that has moved to another file', async () => {
  const { save } = await watching('./own.mjs', {
    'own.mjs': protocolWith("import value from './outer.cjs';"),
    'outer.cjs': "module.exports = require('./inner.cjs');",
    'middle.cjs': "module.exports = require('./inner.cjs');",
    'inner.cjs': GOOD,
  });
  expect(await save('outer.cjs', "module.exports = require('./middle.cjs');")).toContain('PASS');
  expect(await save('inner.cjs', BAD)).toContain('FAIL');
}, 300_000);

it.each([
  ['requires', "module.exports = require('./outer.mjs');"],
  ['imports', "module.exports = import('./outer.mjs');"],
])(
  'refuses to rerun with the old code of an ES module that a CommonJS file %s',
  async (_, bridge) => {
    const start = "import bridge from './bridge.cjs'; const { value } = await bridge;";
    const { save } = await watching('./own.mjs', {
      'own.mjs': protocolWith(start),
      'bridge.cjs': bridge,
      'outer.mjs': "export { value } from './inner.mjs';",
      'inner.mjs': "export const value = 'good';",
    });
    expect(await save('own.mjs', protocolWith(`${start} // The ES modules are unchanged.`))).toContain('PASS');
    const refusal = await save('inner.mjs', "export const value = 'bad';");
    expect(refusal).toContain('inner.mjs has changed');
    expect(refusal).not.toContain('PASS');
    expect(await save('own.mjs', protocolWith("import { value } from './outer.mjs';"))).toContain('FAIL');
  },
  300_000,
);
