// A program runs ahead of its synchronous syncs, but its replies, and the faults that end it, keep their real order.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { describeTrace } from '../../../src/report/counterexample/counterexample.ts';
import { windowInWords } from '../../../src/report/processes/file-windows.ts';
import { fileWindowsIn } from '../../../src/report/processes/find-windows.ts';
import { scenarioOf, simulate } from './simulate.ts';

type Steps = readonly ('file' | 'awaitFile' | 'rename' | 'directory' | 'awaitDirectory' | 'sleep' | 'reply')[];

const REPLY_BETWEEN: Steps = ['file', 'rename', 'reply', 'directory'];
const REPLY_LAST: Steps = ['file', 'rename', 'directory', 'reply'];

/** Replaces a file and confirms that, in the steps that its environment lists. */
const SERVER = `import fs from 'node:fs';
  import net from 'node:net';
  import { setTimeout as sleep } from 'node:timers/promises';
  const directory = await fs.promises.open('.', 'r');
  const file = await fs.promises.open('state.tmp', 'w');
  async function save(socket) {
    fs.writeSync(file.fd, 'value');
    for (const step of process.env.STEPS.split(' ')) {
      if (step === 'file') fs.fsyncSync(file.fd);
      if (step === 'awaitFile') await file.sync();
      if (step === 'rename') fs.renameSync('state.tmp', 'state');
      if (step === 'directory') fs.fsyncSync(directory.fd);
      if (step === 'awaitDirectory') await directory.sync();
      if (step === 'sleep') await sleep(1);
      if (step === 'reply') socket.write('ok');
    }
  }
  net.createServer((socket) => socket.on('error', () => {}).on('data', () => save(socket))).listen(7000);
  net.createServer((socket) => socket.end(String(fs.existsSync('state')))).listen(7001);`;

/** The file is synced from 103 ms to 143 ms, and its directory from then until 183 ms. */
const CLIENT = `import assert from 'node:assert';
  import { once } from 'node:events';
  import net from 'node:net';
  import { setTimeout as sleep } from 'node:timers/promises';
  let isConfirmed = false;
  await sleep(100);
  const socket = net.connect(7000, 'server').on('error', () => {});
  socket.on('data', () => (isConfirmed = true)).write('save');
  await sleep(500);
  socket.destroy();
  const [exists] = await once(net.connect(7001, 'server'), 'data');
  assert(!isConfirmed || String(exists) === 'true', 'the value was confirmed and is lost');`;

/** Appends each request to a log, in the steps that its environment lists. */
const LOG_SERVER = `import fs from 'node:fs';
  import net from 'node:net';
  const log = fs.openSync('log', 'a');
  fs.fsyncSync(fs.openSync('.', 'r'));
  function append(socket, entry) {
    for (const step of process.env.STEPS.split(' ')) {
      if (step === 'write') fs.writeSync(log, entry);
      if (step === 'file') fs.fsyncSync(log);
      if (step === 'reply') socket.write('ok');
    }
  }
  net.createServer((socket) => socket.on('error', () => {}).on('data', (entry) => append(socket, entry))).listen(7000);
  net.createServer((socket) => socket.end('log: ' + fs.readFileSync('log'))).listen(7001);`;

/** A is synced from 103 ms to 143 ms. B and C arrive meanwhile, so their syncs end at 183 and 223 ms. */
const LOG_CLIENT = `import assert from 'node:assert';
  import { once } from 'node:events';
  import net from 'node:net';
  import { setTimeout as sleep } from 'node:timers/promises';
  const confirmed = [];
  await sleep(100);
  for (const entry of 'ABC') {
    const socket = net.connect(7000, 'server').on('error', () => {}).unref();
    socket.on('data', () => confirmed.push(entry)).write(entry);
    await sleep(5);
  }
  await sleep(500);
  const [log] = await once(net.connect(7001, 'server'), 'data');
  assert(confirmed.every((entry) => log.includes(entry)), 'an entry was confirmed and is lost');`;

/** Replaces a file in rounds of 30 ms. If IS_WRONG is set, the round from 540 ms on removes the old file first. */
const LOOP = `import assert from 'node:assert';
  import fs from 'node:fs';
  const ROUNDS = 20;
  const sync = (name) => fs.fsyncSync(fs.openSync(name, 'r'));
  function save(value) {
    const removesFirst = process.env.IS_WRONG && value === ROUNDS - 2;
    if (removesFirst) fs.unlinkSync('state');
    sync('.');
    fs.writeFileSync('state.tmp', String(value));
    sync('state.tmp');
    fs.renameSync('state.tmp', 'state');
    sync('.');
  }
  export default function (node) {
    if (node.incarnation > 1) return assert(fs.existsSync('state'), 'the state is lost');
    for (let value = 0; value < ROUNDS; value += 1) save(value);
    setInterval(() => {}, 1000);
  }`;

/** Stores each request in a file. If IS_WRONG is set, only the next request syncs the directory for it. */
const FILE_SERVER = `import fs from 'node:fs';
  import net from 'node:net';
  const directory = fs.openSync('.', 'r');
  function put(socket, entry) {
    if (process.env.IS_WRONG) fs.fsyncSync(directory);
    fs.fsyncSync(fs.openSync('entry-' + entry, 'w'));
    if (!process.env.IS_WRONG) fs.fsyncSync(directory);
    socket.write('ok');
  }
  net.createServer((socket) => socket.on('error', () => {}).on('data', (entry) => put(socket, entry))).listen(7000);
  net.createServer((socket) => socket.end('files: ' + fs.readdirSync('.'))).listen(7001);`;

/** Sets a key before each of its syncs, which end at 40, 80, 120 and 160 ms. */
const MIXED = `import fs from 'node:fs';
  const KEYS = ['0', '1', '2', '3'];
  export default function (node) {
    setInterval(() => {}, 1000);
    if (node.incarnation > 1) return node.mark('kept ' + KEYS.filter((key) => node.disk.get(key)).join(' '));
    for (const key of KEYS) {
      node.disk.set(key, true);
      fs.fsyncSync(fs.openSync('.', 'r'));
    }
  }`;

function scenarioWith(steps: Steps): object {
  return {
    scenario: 'merged',
    protocol: { main: { server: './server.mjs', client: './client.mjs' }, env: { STEPS: steps.join(' ') } },
    nodes: undefined,
    network: { latency: '1ms' },
    disk: { sync: '40ms' },
    faults: [{ at: '160ms', crash: 'server', unsynced: 'lost', for: '50ms' }],
    run: { for: '1s', settle: '1s', seed: 1, tests: ['client'] },
  };
}

/** The tests share one directory, so that the programs are bundled only once. */
let directory: string;

beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'splitbrain-'));
  writeFileSync(join(directory, 'server.mjs'), SERVER);
  writeFileSync(join(directory, 'client.mjs'), CLIENT);
  writeFileSync(join(directory, 'log-server.mjs'), LOG_SERVER);
  writeFileSync(join(directory, 'log-client.mjs'), LOG_CLIENT);
  writeFileSync(join(directory, 'loop.mjs'), LOOP);
  writeFileSync(join(directory, 'mixed.mjs'), MIXED);
  writeFileSync(join(directory, 'file-server.mjs'), FILE_SERVER);
});

afterAll(() => rmSync(directory, { recursive: true, force: true }));

async function outcomeOf(steps: Steps, fields: object = {}) {
  const { result } = simulate(await scenarioOf(directory, { ...scenarioWith(steps), ...fields }));
  return { verdict: result.verdict, violation: result.violations[0]?.message };
}

async function verdictsOfSeeds(fields: object): Promise<ReadonlySet<string>> {
  const scenario = await scenarioOf(directory, { ...scenarioWith([]), ...fields });
  return new Set([1, 2, 3, 4, 5, 6, 7, 8].map((seed) => simulate(scenario, seed).result.verdict));
}

describe('a reply between two syncs', () => {
  it.each<[string, Steps]>([
    ['both are blocking', REPLY_BETWEEN],
    ['only the first is blocking', ['file', 'rename', 'reply', 'awaitDirectory']],
    ['both are awaited', ['awaitFile', 'rename', 'reply', 'awaitDirectory']],
    ['the disk has started the first before the second begins', ['file', 'rename', 'reply', 'sleep', 'directory']],
  ])('fails if %s', async (_, steps) => {
    const violation = expect.stringContaining('confirmed and is lost');
    expect(await outcomeOf(steps)).toEqual({ verdict: 'fail', violation });
  });

  it.each([
    ['no fault', []],
    ['a kill during the syncs', [{ at: '160ms', kill: 'server', for: '50ms' }]],
    ['a crash after the syncs', [{ at: '300ms', crash: 'server', unsynced: 'lost', for: '50ms' }]],
    ['a crash of another node', [{ at: '10ms', crash: 'client', for: '1ms' }]],
  ])('passes with %s', async (_, faults) => {
    expect(await outcomeOf(REPLY_BETWEEN, { faults })).toEqual({ verdict: 'pass' });
  });
});

it('a kill exposes a reply before a rename that follows another sync, and passes one after it', async () => {
  const faults = [{ at: '160ms', kill: 'server', for: '50ms' }];
  const { violation } = await outcomeOf(['directory', 'reply', 'file', 'rename'], { faults });
  expect(violation).toContain('confirmed and is lost');
  expect(await outcomeOf(['file', 'rename', 'reply', 'directory'], { faults })).toEqual({ verdict: 'pass' });
});

it('a crash during further syncs after a correct reply passes', async () => {
  const faults = [{ at: '200ms', crash: 'server', unsynced: 'lost', for: '50ms' }];
  expect(await outcomeOf([...REPLY_LAST, 'file', 'directory'], { faults })).toEqual({ verdict: 'pass' });
});

it('a write to node.disk is durable with the first synchronous sync that follows it', async () => {
  const fields = { protocol: { main: { job: './mixed.mjs' } }, run: { for: '1s', settle: 0, tests: [] } };
  const faults = [{ at: '100ms', crash: 'job', unsynced: 'lost', for: '50ms' }];
  const { marks } = simulate(await scenarioOf(directory, { ...scenarioWith([]), ...fields, faults })).result;
  expect(marks).toEqual(['kept 0 1']);
});

it('a reply after both syncs passes', async () => {
  expect(await outcomeOf(REPLY_LAST)).toEqual({ verdict: 'pass' });
});

describe.each([
  ['a delay after a write', { change: 'state.tmp', uptime: '100ms', delay: '5ms' }],
  ['a delay after a rename', { rename: 'state', delay: '5ms' }],
  ['the end of a handler', { write: 'files', nth: 2 }],
])('a crash that is triggered by %s', (_, when) => {
  const faults = [{ when, crash: 'server', unsynced: 'lost', for: '50ms' }];

  it('exposes a reply before the syncs', async () => {
    const violation = expect.stringContaining('confirmed and is lost');
    expect(await outcomeOf(['reply', 'file', 'rename', 'directory'], { faults })).toMatchObject({ violation });
  });

  it('passes a reply after the syncs', async () => {
    expect(await outcomeOf(REPLY_LAST, { faults })).toEqual({ verdict: 'pass' });
  });
});

describe.each([
  ['a timed crash', { at: '160ms' }],
  ['a delayed crash', { when: { change: 'log', uptime: '100ms', delay: '57ms' } }],
])('%s during the syncs of concurrent requests', (_, start) => {
  const main = { server: './log-server.mjs', client: './log-client.mjs' };
  const faults = [{ ...start, crash: 'server', unsynced: 'lost', for: '50ms' }];
  const outcomeOfLog = (STEPS: string) => outcomeOf([], { protocol: { main, env: { STEPS } }, faults });

  it.each(['write file reply', 'write file file reply'])('passes the steps %s', async (steps) => {
    expect(await outcomeOfLog(steps)).toEqual({ verdict: 'pass' });
  });

  it.each(['write reply file', 'reply write file', 'file write reply', 'file reply write file'])(
    'fails the steps %s',
    async (steps) => {
      expect((await outcomeOfLog(steps)).violation).toContain('confirmed and is lost');
    },
  );
});

describe.each([
  ['a kill', { at: '555ms', kill: 'job' }],
  ['a delayed kill', { when: { change: 'state.tmp', delay: '555ms' }, kill: 'job' }],
  ['a crash that keeps all changes', { at: '555ms', crash: 'job', unsynced: 'kept' }],
  ['a crash with a random result', { at: '555ms', crash: 'job' }],
])('%s deep inside a loop of syncs', (_, fault) => {
  const verdictsOf = (env: object) =>
    verdictsOfSeeds({
      protocol: { main: { job: './loop.mjs' }, env },
      disk: { sync: '10ms' },
      faults: [{ ...fault, for: '50ms' }],
      run: { for: '1s', settle: 0, tests: [] },
    });

  it('exposes a defect of that round', async () => {
    expect(await verdictsOf({ IS_WRONG: 1 })).toContain('fail');
  });

  it('passes a correct loop', async () => {
    expect(await verdictsOf({})).toEqual(new Set(['pass']));
  });
});

describe.each([
  ['a kill', { kill: 'job' }, 'was killed'],
  ['a crash that loses all changes', { crash: 'job', unsynced: 'lost' }, 'lost power'],
  ['a crash that keeps all changes', { crash: 'job', unsynced: 'kept' }, 'lost power'],
])('the report of %s', (_, fault, ending) => {
  async function reportOf(timing: object) {
    const scenario = await scenarioOf(directory, {
      ...scenarioWith([]),
      protocol: { main: { job: './loop.mjs' } },
      disk: { sync: '10ms' },
      faults: [{ ...timing, ...fault, for: '50ms' }],
      run: { for: '1s', settle: 0, tests: [] },
    });
    const trace = simulate(scenario).trace;
    const atUs = trace.find(({ kind }) => kind === 'crash')!.timeUs;
    const rows = describeTrace(
      trace.slice(
        0,
        trace.findIndex(({ kind }) => kind === 'crash'),
      ),
      null,
    );
    return {
      renames: rows.filter(({ text }) => text.startsWith('renames')).length,
      window: windowInWords(fileWindowsIn(trace, { atUs, nodes: [] })[0]!),
    };
  }

  it('shows only the operations before the sync that it interrupts', async () => {
    const { renames, window } = await reportOf({ at: '75ms' });
    expect(renames).toBe(2);
    expect(window).toContain(`${ending} while syncing /app/state.tmp.`);
  });

  it('shows the operation that is its trigger', async () => {
    const { renames, window } = await reportOf({ when: { rename: '/app/state.tmp', nth: 3 } });
    expect(renames).toBe(3);
    expect(window).toContain(`${ending} after renaming`);
  });
});

it('a sweep exposes a reply whose sync is left to the next request', async () => {
  const verdictsOf = (env: object) =>
    verdictsOfSeeds({
      protocol: { main: { server: './file-server.mjs', client: './log-client.mjs' }, env },
      faults: [{ at: '150..450ms', crash: 'server', unsynced: 'lost', for: '50ms' }],
    });
  expect(await verdictsOf({ IS_WRONG: 1 })).toEqual(new Set(['pass', 'fail']));
  expect(await verdictsOf({})).toEqual(new Set(['pass']));
});
