/** Correct code that uses recent features of Node passes or is inconclusive, and a mistake beside it still fails. */

import { describe, expect, it } from 'vitest';
import { AsyncDisposableStack } from '../../../src/programs/async/guest/web/disposable-stack.ts';
import { type Files, project, scenarioOf, simulate } from './simulate.ts';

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
    ['the constructor of async generators', 'assert.ok(!(String instanceof (async function* () {}).constructor));'],
    ['a guarded lookup of a newer module', "try { process.getBuiltinModule('node:future'); } catch {}"],
    [
      'both kinds of disposable stack, or neither',
      'assert.equal(typeof AsyncDisposableStack, typeof DisposableStack);',
    ],
    ['a module that it receives to bind a newer function', '((fs) => fs.glob.bind(fs))(fs);'],
    ['a newer function that it binds without a fallback', 'try { fs.glob.bind(fs); } catch (error) { throw error; }'],
    [
      'a guarded lookup of a module that it never calls',
      `let child;
      try { child = globalThis.process.getBuiltinModule('node:child_process'); } catch {}
      assert.ok(child);`,
    ],
    [
      'a lookup through a variable that holds process',
      `((process) => {
        assert.ok(process.getBuiltinModule('os').hostname())
        process.getBuiltinModule('os').hostname()
      })(process);`,
    ],
    [
      'Temporal, with virtual time, UTC and en-US',
      `const start = Temporal.Now.instant();
      await new Promise((resolve) => setTimeout(resolve, 1500));
      assert.equal(start.until(Temporal.Now.instant()).total('milliseconds'), 1500);
      assert.equal(Temporal.Now.plainDateTimeISO().toString({ smallestUnit: 'millisecond' }) + 'Z', new Date().toISOString());
      assert.equal(Temporal.Now.zonedDateTimeISO().timeZoneId, 'UTC');
      assert.ok(new Date(0).toTemporalInstant() instanceof Temporal.Instant);
      assert.equal(new Date(0).toTemporalInstant().toLocaleString(), new Date(0).toLocaleString('en-US', { timeZone: 'UTC' }));`,
    ],
    ['an empty async generator', 'for await (const each of ((make) => make())(async function* () {})) throw each;'],
    ['`using` with a timer', '{ using timer = setTimeout(assert.fail, 5); }'],
  ])('%s', async (_, script) => {
    expect(await resultOf(script)).toEqual(passed);
  });

  it.each([
    ['a file', "await fs.promises.open('/tmp/a', 'w')", 'kept.fd === -1'],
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

  // A simulated directory has no open state, and can still be read afterwards. Only the call shows its disposal.
  it('`await using` with a directory', async () => {
    const script = `const directory = await fs.promises.opendir('/tmp');
      const key = Symbol.asyncDispose in directory ? Symbol.asyncDispose : Symbol.dispose;
      const close = directory[key].bind(directory);
      let closings = 0;
      directory[key] = () => { closings += 1; return close(); };
      { await using resource = directory; assert.equal(closings, 0); }
      assert.equal(closings, 1);`;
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

  it('a package that has a fallback for each recent feature, or never calls it', async () => {
    const tests = `const zlib = require('node:zlib');
      exports.unused = zstdCompress.bind(null);
      if (zstdCompress) zstdCompress();
      if (typeof zlib.createZstdCompress === 'function') zlib.createZstdCompress();
      if (typeof WebSocket !== 'undefined') new WebSocket('ws://a');
      if (globalThis.URLPattern !== undefined) new URLPattern();
      const pack = zlib.zstdCompressSync;
      (pack || String)('a');
      (zlib.zstdCompressSync ?? String)('a');
      zlib.zstdCompressSync?.('a');
      const hasZstd = exports && !!zlib.zstdDecompress;
      if (hasZstd) zlib.zstdDecompress();
      const own = { glob: () => 1 };
      if (!own.glob || typeof diff !== 'undefined') process.exit(1);`;
    expect(await resultOf("import 'codec';", zstdPackage(tests))).toEqual(passed);
  });
});

describe('a seed is inconclusive, and names the gap, after', () => {
  it.each([
    ['zlib.zstdCompress.bind(null)();', 'node:zlib.zstdCompress'],
    ['await util.promisify(zlib.zstdCompress)();', 'node:zlib.zstdCompress'],
    ['new (class Codec extends zlib.ZstdCompress {})();', 'node:zlib.ZstdCompress'],
    ["import 'codec';", 'node:zlib.zstdCompress'],
    ['try { zlib.zstdCompressSync("a"); } catch {}', 'node:zlib.zstdCompressSync'],
    ['assert.throws(() => assert.partialDeepStrictEqual({}, {}));', 'node:assert.partialDeepStrictEqual'],
    ['(zlib.zstdCompressSync ?? zlib.gzipSync)("a");', 'node:zlib.zstdCompressSync'],
    ["try { new Event('a').eventPhase; } catch {}", 'Event.eventPhase'],
    ['Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);', 'Atomics.wait'],
    ["process.getBuiltinModule?.('bun:sqlite');", 'process.getBuiltinModule'],
    ["function require() {} process.getBuiltinModule?.('node:os').hostname();", 'process.getBuiltinModule'],
    ["try { process.getBuiltinModule('child_process').execSync('ls'); } catch {}", 'execSync'],
    ["try { import.meta.resolve('./main.mjs'); } catch {}", 'import.meta.resolve'],
  ])('%s', async (script, feature) => {
    const { violations, inconclusive } = await resultOf(
      script,
      zstdPackage("if (!zstdCompress) throw new Error('old'); try { zstdCompress(); } catch {}"),
    );
    expect(violations).toEqual([]);
    expect(JSON.stringify(inconclusive)).toContain(`${feature} is not simulated`);
  });
});

it.each(['zlib.gzpi();', 'util.isDate(new Date());', '{ using plain = {}; }'])(
  'the mistake %s fails although a package has tested for a recent feature',
  async (script) => {
    const { violations, inconclusive } = await resultOf(`import 'codec'; ${script}`, zstdPackage('zstdCompress?.();'));
    expect([violations.length, inconclusive]).toEqual([1, []]);
  },
);

it.each(['own.mjs', 'own.ts'])(
  'idioms are rewritten in the code of %s, but not in strings or own names',
  async (file) => {
    const idioms = `
    const require = createRequire(import.meta.url);
    globalThis.process?.getBuiltinModule?.('os').hostname();
    require.resolve('os');
    require('os').hostname();
    Object.getPrototypeOf(async function* () {});`;
    const source = `import { createRequire } from 'node:module'; ${idioms}
    export const text = \`${idioms}\`;
    export const lookUp = (process) => process.getBuiltinModule('fs');
    export const find = (require) => require.resolve('os');`;
    const script = `import { text, lookUp, find } from './${file}';
    assert.equal(btoa(text), '${btoa(idioms)}');
    assert.deepEqual([lookUp({ getBuiltinModule: () => 1 }), find({ resolve: () => 2 })], [1, 2]);`;
    expect(await resultOf(script, { [file]: source })).toEqual(passed);
  },
);

it("a TypeScript file that reads its location keeps the project's settings, its names and its lines", async () => {
  const { output, violations } = await resultOf("import './own.ts';", {
    'tsconfig.json': '{ "compilerOptions": { "experimentalDecorators": true, "useDefineForClassFields": false } }',
    'own.ts': `interface Unused {}
      const log = (_: object, key: string) => console.log(key);
      class Store { static self = Store; @log size?: number; }
      console.log(Store.name, 'size' in new Store(), import.meta.filename);
      throw new Error('here');`,
  });
  expect(output.slice(0, 2)).toEqual(['size', 'Store false /app/own.ts']);
  expect(violations[0]!.message).toMatch(/[ (]own\.ts:5:13/);
});

it.each(['require=', 'first = 1, require = '])(
  'a module that `const %s` cannot load matters only if the call is reached',
  async (declared) => {
    const files = {
      'own.mjs': `import{createRequire}from'node:module';const ${declared}createRequire(import.meta.url);
      export const pretty = () => require('not-installed');
      export const generated = () => require('./gone.json');
      export const locale = (name) => require('./locales/' + name);`,
      'locales/README.md': '# Locales',
    };
    const script = `import { pretty } from './own.mjs';
    assert.throws(pretty, { code: 'MODULE_NOT_FOUND' });`;
    expect(await resultOf(script, files)).toEqual(passed);
    const { inconclusive } = await resultOf("import { generated } from './own.mjs'; generated();", files);
    expect(JSON.stringify(inconclusive)).toContain('gone.json');
  },
);

it('a require that the program replaces is left alone', async () => {
  const own = `import { createRequire } from 'node:module';
    let require = createRequire(import.meta.url);
    require = () => 7;
    export default require('os');`;
  expect(await resultOf("import own from './own.mjs'; assert.equal(own, 7);", { 'own.mjs': own })).toEqual(passed);
});

it('a disposable stack that was moved disposes of everything in reverse order, despite an error', async () => {
  const order: number[] = [];
  const first = new AsyncDisposableStack();
  first.use({ [Symbol.dispose]: () => order.push(3) } as never);
  first.adopt(2, (value) => {
    order.push(value);
    throw new Error('lost');
  });
  first.defer(async () => order.push(await 1));
  await expect(first.move().disposeAsync()).rejects.toThrow('lost');
  expect([order, first.disposed]).toEqual([[1, 2, 3], true]);
});

it.each(['own.mjs', 'own.ts'])('createRequire works beside an import assertion in %s', async (file) => {
  const source = `import { createRequire } from 'node:module';
    import settings from './a.json' assert { type: 'json' };
    const require = createRequire(import.meta.url);
    export default require('./b.cjs') + settings.one;`;
  // Node has removed import assertions, so only a project with a bundler can use them.
  const manifest = '{ "devDependencies": { "esbuild": "*" } }';
  const files = { [file]: source, 'a.json': '{ "one": 1 }', 'b.cjs': 'module.exports = 2;', 'package.json': manifest };
  expect(await resultOf(`import sum from './${file}'; assert.equal(sum, 3);`, files)).toEqual(passed);
});

it('a TypeScript file that reads its location keeps its strings, and its enums are inlined', async () => {
  const { output } = await resultOf("import './own.ts';", {
    'own.ts': `import { first } from './user';
      export const enum Kind { First = 1 }
      console.log(first, __dirname, import.meta.filename, 'see import.meta');`,
    'user.ts': "import { Kind } from './own'; export const first = Kind.First;",
  });
  expect(output).toEqual(['1 /app /app/own.ts see import.meta', 'done']);
});

it('the settings of a tsconfig.json apply although its base is missing', async () => {
  const { output } = await resultOf("import './own.ts';", {
    'tsconfig.json': '{ "extends": "gone/tsconfig.json", "compilerOptions": { "experimentalDecorators": true } }',
    'own.ts': `const log = (_: object, key: string) => console.log(key, require.resolve('os'));
      export class Store { @log size = 1; }`,
  });
  expect(output).toEqual(['size os', 'done']);
});

it('a missing import beside createRequire is reported at its place in the TypeScript file', async () => {
  const own = `import { createRequire } from 'node:module';
    interface Unused {}
    const require = createRequire(import.meta.url);

    import './gone';`;
  await expect(resultOf("import './own.ts';", { 'own.ts': own })).rejects.toThrow('own.ts:5:12');
});
