import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { load, project, scenarioOf } from './simulate.ts';

const SERVER = `export default (node) => {
  const isStuck = Math.random() < Number(process.env.STUCK);
  node.http(() => (isStuck ? new Promise(() => {}) : new Response('ok')));
};`;
const HELPERS = `const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const ask = () => fetch('http://server').then((response) => response.text());`;

async function sweep(client: string, stuck: number, run: object = {}, file = 'client.mjs') {
  const scenario = await scenarioOf(project({ 'server.mjs': SERVER, [file]: `${HELPERS}\n${client}` }), {
    protocol: { main: { server: './server.mjs', client: `./${file}` }, env: { STUCK: stuck } },
    run: { for: '1s', settle: '0s', ...run },
  });
  const all = new Sweep(scenario, { seedsArePartial: false });
  for (let seed = 1; seed <= 6; seed += 1) all.add(runSeed(scenario, seed).result);
  const result = all.finish();
  return { ...result, messages: result.diagnostics.map(({ message }) => message).join('\n') };
}

const STRAIGHT = {
  'a top-level await': 'await ask();',
  'a main function': 'export default async () => { await ask(); };',
  'a call without await': 'async function main() { await ask(); } main().catch(console.error);',
  'a call after a top-level await': 'await sleep(1); async function main() { await ask(); } main();',
  'a counted loop': 'for (let at = 0; at < 3; at += 1) await ask();',
  'Promise.all': 'await Promise.all([1, 2].map(async () => { await ask(); }));',
};
const AMBIGUOUS = {
  callbacks: 'ask().then(console.log);',
  'a retry loop': 'export default async () => { while (!(await Promise.race([ask(), sleep(50)]))); };',
};

describe('a test', () => {
  it('fails in a timer that expires after the run', async () => {
    const client = "await ask(); setTimeout(() => { throw new Error('audit failed'); }, 5000)";
    expect((await sweep(client, 0, { tests: ['client'] })).verdict).toBe('fail');
    expect((await sweep(`${client}.unref()`, 0, { tests: ['client'] })).verdict).toBe('pass');
  });

  it.each(Object.entries({ ...STRAIGHT, ...AMBIGUOUS }))(
    'with %s passes only in the seeds where it finishes',
    async (_, client) => {
      expect(await sweep(client, 0)).toMatchObject({ verdict: 'pass', messages: '' });
      const { verdict, seeds, runs, messages } = await sweep(client, 0.5);
      const hung = [...runs].filter(({ programs }) => programs!.some(({ isFinished }) => !isFinished));
      expect(hung.map((run) => run.verdict)).toEqual(Array(seeds.inconclusive).fill('inconclusive'));
      expect([verdict, seeds.passed > 0, seeds.passed + hung.length]).toEqual(['inconclusive', true, 6]);
      expect(messages).toMatch(/client1 was still waiting (at client.mjs:3:|for an event).*'run.tests'/);
    },
  );

  it.each(Object.entries(STRAIGHT))('with %s is recognised even if it never finishes', async (_, client) => {
    expect((await sweep(client, 1)).seeds.inconclusive).toBe(6);
  });

  it('is recognised in CommonJS', async () => {
    expect((await sweep(STRAIGHT['a call without await'], 1, {}, 'client.cjs')).seeds.inconclusive).toBe(6);
  });

  it.each(Object.entries(AMBIGUOUS))('with %s that never finishes must be named in run.tests', async (_, client) => {
    expect((await sweep(client, 1)).messages).toMatch(/cannot tell.*'run.tests'.*only exceptions were checked/s);
    expect((await sweep(client, 1, { tests: ['client'] })).seeds.inconclusive).toBe(6);
  });

  it('has finished although the loser of a race is still waiting', async () => {
    const client = 'async function late() { await sleep(9000); } await Promise.race([ask(), late()]);';
    expect(await sweep(client, 0)).toMatchObject({ verdict: 'pass', messages: '' });
  });
});

it.each([
  'async function main() { for (;;) await sleep(10); } main();',
  'const poll = async () => { while (true) await sleep(10); }; export default () => Promise.all([poll(), poll()]);',
  'async function poll() { await sleep(100); await poll(); } poll();',
  'export default async () => { setInterval(ask, 100); await new Promise(() => {}); };',
  'setInterval(ask, 100);',
])("a program that may be endless or may hang passes only if 'run.tests' omits it: %s", async (client) => {
  expect(await sweep(client, 0)).toMatchObject({
    verdict: 'inconclusive',
    messages: expect.stringContaining('run.tests'),
  });
  expect((await sweep(client, 0, { tests: [] })).verdict).toBe('pass');
});

describe('a program that a fault keeps down', () => {
  async function resultOf(fault: object, more: object) {
    const files = { 'quick.mjs': 'process.exit(0);', 'slow.mjs': `${HELPERS}\nawait sleep(800);` };
    const scenario = await scenarioOf(project(files), {
      protocol: { main: { quick: './quick.mjs', slow: './slow.mjs' } },
      run: { for: '1s', settle: '1s', tests: ['quick', 'slow'] },
      faults: [{ at: '500ms', for: 'forever', ...fault }],
      ...more,
    });
    const all = new Sweep(scenario, { seedsArePartial: false });
    for (const seed of [1, 2]) all.add(runSeed(scenario, seed).result);
    const { verdict, diagnostics } = all.finish();
    return [verdict, ...diagnostics.map(({ message }) => message)].join(' ');
  }

  it.each([
    ['is a crashed test', { crash: 'slow1' }, {}, /^inconclusive.*slow1 was down when the run ended/s],
    ['is a stopped test', { stop: 'slow1' }, {}, /^inconclusive.*slow1 was down when the run ended/s],
    ['finishes after its restart', { kill: 'slow1', for: '10ms' }, {}, /^pass$/],
    ['had finished', { kill: 'slow1', at: '900ms' }, {}, /^pass/],
    ['has a peer that finishes', { kill: 'slow1' }, { nodes: { quick: 1, slow: 2 } }, /^pass .*slow1 did not finish/],
    [
      'is not listed as a test',
      { kill: 'slow1' },
      { run: { for: '1s', tests: ['quick'] } },
      /^inconclusive faults[^\n]*no test met it[^\n]*longer$/,
    ],
    ['had exited', { kill: 'quick1' }, {}, /^inconclusive.*had no effect/s],
    ['had exited, but is restarted', { kill: 'quick1', for: '10ms' }, {}, /^pass$/],
  ])('%s', async (_, fault, more, expected) => {
    expect(await resultOf(fault, more)).toMatch(expected);
  });
});

describe('a test that is still running at the end', () => {
  const FORGETFUL = `export default (node) => {
    let isOpen = false;
    node.http(({ url }) => ((isOpen ||= url.endsWith('open')) ? new Response('ok') : new Promise(() => {})));
  };`;

  async function resultOf(rest: string, faults: readonly object[] = []) {
    const client = `${HELPERS}\nawait fetch('http://server/open'); await sleep(800);\n${rest}`;
    const scenario = await scenarioOf(project({ 'server.mjs': FORGETFUL, 'client.mjs': client }), {
      protocol: { main: { server: './server.mjs', client: './client.mjs' } },
      run: { for: '1s', settle: '0s' },
      faults,
    });
    return runSeed(scenario, 1).result;
  }

  it('passes if it finishes in the extra time', async () => {
    const facts = [{ kind: 'needed-more-time' }];
    expect(await resultOf('await sleep(5000);')).toMatchObject({ verdict: 'pass', virtualTimeUs: 1_000_000, facts });
  });

  it('fails if it throws in the extra time', async () => {
    expect((await resultOf("await sleep(5000); throw new Error('late');")).violations[0]!.message).toContain('late');
  });

  it.each(['await ask();', 'while (!(await Promise.race([ask(), sleep(5000)])));'])(
    'fails if it hangs only after a fault: %s',
    async (rest) => {
      const { violations, inconclusive } = await resultOf(rest, [{ at: '500ms', kill: 'server', for: '10ms' }]);
      const message = expect.stringMatching(/client1 hangs.*client.mjs:.*without the faults/);
      expect([violations, inconclusive]).toMatchObject([[{ property: 'tests', message }], []]);
    },
  );

  it('is inconclusive if a permanent fault explains it', async () => {
    const faults = [
      { at: '300ms', pause: 'client', for: '10ms' },
      { at: '500ms', pause: 'server', for: 'forever' },
    ];
    expect((await resultOf('await ask();', faults)).verdict).toBe('inconclusive');
  });
});

it('refuses an unknown role in run.tests', async () => {
  const { problems } = await load(project({ 'main.ts': '' }), { run: { tests: ['nod'] } });
  expect(problems.join()).toContain("Did you mean 'node'?");
});

describe('a script sees what Node gives it', () => {
  const verdictOf = async (files: Record<string, string>, replace = {}) => {
    const scenario = await scenarioOf(project(files), { protocol: { main: './main.cjs', replace } });
    const { verdict, violations, inconclusive } = runSeed(scenario, 1).result;
    return [verdict, ...violations.map(({ message }) => message), ...inconclusive.map(({ why }) => why)].join(' ');
  };
  const plugins = {
    'plugins/a.js': 'exports.n = 1',
    'plugins/b/index.js': 'exports.n = 2',
    'plugins/c.json': '{"n":3}',
  };

  it.each(['', "'use strict';"])('requires a partly computed path %s', async (directive) => {
    const main = `${directive} const load = (name) => require('./plugins/' + name).n;
      require('assert').deepEqual(['a', 'a.js', 'b', 'c'].map(load), [1, 1, 2, 3]);`;
    expect(await verdictOf({ ...plugins, 'main.cjs': main })).toBe('pass');
    expect(await verdictOf({ ...plugins, 'main.cjs': `${main} load('../main');` })).toMatch(/^inconclusive/);
  });

  it('finds no module that is replaced by false', async () => {
    const main = "require('assert').throws(() => require('addon'), { code: 'MODULE_NOT_FOUND' });";
    expect(await verdictOf({ 'main.cjs': main, 'node_modules/addon/index.js': '' }, { addon: false })).toBe('pass');
  });

  it('shows the import chain of a package that uses a missing global', async () => {
    const files = { 'node_modules/a/index.js': "require('b')", 'node_modules/b/index.js': 'new CompressionStream()' };
    expect(await verdictOf({ ...files, 'main.cjs': "require('a')" })).toContain('main.cjs → a/index.js → b/index.js');
  });

  it('does not fire an unreferenced timer after its end', async () => {
    const timer = "setTimeout(() => { throw new Error('fired'); }, 100).unref();";
    expect(await verdictOf({ 'main.cjs': timer })).toBe('pass');
    expect(await verdictOf({ 'main.cjs': `${timer} setTimeout(() => {}, 200);` })).toMatch(/^fail.*fired/s);
  });

  it('finds the names that the classes have in this Node', async () => {
    const classes = `[AbortSignal, AbortController, Request, Response, Headers, Blob, File, FormData, Buffer, Date, Event,
      MessageEvent, BroadcastChannel, ReadableStream, TextEncoder, URL, WeakRef, require('net').Socket, require('http').Agent,
      require('stream').Readable, require('stream').Transform, require('events').EventEmitter]`;
    const { createRequire } = await import('node:module');
    const names = new Function('require', `return ${classes}.map(({ name }) => name)`)(createRequire(import.meta.url));
    const main = `require('assert').deepEqual(${classes}.map(({ name }) => name).join(), '${names}');`;
    expect(await verdictOf({ 'main.cjs': main })).toBe('pass');
  });

  it('encodes a form that Node can decode', async () => {
    const main = `const form = new FormData(); form.append('a"', 'x'); form.append('f', new Blob(['y']), 'y.txt');
      const request = new Request('http://n1', { method: 'POST', body: form });
      request.text().then((text) => { throw new Error(JSON.stringify([request.headers.get('content-type'), text])); });`;
    const [type, text] = JSON.parse(/\[".*"\]/.exec(await verdictOf({ 'main.cjs': main }))![0]);
    const form = await new Response(text, { headers: { 'content-type': type } }).formData();
    expect([form.get('a"'), await (form.get('f') as File).text()]).toEqual(['x', 'y']);
  });
});

describe('a fault that starts after the tests', () => {
  async function warningsOf(client: string, fault: object) {
    const scenario = await scenarioOf(project({ 'server.mjs': SERVER, 'client.mjs': `${HELPERS}\n${client}` }), {
      protocol: { main: { server: './server.mjs', client: './client.mjs' } },
      run: { for: '1s', settle: '0s' },
      faults: [{ at: '500ms', for: '10ms', ...fault }],
    });
    const all = new Sweep(scenario, { seedsArePartial: false });
    for (const seed of [1, 2]) all.add(runSeed(scenario, seed).result);
    return all.finish().diagnostics.filter(({ message }) => message.includes('after every test had finished'));
  }

  it.each(Object.entries(STRAIGHT))('with %s gets a warning', async (_, client) => {
    expect(await warningsOf(client, { kill: 'server' })).toMatchObject([{ severity: 'warning' }]);
  });

  it('is inconclusive if nothing runs after it', async () => {
    expect(await warningsOf('await ask();', { kill: 'server', for: 'forever' })).toMatchObject([
      { severity: 'inconclusive' },
    ]);
  });

  it.each([
    ['the test is still running', 'await sleep(800); await ask();', 'server'],
    ['a timer continues the test', 'export default async () => { setInterval(ask, 300); };', 'server'],
    ['it starts the test again', 'await ask();', 'client'],
  ])('gets none if %s', async (_, client, kill) => {
    expect(await warningsOf(client, { kill })).toEqual([]);
  });
});
