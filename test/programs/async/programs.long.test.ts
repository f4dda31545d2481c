import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { defineAsync } from '../../../src/programs/async/define.ts';
import { copyToKernel, copyToProgram } from '../../../src/programs/os/data.ts';
import { sized } from '../../size.ts';
import { load, program, project, scenarioOf, simulate, simulateBody } from './simulate.ts';

const restart = { faults: [{ at: '500ms', restart: 'n1' }] };

describe('a process', () => {
  it('loses its timers, promises and unsynced writes in a crash', async () => {
    const { output } = await simulateBody(
      `console.log('start', node.disk.keys());
      await node.disk.set('awaited', new Uint8Array([1]));
      await sleep(485);
      node.disk.set('hasty', 1);
      try { await sleep(100); console.log(node.disk.get('awaited')); } finally { console.log('finally'); }`,
      { ...restart, disk: { sync: '10ms' } },
    );
    expect(output).toEqual(['start []', "start [ 'awaited' ]", '[ 1 ]', 'finally']);
  });

  it('shares no globals or prototypes with other nodes, incarnations or seeds', async () => {
    const body = `globalThis.x = (globalThis.x ?? 0) + 1;
      Array.prototype.y = ([].y ?? 0) + 1;
      console.log(x, [].y, Object.isFrozen(JSON), typeof Map.prototype.has);
      Map.prototype.has = 1;
      if (node.name === 'n2') Object.freeze(JSON);`;
    const scenario = await scenarioOf(project({ 'main.ts': program(body) }), { ...restart, nodes: 2 });
    for (const seed of [1, 2]) expect(simulate(scenario, seed).output).toEqual(Array(3).fill('1 1 false function'));
  });

  it('has a virtual clock, and randomness that depends only on the seed', async () => {
    const body =
      'await sleep(7); console.log(new Date(), performance.now()); console.log(Math.random(), crypto.randomUUID());';
    const scenario = await scenarioOf(project({ 'main.ts': program(body) }));
    const [first, other, again] = [1, 2, 1].map((seed) => simulate(scenario, seed).output);
    expect(first![0]).toBe('2025-01-01T00:00:00.007Z 7');
    expect(again).toEqual(first);
    expect(other![1]).not.toBe(first![1]);
  });

  it('receives SIGTERM from a stop fault, and closes its connections when it exits', async () => {
    const { output } = await simulateBody(
      `const net = await import('node:net');
      process.on('SIGTERM', async () => { await sleep(50); console.log('exits'); process.exit(); });
      if (node.name === 'n1') net.createServer().listen(80);
      else net.connect(80, 'n1').on('end', () => console.log('end'));`,
      { nodes: 2, faults: [{ at: '1500ms', stop: 'n1', for: '400ms' }] },
    );
    expect(output).toEqual(['exits', 'end']);
  });

  it('ends at process.exit(0), and stays down until a fault restarts it', async () => {
    const { output, result, trace } = await simulateBody(
      `const net = await import('node:net');
      if (node.name === 'n2') return sleep(20).then(() => net.connect(80, 'n1').on('end', () => console.log('end')));
      console.log('start', Math.round(Date.now() % 10_000 / 100), node.disk.keys());
      net.createServer().listen(80);
      process.on('exit', (code) => console.log('exit', code));
      setTimeout(() => console.log('timer'), 205);
      await sleep(200);
      node.disk.set('last', 1);
      try { process.exit(0); } catch { console.log('caught'); node.disk.set('late', 1); process.exit(1); }`,
      {
        nodes: 2,
        disk: { sync: '10ms' },
        faults: [
          { at: '500ms', pause: 'n1', for: '100ms' },
          { at: '1s', restart: 'n1' },
          { at: '1500ms', crash: 'n1', for: '100ms' },
        ],
      },
    );
    const later = ["start 10 [ 'last' ]", 'exit 0', "start 16 [ 'last' ]", 'exit 0'];
    expect(output).toEqual(['start 0 []', 'exit 0', 'end', ...later]);
    expect([result.violations, result.inconclusive]).toEqual([[], []]);
    expect(trace.filter(({ kind }) => kind === 'crash').map(({ exited }) => exited)).toEqual([true, true, true]);
  });

  it('gets a timeout from a call during a partition, while fetch waits for it to heal', async () => {
    const { output } = await simulateBody(
      `node.handle('Add', (value, from) => \`\${from}: \${value + 1}\`);
      node.http(() => new Response('healed'));
      if (node.name === 'n2') return;
      await sleep(100);
      console.log(await node.call('n2', 'Add', 1));
      await sleep(500);
      console.log(await node.call('n2', 'Add', 1, { timeout: 50 }).catch(({ name }) => name));
      console.log(await (await fetch('http://n2/')).text(), performance.now() > 1000);`,
      { nodes: 2, faults: [{ at: '500ms', isolate: 'n2', for: '500ms' }] },
    );
    expect(output).toEqual(['n1: 2', 'TimeoutError', 'healed true']);
  });
});

describe('an error fails the seed, with the source line', () => {
  it.each([
    ['an exception', 'await sleep(1);\nnull.x;', 'TypeError: Cannot read properties of null'],
    ['a timer', "setTimeout(() => {\nthrow new Error('late'); });", 'Error: late'],
    ['a handler', "node.handle('A', async () => {\nthrow new Error('bug'); }); node.send('n1', 'A');", 'Error: bug'],
    ['a rejection', "void (async () => {\nthrow new Error('lost'); })();", 'Unhandled rejection: Error: lost'],
    ['a socket without a handler', "const net = await import('node:net');\nnet.connect(1, 'n1');", 'ECONNREFUSED'],
    ['a loop', 'try {\nfor (;;); } catch {}', 'endless loop: 50 million'],
    ['a loop of awaits', '\nwhile (true) await null;', 'endless loop: 1 million'],
    ['a loop of ticks', '\n(function again() { process.nextTick(again); })();', 'endless loop: 1 million'],
    ['a busy wait', 'const end = Date.now() + 5;\nwhile (Date.now() < end);', 'endless loop: 1 million'],
    ['a message that is not data', "\nnode.send('n1', 'A', new Map());", 'type Map cannot be sent'],
    [
      'a deeply nested value that is not data',
      "let body = new Date(); for (let depth = 0; depth < 60; depth++) body = { body };\nnode.send('n1', 'A', body);",
      'type Date cannot be sent',
    ],
    ['a call that times out', "\nawait node.call('n1', 'A', 1, { timeout: 5 });", 'TimeoutError: n1 did not respond'],
    ['a promise that nothing can settle', 'await sleep(1);\nawait new Promise(() => {});', 'deadlock'],
    ['an unknown node', "\nnode.send('n9', 'A', 1);", "There is no node 'n9'"],
    ['an exit code', '\nprocess.exit(2);', 'process.exit(2)'],
  ])('%s', async (_, body, message) => {
    const { result } = await simulateBody(body);
    expect(result.verdict).toBe('fail');
    expect(result.violations[0]!.message).toContain(message);
    expect(result.violations[0]!.message).toMatch(/\n {4}at .*main\.ts:4:\d+/);
    expect(result.violations[0]!.message).not.toContain('__generator');
  });

  it.each([
    ['process.exitCode = 3; await sleep(1);', ['process.exitCode 3']],
    ['process.exitCode = 3; process.exit();', ['process.exit(3)']],
    ['process.exitCode = 3; process.exit(0);', []],
    ["process.on('exit', () => { process.exitCode = 4; }); process.exit(0);", ['process.exit(4)']],
    ['process.exitCode = 3; await sleep(1); process.exitCode = 0;', []],
  ])('or the exit code after %s', async (body, messages) => {
    const { violations } = (await simulateBody(body)).result;
    expect(violations.map(({ message }) => message)).toEqual(messages.map((each) => expect.stringContaining(each)));
  });

  it.each([
    ['an error', 'throw new Error()', 3],
    ['a deadlock', 'await new Promise(() => {})', 3],
  ])('and the callers that await %s', async (_, end, line) => {
    const { result } = await simulateBody(
      `async function inner() { await sleep(1); ${end}; }
      async function outer() { try { await inner(); } finally { await null; } }
      await outer();`,
    );
    expect(result.violations[0]!.message.match(/(?<=main\.ts:)\d+/g)!.map(Number)).toEqual([line, line + 1, line + 2]);
  });

  it.each([
    "node.handle('A', () => {})",
    "node.http(() => new Response(''))",
    "(await import('node:dgram')).createSocket('udp4').bind(1)",
    'setInterval(() => {}, 100)',
    "process.on('SIGTERM', () => {})",
  ])('but not an endless wait after %s', async (body) => {
    expect((await simulateBody(`${body}; await new Promise(() => {});`)).result.verdict).toBe('pass');
  });

  it('but not a rejection that is handled in the same event', async () => {
    const { result } = await simulateBody('const late = Promise.reject(1); await null; await late.catch(() => {});');
    expect(result.verdict).toBe('pass');
  });
});

describe('a feature that is not simulated', () => {
  const library = { 'node_modules/store/index.js': "exports.save = (name) => require('v8').serialize(name);" };
  const saves = (path: string) => `try { (await import('store')).save(${JSON.stringify(path)}); } catch {}`;

  it('is inconclusive even if the program catches the error', async () => {
    const expectations = { expect: { sometimes: ['saved'], never: ['lost'] } };
    const scenario = await scenarioOf(project({ 'main.ts': program(saves('a')), ...library }), expectations);
    const { result } = simulate(scenario);
    expect(result.inconclusive[0]!.why).toMatch(
      /^node:v8.serialize is not simulated .* main.ts → store\/index.js → node:v8.* replace: /,
    );
    const sweep = new Sweep(scenario, { seedsArePartial: false });
    sweep.add(result);
    const { verdict, expectations: checked } = sweep.finish();
    expect(verdict).toBe('inconclusive');
    expect(checked.filter((each) => each.verdict === 'pass' || each.verdict === 'fail')).toEqual([]);
  });

  it('can be replaced', async () => {
    const protocol = { main: './main.ts', replace: { 'node:v8': './fake.ts' } };
    const fake = { 'fake.ts': 'export const serialize = (path: string) => console.log(path);' };
    const { output, result } = await simulateBody(saves('a'), { protocol }, { ...library, ...fake });
    expect([output, result.verdict]).toEqual([['a'], 'pass']);
  });

  it.each([
    "(await import('node:fs')).promises.symlink('a', 'b')",
    "(await import('node:fs')).globSync('*')",
    "(await import('node:fs')).watch('.')",
    "(await import('node:net')).connect({ port: 1, lookup() {} })",
    "(await import('node:http')).createServer().listen('/tmp/socket')",
    "new (await import('node:http')).ServerResponse({}).writeEarlyHints({})",
    "node.http(() => new Response('')); (await import('node:http')).get('http://n1')",
    'process.stdin.resume()',
    'require.resolve(node.name)',
    'new Response().formData()',
    "(await import('node:crypto')).generateKeyPairSync('rsa')",
    "new (class extends (await import('node:worker_threads')).Worker {})()",
    'new MessageChannel()',
    "await (0, eval)('(async () => 1)()')",
    "await import('node:' + node.name)",
  ])('includes %s', async (body) => {
    const { result } = await simulateBody(body);
    expect([result.verdict, result.inconclusive[0]?.why]).toEqual([
      'inconclusive',
      expect.stringContaining('simulated'),
    ]);
  });
});

it('never connects to a real server', async () => {
  let connections = 0;
  const server = createServer((socket) => {
    connections += 1;
    socket.destroy();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const { output } = await simulateBody(
    `(await import('node:net')).connect(${port}, '127.0.0.1').on('error', ({ code }) => console.log(code));
    await fetch('http://127.0.0.1:${port}/').catch(({ cause }) => console.log(cause.code));`,
  );
  await new Promise((resolve) => server.close(resolve));
  expect([output, connections]).toEqual([['ECONNREFUSED', 'ECONNREFUSED'], 0]);
});

describe('a scenario without a definition', () => {
  it('checks election safety', async () => {
    const { result } = await simulateBody("await sleep(10); node.becomes('leader', 1);", { nodes: 2 });
    expect(result.violations.map(({ property }) => property)).toEqual(['election-safety']);
  });

  it('measures the overlap of leaders', async () => {
    const body =
      "await sleep(10); node.becomes('leader', Number(node.name[1])); await sleep(20); node.becomes('follower');";
    const { result } = await simulateBody(body, { nodes: 2 });
    expect(result.metrics['split-brain-time']).toMatchObject([{ value: 20_000 }]);
  });

  it('has one program per role, options, and triggers on any message', async () => {
    const files = {
      'api.ts': program(
        "await sleep(10); for (const db of node.nodesOf('db')) node.send(db, 'Put', node.options.key);",
      ),
      'db.ts': program("node.handle('Put', (key) => console.log(node.name, key));"),
    };
    const scenario = await scenarioOf(project(files), {
      protocol: { main: { api: './api.ts', db: './db.ts' }, options: { key: 'k' } },
      nodes: { api: 1, db: 2 },
      faults: [{ when: { send: 'Put' }, crash: 'db2', for: '1s' }],
    });
    expect(simulate(scenario).output).toEqual(['db1 k']);
  });

  it('finds the programs of a base scenario in a different directory', async () => {
    const files = {
      'base/base.yaml': "protocol: { main: { a: a.ts }, replace: { 'node:fs': ./fs.ts, absent: null } }",
      'base/a.ts': program("console.log((await import('node:fs')).name);"),
      'base/fs.ts': "export const name = 'fake';",
    };
    const scenario = await scenarioOf(project(files), { extends: 'base/base.yaml', protocol: undefined, nodes: 1 });
    expect(simulate(scenario).output).toEqual(['fake']);
  });

  it("checks the workload's properties", async () => {
    const body = `let stored = null;
      node.serve(({ f, value }) => ({ outcome: 'ok', value: f === 'read' ? stored : (stored = value) }));`;
    const clients = { workload: 'register', count: 3, keys: 1, mix: { read: 1, write: 1 } };
    expect((await simulateBody(body, { clients })).result.verdict).toBe('pass');
    const replicated = await simulateBody(body, { clients, nodes: 3 });
    expect(replicated.result.violations.map(({ property }) => property)).toEqual(['linearizable']);
  });

  it.each<[string, string, object]>([
    ['the file ./other.ts does not exist', '', { protocol: { main: './other.ts' } }],
    ['main.ts:1:7: Expected identifier', 'const = 1;', {}],
    ['is not the value of a variable', '', { protocol: { main: './main.ts', env: { A: [] } } }],
    ["is not a value of 'transactions'", '', { protocol: { main: './main.ts', transactions: true } }],
    ['postgres() needs @electric-sql/pglite 0.6, which is not installed', "import 'splitbrain/postgres';", {}],
    [`Could not resolve "absent". Install the package`, "import 'absent'; export default () => {};", {}],
    ["Did you mean 'replace'?", program(''), { protocol: { main: './main.ts', replce: {} } }],
    ['is not a file name', program(''), { protocol: { main: 3 } }],
    ["a variant cannot change 'main'", program(''), { variants: { b: { 'protocol.main': './b.ts' } } }],
  ])('reports: %s', async (message, main, fields) => {
    expect((await load(project({ 'main.ts': main }), fields)).problems.join()).toContain(message);
  });
});

it('defineAsync rejects the fields of classes and invalid paths', () => {
  const source = { name: 'a', about: 'A.', main: {}, timers: {}, replace: { a: 1 } };
  expect(() => defineAsync(source as never)).toThrow(/'timers' does not apply.*'main' must be.*'replace' must map/s);
});

it('copies JSON data and bytes without change', async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), fc.uint8Array({ maxLength: 5000, size: 'max' }), (json, bytes) => {
      expect(copyToProgram(copyToKernel({ json, bytes }))).toEqual({ json, bytes });
    }),
    { seed: 1, numRuns: sized(10, 30) },
  );
});

it.each(['write(), read()', 'read(), write()'])(
  'lets a read see each step of a concurrent writeFile: %s',
  async (calls) => {
    const { output } = await simulateBody(`
    const { readFile, writeFile } = await import('node:fs/promises');
    const seen = new Set();
    const read = async () => seen.add(await readFile('file', 'utf8'));
    const write = () => writeFile('file', 'new');
    for (let round = 0; round < 100; round += 1) {
      await writeFile('file', 'old');
      await Promise.all([${calls}]);
    }
    console.log(JSON.stringify([...seen].sort()));`);
    expect(output).toEqual(['["","new","old"]']);
  },
);
