/** Correct code for a newer Node passes or is inconclusive, and a mistake beside it still fails. */
import { describe, expect, it } from 'vitest';
import { type Files, project, scenarioOf, simulate } from './simulate.js';

async function resultOf(script: string, files: Files = {}) {
  const used = ['assert', 'fs', 'util', 'zlib'].filter((name) => script.includes(`${name}.`));
  const imports = used.map((name) => `import ${name} from 'node:${name}';`).join(' ');
  const directory = project({ 'main.mjs': `${imports}\n${script}\nconsole.log('done');`, ...files });
  const { result, output } = simulate(await scenarioOf(directory, { protocol: { main: './main.mjs' } }));
  return { violations: result.violations, inconclusive: result.inconclusive, output };
}

const passed = { violations: [], inconclusive: [], output: ['done'] };
const zstdPackage = (use: string): Files => ({
  'node_modules/codec/index.js': `const { zstdCompress } = require('node:zlib');\n${use}`,
});

describe('a program passes if it uses', () => {
  it.each([
    ['Promise.try', 'assert.equal(await Promise.try((a) => a, 1), 1); await assert.rejects(Promise.try(assert.fail));'],
    [
      'Array.fromAsync',
      `async function* one() { yield 1; }
      for (const items of [one(), [Promise.resolve(1)], { length: 1, 0: 1 }])
        assert.deepEqual(await Array.fromAsync(items, async (item, index) => [item, index]), [[1, 0]]);`,
    ],
    [
      'the default value of an AsyncLocalStorage',
      `const storage = new (await import('node:async_hooks')).AsyncLocalStorage({ defaultValue: 3 });
      assert.deepEqual([storage.getStore(), storage.run(4, () => storage.getStore()), storage.getStore()], [3, 4, 3]);`,
    ],
    [
      'any form of process.getBuiltinModule',
      `assert.equal(globalThis.process?.getBuiltinModule?.('node:fs').statSync, fs.statSync);
      assert.equal(global.process.getBuiltinModule('fs').statSync, fs.statSync);
      assert.equal({ ...process.getBuiltinModule('fs') }.statSync, fs.statSync);
      assert.equal(process.getBuiltinModule('v8').startupSnapshot.isBuildingSnapshot(), false);`,
    ],
    [
      'a lookup of an unknown module that is never reached',
      "if (globalThis.Bun) process.getBuiltinModule?.('bun:sqlite');",
    ],
    ['a lookup in a string', `assert.match("fs = process.getBuiltinModule?.('fs')", /process/);`],
    [
      'a polyfill of AsyncDisposableStack',
      'globalThis.AsyncDisposableStack ??= Map; new AsyncDisposableStack().clear();',
    ],
    ['`using` with a timer', '{ using timer = setTimeout(assert.fail, 5); }'],
  ])('%s', async (_, script) => {
    expect(await resultOf(script)).toEqual(passed);
  });

  it.each([
    ['a file', "await fs.promises.open('/tmp/a', 'w')", 'kept.fd === -1'],
    ['a directory', "await fs.promises.opendir('/tmp')", 'true'],
    ['a stream', "fs.createWriteStream('/tmp/a')", 'kept.destroyed'],
    ['a server', "(await import('node:http')).createServer().listen(80)", '!kept.listening'],
    [
      'a UDP socket',
      "(await import('node:dgram')).createSocket('udp4')",
      'await Promise.try(() => kept.close()).catch(Boolean) === true',
    ],
    [
      'a line reader',
      "(await import('node:readline')).createInterface(fs.createReadStream('/app/main.mjs'))",
      'kept.closed',
    ],
    [
      'an async generator',
      '(async function* () { for await (const each of [1]) yield each; })()',
      '(await kept.next()).done',
    ],
  ])('`await using` with %s', async (_, resource, isClosed) => {
    const script = `let kept; { await using resource = ${resource}; kept = resource; } assert.ok(${isClosed});`;
    expect(await resultOf(script)).toEqual(passed);
  });

  it('`import` in a project that npm has marked as CommonJS', async () => {
    const files = {
      'package.json': '{ "type": "commonjs" }',
      'user.js': "import { one } from './one.mjs'; one.toFixed();",
      'one.mjs': 'export const one = Math.abs(1);',
    };
    expect(await resultOf("import './user.js';", files)).toEqual(passed);
  });

  it('a package that binds a newer function and never calls it', async () => {
    expect(await resultOf("import 'codec';", zstdPackage('exports.compress = zstdCompress.bind(null);'))).toEqual(
      passed,
    );
  });
});

describe('a seed is inconclusive, and names the gap, after', () => {
  it.each([
    ['zlib.zstdCompress.bind(null);', 'node:zlib.zstdCompress'],
    ['util.promisify(zlib.zstdCompress);', 'node:zlib.zstdCompress'],
    ['class Codec extends zlib.ZstdCompress {}', 'node:zlib.ZstdCompress'],
    ["import 'codec';", 'node:zlib.zstdCompress'],
    ['console.log(navigator.hardwareConcurrency);', 'navigator'],
    ['console.log(globalThis.navigator.hardwareConcurrency);', 'navigator'],
    ["process.getBuiltinModule?.('node:sqlite');", 'process.getBuiltinModule'],
    ["function require() {} process.getBuiltinModule?.('node:os').hostname();", 'process.getBuiltinModule'],
    ['delete Object.groupBy; Object.groupBy([], String);', 'Object.groupBy'],
    ['new AsyncDisposableStack();', 'AsyncDisposableStack'],
    ["import.meta.resolve('./main.mjs');", 'import.meta.resolve'],
  ])('%s', async (script, feature) => {
    const { violations, inconclusive } = await resultOf(script, zstdPackage('exports.arity = zstdCompress.length;'));
    expect(violations).toEqual([]);
    expect(JSON.stringify(inconclusive)).toContain(`${feature} is not simulated`);
  });
});

describe('a mistake fails although the program has tested for a newer member:', () => {
  it.each([
    'const codec = zlib.zstdCompress ?? globalThis.codecs.gzip.bind(null);',
    'const codec = zlib.zstdCompress ?? util.promisify(zlib.gzpi);',
    'if (!zlib.zstdCompress) console.log(navigatr);',
    'if (!globalThis.navigator) console.log(zlib.navigator.language);',
    'const message = {}; if (!process.ref) console.log(message.ref.id);',
    'const diff = [].pop(); if (!util.diff) console.log(diff.length);',
    'const rows = {}; rows.groupBy(String);',
    '{ using plain = {}; }',
  ])('%s', async (script) => {
    const { violations, inconclusive } = await resultOf(script);
    expect([violations.length, inconclusive]).toEqual([1, []]);
  });
});
