/** Runs one table of cases on Linux and on every host. A host may call a case inconclusive, but must not differ. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { library, written } from '../../api/built.ts';
import { temporaryDirectory } from '../../cli/binary.ts';
import { sampled, sized } from '../../size.ts';

const here = (name: string) => join(import.meta.dirname, name);
const casesIn = (name: string) => readFileSync(here(name), 'utf8').match(/^[^#\n].*/gm)!;
const nameOf = (line: string) => line.split(' | ')[0]!;
const [LINUX, DISK_ERRORS] = [casesIn('linux.txt'), casesIn('disk-errors.txt')];

const FAULTS = {
  stop: { pause: 'peer1' },
  kill: { kill: 'peer1' },
  heal: { heal: 'all' },
  full: { disk: 'cases1', error: 'ENOSPC' },
  eio: { disk: 'cases1', error: 'EIO' },
  wal: { disk: 'cases1', error: 'EIO', path: '*.wal' },
};

const isLinux = process.platform === 'linux';
const builds = mkdtempSync(join(tmpdir(), 'splitbrain-'));
const binary = join(builds, 'cases');
const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());
afterAll(() => rmSync(builds, { recursive: true }));
beforeAll(() => {
  execFileSync('go', ['build', '-trimpath', '-o', binary], {
    cwd: here('go'),
    env: { ...process.env, CGO_ENABLED: '0' },
  });
});

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

/** Returns the lines that the program prints, apart from its requests for signals. */
async function onLinux(program: readonly string[], peerProgram: readonly string[]): Promise<string[]> {
  const peerAddress = { PEER_HOST: '127.0.0.1', PEER_BIND: '127.0.0.1', PEER_PORT: String(await freePort()) };
  const options = { cwd: temporaryDirectory(), env: { CASES: LINUX.join('\n'), ...peerAddress } };
  const start = ([file, ...args]: readonly string[]) =>
    spawn(file!, args, { ...options, stdio: ['pipe', 'pipe', 'inherit'] });
  let peer!: ChildProcess;
  const startPeer = () => {
    peer = start(peerProgram);
    return once(peer.stdout!, 'data');
  };
  const signals: Record<string, () => unknown> = {
    stop() {
      peer.kill('SIGSTOP');
      return vi.waitFor(() => expect(readFileSync(`/proc/${peer.pid}/stat`, 'utf8')).toMatch(/\) T /), 60_000);
    },
    kill: () => peer.kill('SIGKILL') && once(peer, 'exit'),
    heal: () => (peer.signalCode === null ? peer.kill('SIGCONT') : startPeer()),
  };
  await startPeer();
  const child = start(program);
  const lines: string[] = [];
  try {
    for await (const line of createInterface(child.stdout)) {
      const [word, name] = line.split(' ');
      if (word !== 'signal') lines.push(line);
      else {
        await signals[name!]!();
        child.stdin.write('\n');
      }
    }
  } finally {
    for (const each of [peer, child]) each.kill('SIGKILL');
  }
  return lines;
}

/** Returns the cases that are inconclusive. Such a case ends its run, so the remaining ones get another. */
async function inconclusiveIn(protocol: object, cases: readonly string[], seed: number): Promise<string[]> {
  if (cases.length === 0) return [];
  const env = { CASES: cases.join('\n'), PEER_HOST: 'peer1', PEER_BIND: '0.0.0.0', PEER_PORT: 7000 };
  const faults = Object.entries(FAULTS)
    .filter(([mark]) => env.CASES.includes(`signal ${mark}`))
    .map(([mark, fault]) => ({ when: { mark, every: true }, ...fault }));
  const scenario = { scenario: 'table', protocol: { ...protocol, env }, run: { for: '20s', settle: '1s' }, faults };
  const { trace, result } = await library.replay(written({ 'table.yaml': JSON.stringify(scenario) }), { pool, seed });
  const passed = trace.filter(({ kind, text }) => kind === 'console:output' && /^passed /.test(String(text))).length;
  expect(result!.violations.map(({ message }) => message)).toEqual([]);
  if (passed === cases.length) return [];
  const why = result!.inconclusive.map((each) => each.why).join();
  expect(why, cases[passed]).toContain('not simulated');
  if ('run' in protocol) expect(why).toContain('The native host');
  return [nameOf(cases[passed]!), ...(await inconclusiveIn(protocol, cases.slice(passed + 1), seed))];
}

/** Returns the files that a program finds when it restarts after a fault, which it reports as a failed case. */
async function filesAfter(protocol: object, steps: string, fault: object): Promise<string | undefined> {
  const env = { CASES: `restart | files = -; ${steps}`, PEER_BIND: '0.0.0.0', PEER_PORT: 7000 };
  const faults = [{ ...fault, for: '10ms' }];
  const scenario = { scenario: 'table', protocol: { ...protocol, env }, run: { for: '1s', settle: '1s' }, faults };
  const { result } = await library.replay(written({ 'table.yaml': JSON.stringify(scenario) }), { pool, seed: 1 });
  return /files gave (\S+)/.exec(result!.violations[0]?.message ?? '')?.[1];
}

const servers = (program: string) => ({
  speaks: 'sockets',
  survives: ['pause', 'kill', 'disk'],
  run: { peer: [program, 'peer'], cases: [program] },
  logs: Object.keys(FAULTS).map((mark) => ({ match: `^signal ${mark}`, mark })),
});

/** Each trigger, and the files that the program has written when it fires. */
const TRIGGERS: [when: object, files: string][] = [
  [{ create: 'a' }, 'a='],
  [{ truncate: 'a' }, 'a='],
  [{ truncate: 'a', nth: 2 }, 'a=2'],
  [{ rename: 'a' }, 'b=2'],
  [{ remove: 'b' }, 'c=4'],
];

it('the table has at least 100 cases', () => {
  expect(new Set(LINUX.map(nameOf)).size).toBeGreaterThanOrEqual(100);
});

it.runIf(isLinux).each([
  ['Node.js', [process.execPath, here('in-node.mjs')], [process.execPath, here('peer.mjs')]],
  ['Go', [binary], [binary, 'peer']],
])('%s on Linux gives the results in the table', async (_, program, peer) => {
  expect(await onLinux(program, peer)).toEqual(LINUX.map((line) => `passed ${nameOf(line)}`));
});

describe.each([
  [
    'async',
    { main: { peer: here('peer.mjs'), cases: here('cases.mjs') } },
    ['a symbolic link', 'a cycle of symbolic links'],
  ],
  ['WebAssembly', servers(here('go')), ['permissions']],
  ...(isLinux && process.arch === 'x64' ? [['native', servers(binary), []] as const] : []),
] as const)('the %s host', (host, protocol, inconclusive) => {
  it('gives the results in the table', async () => {
    for (let seed = 1; seed <= sized(1, 10); seed += 1)
      expect(await inconclusiveIn(protocol, LINUX, seed)).toEqual(inconclusive);
  });

  it.each(sampled(TRIGGERS, 2, Number(host === 'WebAssembly')))(
    'is killed by the trigger %j before its next system call',
    async (when, files) => {
      const steps = 'put a 1; put a 23; truncate a 1; rename a b; put c 4; unlink b; put d 5';
      expect(await filesAfter(protocol, steps, { when: { ...when, node: 'cases1' }, kill: 'sender' })).toBe(files);
    },
  );

  it("counts each change for 'write: files' only if the program is native", async () => {
    // The program first creates a directory, and then the file.
    const [nth, files] = host === 'native' ? [3, 'a=1'] : [1, 'a=23'];
    const when = { write: 'files', nth, node: 'cases1' };
    expect(await filesAfter(protocol, 'put a 1; put a 23', { when, kill: 'sender' })).toBe(files);
  });

  it('passes disk errors to the program', async () => {
    expect(await inconclusiveIn(protocol, DISK_ERRORS, 1)).toEqual([]);
  });
});
