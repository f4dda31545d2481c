// Crosses the kinds of lasting failure with the kinds of fault, the commands and the kinds of node.
import { execFileSync } from 'node:child_process';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { library } from '../../api/built.ts';
import { sharedWorker, withoutShrinking } from '../../api/shared-worker.ts';
import { temporaryDirectory } from '../../cli/binary.ts';
import { find, isSupported } from '../../programs/native/scenarios.ts';
import { sampled, sized } from '../../size.ts';

/** What the report must say about each mistake. A deadline may notice a failure before the extra time does. */
const SYMPTOMS = {
  key: /mayStop: \[\{ keys: \[x1\]|no response since/,
  type: /mayStop: \[updates\]|no response since/,
  thread: /mayStop: \[\{ clients: \[(c1|load1)\]|no response since/,
  everything: /(?<!' )operations (stopped working|get no result)|no response since/,
  acknowledgement: /read of x\d returned/,
};
const HOSTS = isSupported && find('cc') ? ['class', 'async', 'native'] : ['class', 'async'];

const cells = Object.keys(SYMPTOMS).flatMap((mistake) =>
  ['ended', 'lasting'].flatMap((faults) =>
    ['run', 'hunt'].flatMap((command) => HOSTS.map((host) => ({ mistake, faults, command, host }))),
  ),
);

function scenarioOf(cell: (typeof cells)[number], mistake: string) {
  const common = { env: { MISTAKE: mistake }, survives: ['crash', 'clock'] };
  const server = { run: './native', ready: 'Listening' };
  const protocol = {
    class: { use: './class.mjs', mistake },
    async: { ...common, main: './async.mjs' },
    native: { ...common, speaks: 'sockets', ...server, driver: './driver.mjs' },
  }[cell.host];
  const clients = { workload: 'register', mix: { read: 2, write: 1 }, count: 2, rate: '10/s', keys: 2 };
  const generated = { protocol, nodes: 1, clients: { ...clients, timeout: '100ms', retry: { attempts: 1 } } };
  const run = { server, load: { run: './native client', after: 'server' } };
  const reported = { protocol: { ...common, speaks: 'sockets', run }, clients: { from: 'load' } };
  const hasThreads = cell.host === 'native' && cell.mistake === 'thread';
  const target = hasThreads ? 'server' : 'n1';
  const faults = [
    ...(cell.command === 'run' ? [{ at: '1s', crash: target, for: '500ms' }] : []),
    ...(cell.faults === 'lasting' ? [{ at: '100ms', clock: target, drift: '1ppm', for: 'forever' }] : []),
  ];
  const length = cell.command === 'run' ? { for: '2s', seeds: '1..2' } : {};
  return { scenario: 'lasting', ...(hasThreads ? reported : generated), faults, run: length };
}

const pool = sharedWorker();

/** Returns the verdict and all that the command prints. At the small size, a hunt does not shrink its finding. */
async function outcomeOf(command: string, file: string) {
  const warnings: string[] = [];
  const options = { pool, onWarning: (text: string) => warnings.push(text) };
  const limits = { seeds: 12, bail: true, ...sized(withoutShrinking(), {}) };
  const { verdict, text } = await (command === 'run'
    ? library.run(file, options)
    : library.hunt(file, { ...options, ...limits }));
  return { verdict, report: [text, ...warnings].join(' ').replace(/\s+/g, ' ') };
}

it.each(sampled(cells, 7))(
  '$command reports a failure of $mistake with $faults faults on a $host node',
  async (cell) => {
    const directory = temporaryDirectory();
    cpSync(import.meta.dirname, directory, { recursive: true });
    if (cell.host === 'native') execFileSync('cc', ['-w', '-pthread', '-o', 'native', 'native.c'], { cwd: directory });
    const resultWith = (mistake: string) => {
      writeFileSync(join(directory, 'a.yaml'), JSON.stringify(scenarioOf(cell, mistake)));
      return outcomeOf(cell.command, join(directory, 'a.yaml'));
    };

    const broken = await resultWith(cell.mistake);
    expect(broken.report).toMatch(SYMPTOMS[cell.mistake as keyof typeof SYMPTOMS]);
    const mayWarn = cell.faults === 'lasting' && cell.mistake !== 'acknowledgement' && /warning/.test(broken.report);
    expect(mayWarn ? ['pass', 'fail'] : ['fail'], broken.report).toContain(broken.verdict);

    const correct = await resultWith(cell.mistake === 'acknowledgement' ? 'late' : 'none');
    expect(correct.report).not.toContain('mayStop');
    // The clients give up before the slow server answers a write, so it may miss the default limit.
    const isLate = cell.mistake === 'acknowledgement' && correct.report.includes('progress recovered late');
    expect(correct.verdict, correct.report).toBe(isLate ? 'inconclusive' : 'pass');
  },
);
