// The disk merges consecutive syncs, so a reply between two of them waits for both. The report must say so.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { splitbrain } from '../../cli/binary.js';
import { scenarioOf, simulate } from './simulate.js';

const NOTE = 'server1 sent a message between two syncs';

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
});

afterAll(() => rmSync(directory, { recursive: true, force: true }));

async function outcomeOf(steps: Steps, fields: object = {}) {
  const { result } = simulate(await scenarioOf(directory, { ...scenarioWith(steps), ...fields }));
  const hasNote = (result.facts ?? []).some(({ message }) => message.includes(NOTE));
  return { verdict: result.verdict, hasNote, violation: result.violations[0]?.message };
}

describe('a reply between two syncs', () => {
  it.each<[string, Steps]>([
    ['both are blocking', REPLY_BETWEEN],
    ['only the first is blocking', ['file', 'rename', 'reply', 'awaitDirectory']],
  ])('passes with a note if %s', async (_, steps) => {
    expect(await outcomeOf(steps)).toEqual({ verdict: 'pass', hasNote: true });
  });

  it.each<[string, Steps]>([
    ['both are awaited, as the note advises', ['awaitFile', 'rename', 'reply', 'awaitDirectory']],
    ['the disk has started the first before the second begins', ['file', 'rename', 'reply', 'sleep', 'directory']],
  ])('fails without a note if %s', async (_, steps) => {
    const violation = expect.stringContaining('confirmed and is lost');
    expect(await outcomeOf(steps)).toEqual({ verdict: 'fail', hasNote: false, violation });
  });

  it.each([
    ['a crash of the nemesis', { faults: [], nemesis: [{ crash: 'server', every: '200ms', for: '1ms' }] }, true],
    ['no fault', { faults: [] }, false],
    ['only a kill', { faults: [{ at: '160ms', kill: 'server', for: '50ms' }] }, false],
    ['only a crash of another node', { faults: [{ at: '10ms', crash: 'client', for: '1ms' }] }, false],
  ])('has a note only if its sender loses power: %s', async (_, fields, hasNote) => {
    expect(await outcomeOf(REPLY_BETWEEN, fields)).toMatchObject({ hasNote });
  });

  it('is named by `run`, even with --quiet, and is no warning', () => {
    writeFileSync(join(directory, 'merged.yaml'), JSON.stringify(scenarioWith(REPLY_BETWEEN)));
    const { code, stdout } = splitbrain(['run', 'merged.yaml', '--quiet', '--deny-warnings'], { directory });
    expect(stdout).toContain(NOTE);
    expect(code).toBe(0);
  });

  it('is named by a gate that passes, which omits most notes', () => {
    writeFileSync(join(directory, 'merged.yaml'), JSON.stringify(scenarioWith(REPLY_BETWEEN)));
    const { code, stdout } = splitbrain(['run', 'merged.yaml', '--hunt', '--hunt-seeds', '1'], { directory });
    expect(stdout.replace(/\s+/g, ' ')).toContain(NOTE);
    expect(code, stdout).toBe(0);
  });
});

it('a reply after both syncs passes without a note', async () => {
  expect(await outcomeOf(REPLY_LAST)).toEqual({ verdict: 'pass', hasNote: false });
});
