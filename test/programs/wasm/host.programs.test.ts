import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { RunResult } from '../../../src/core/runner/scenario-result.ts';
import { isInPath } from '../../../src/io/search-path.ts';
import { readArtifact } from '../../../src/operations/store/formats/read-artifact.ts';
import { library, written } from '../../api/built.ts';
import { directoryWith, root, splitbrain, temporaryDirectory } from '../../cli/binary.ts';
import { sized } from '../../size.ts';

const probe = join(root, 'test/programs/wasm/probe');

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());

/** One node without a peer that could repair its data, unless the fields say otherwise. */
function scenario(args: readonly string[], fields: object = {}): string {
  const document = {
    scenario: 'probe',
    protocol: { run: [probe, ...args], speaks: 'maelstrom', survives: ['crash', 'link', 'clock', 'disk'] },
    nodes: 1,
    clients: { count: 1, workload: 'broadcast', rate: '20/s' },
    run: { for: '500ms', settle: '300ms', seeds: '1..6' },
    ...fields,
  };
  return written({ 'probe.yaml': JSON.stringify(document) });
}

async function runsOf(file: string, options: object = { pool }): Promise<readonly RunResult[]> {
  const runs: RunResult[] = [];
  const report = await library.run(file, { ...options, onRun: (run) => runs.push(run) });
  expect(report.lost).toEqual([]);
  return runs;
}

const hasFailed = ({ verdict }: RunResult) => verdict === 'fail';

/** Unlike `run`, this does not spend time on explaining a failure. The small size stops at the first run that is wanted. */
async function replaysOf(file: string, isWanted = hasFailed): Promise<readonly RunResult[]> {
  const runs: RunResult[] = [];
  for (const seed of [1, 2, 3, 4]) {
    runs.push((await library.replay(file, { pool, seed })).result!);
    if (sized(isWanted(runs.at(-1)!), false)) break;
  }
  return runs;
}

const violated = (runs: readonly RunResult[]) => [
  ...new Set(runs.flatMap(({ violations }) => violations.map(({ property }) => property))),
];

async function stderrOf(file: string): Promise<readonly string[]> {
  const { trace } = await library.replay(file, { pool, seed: 1 });
  return trace.filter(({ kind }) => kind === 'console:output').map(({ text }) => String(text));
}

describe('a Go program', { timeout: 600_000 }, () => {
  it('with goroutines, timers, random numbers and map order repeats, whatever ran before it', async () => {
    const faults = [{ at: '200ms', crash: 'any', for: '50ms' }];
    const file = scenario([], { nodes: 3, network: { loss: '5%' }, faults });
    const runs = await runsOf(file, { pool, strict: true });
    expect(violated(runs)).toEqual([]);
    const hashes = runs.map(({ hash, payloadHash }) => hash + payloadHash);
    expect(runs[0]!.metrics['syncs-per-operation']![0]!.value).toBeGreaterThan(0);
    expect(new Set(hashes).size).toBe(6);
    const later = await runsOf(file, { jobs: 2, seeds: '5..6', strict: true });
    expect(later.map(({ hash, payloadHash }) => hash + payloadHash)).toEqual(hashes.slice(4));
  });

  const crash = [{ at: '400ms', crash: 'n1', for: '10ms' }];
  const afterAck = [{ when: { send: 'Reply', nth: 3, delay: '50us' }, crash: 'n1', for: '10ms' }];
  it.each([
    ['sync', afterAck, []],
    ['o-sync', afterAck, []],
    ['sync', [{ when: { write: 'files', nth: 8 }, crash: 'sender', torn: true, for: '10ms' }], []],
    ['sync', [{ at: '100ms', disk: 'n1', 'fail-sync': true, for: '200ms' }], []],
    ['sync', [{ at: '100ms', disk: 'n1', full: true, for: '200ms' }], []],
    ['sync', [{ at: '100ms', disk: 'n1', 'lying-sync': true, for: '350ms' }, ...crash], ['nothing-lost']],
    ['sync', [{ at: '100ms', disk: 'n1', error: 'EIO', for: '350ms' }, ...crash], ['nothing-lost']],
    ['no-sync', [{ at: '400ms', kill: 'n1', for: '10ms' }], []],
    ['no-sync', [{ at: '400ms', stop: 'n1', for: '10ms' }], []],
    ['no-sync', crash, ['nothing-lost']],
    ['sync-other-file', crash, ['nothing-lost']],
    ['ack-before-sync', afterAck, ['nothing-lost']],
  ])('in mode %s under %j violates %j', async (mode, faults, expected) => {
    expect(violated(await replaysOf(scenario([mode], { faults })))).toEqual(expected);
  });

  it('has its own process ID, and a goroutine order that depends on the seed', async () => {
    const lines = await stderrOf(scenario(['identity'], { nodes: 12, clients: 0 }));
    const distinct = (column: number) => new Set(lines.map((line) => line.split(' ')[column])).size;
    expect([lines.length, distinct(0)]).toEqual([12, 12]);
    expect(distinct(1)).toBeGreaterThan(1);
  });

  it('that listens on a socket instead of reading its input gets a hint', async () => {
    const { result } = await library.replay(scenario(['listen']), { pool, seed: 1 });
    expect(result!.violations[0]!.message).toContain("set 'speaks: sockets'");
  });

  it('is blocked while its disk stalls', async () => {
    const faults = [{ at: '100ms', disk: 'n1', stall: true, for: '400ms' }];
    const times = (await stderrOf(scenario(['clock'], { faults }))).map((line) => Number.parseInt(line, 10));
    expect(times.some((time, index) => time - times[index - 1]! > 200)).toBe(true);
  });

  it('reads the bits that a fault flipped', async () => {
    const faults = [{ at: '390ms', disk: 'n1', corrupt: 'tail' }, ...crash];
    // If the flipped bit is in the last line break, the program takes the entry for a torn write, and loses it instead.
    const hasPanicked = ({ violations }: RunResult) =>
      violations.some(({ message }) => message.includes('panic: corrupted journal'));
    expect((await replaysOf(scenario([], { faults }), hasPanicked)).map(hasPanicked)).toContain(true);
  });

  it('sees a clock jump only in the time of day', async () => {
    const faults = [{ at: '150ms', clock: 'n1', jump: '5s' }];
    const lines = await stderrOf(scenario(['clock'], { faults, clients: 0 }));
    const seconds = lines.slice(1, 3).map((line) => line.split(' ').map((ms) => Math.round(Number(ms) / 100) / 10));
    expect(seconds).toEqual([
      [0.1, 0.1],
      [0.2, 5.2],
    ]);
  });

  const failures = [
    ['exit', /^n1 exited with code 3\.\nIt had just received: .*broadcast.*\nOn standard error:\n {2}giving up$/],
    ['panic', /^n1 exited with code 2\.[\s\S]*panic: broken invariant[\s\S]*main\.misbehave/],
    ['invalid-json', /^n1 printed a line that is not .*\n {2}debug: got a message$/],
    ['recursion', /^n1 overflowed the stack in main\.recurse/],
    ['flood-stdout', /^n1 printed more than 16 MB on standard output/],
    ['flood-stderr', /^n1 flooded standard error with more than 64 MB/],
    ['loop', /^n1 is in an endless loop in main\.spin/],
  ] as const;
  const slowFailures = [
    ['busy-wait', /^n1 made 2 million system calls without blocking/],
    ['flood-file', /^n1 made more than 50000 file changes/],
    ['flood-names', /^n1 made more than 50000 file changes/],
    ['flood-memory', /^n1 ran out of memory \(the limit is 512 MB\)/],
  ] as const;
  it.each([...failures, ...sized<readonly (typeof slowFailures)[number][]>(slowFailures.slice(0, 1), slowFailures)])(
    'in mode %s fails only its seed',
    async (mode, expected) => {
      const { result } = await library.replay(scenario([mode]), { pool, seed: 2 });
      expect(result!.violations.map(({ message }) => message)).toEqual([expect.stringMatching(expected)]);
      expect(result!.violations[0]!.message).not.toMatch(/\.[jt]s:\d/);
      const next = await library.replay(scenario([]), { pool, seed: 2 });
      expect(next.result!.violations).toEqual([]);
    },
  );

  it('reaches no file, socket or environment variable of the machine', async () => {
    const directory = directoryWith({ 'real.txt': 'real' });
    const peers: (number | undefined)[] = [];
    const server = createServer((socket) => {
      peers.push(socket.remotePort);
      socket.end();
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const { port } = server.address() as AddressInfo;
    const lines = await stderrOf(scenario(['reach', join(directory, 'real.txt'), directory, `127.0.0.1:${port}`]));
    // The server accepts connections in order, so this one shows that there was no earlier one.
    const control = connect(port, '127.0.0.1').resume();
    await new Promise((resolve) => control.on('close', resolve));
    server.close();
    // Only the write succeeds, and it goes to the simulated disk.
    expect(lines).toEqual(['true true false true [PWD=/home HOME=/home SPLITBRAIN=virtual]']);
    expect([readdirSync(directory), peers.length]).toEqual([['real.txt'], 1]);
  });

  it.each([
    ['panic(err)', 'inconclusive'],
    ['os.Stdin.Read(make([]byte, 4096)); fmt.Println(reply); os.Stdin.Read(make([]byte, 4096)); panic(1)', 'fail'],
  ])('is excused by a missing feature only until it sends a message: %s', async (rest, verdict) => {
    const reply = '{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}';
    const file = written({
      'a.yaml': 'scenario: a\nprotocol: { run: [.], speaks: maelstrom }\nnodes: 1\nclients: { workload: echo }\n',
      'go.mod': 'module a\n',
      'main.go': `package main\n\nimport ("fmt"; "os")\n\nconst reply = \`${reply}\`\n
        func main() { _, _, err := os.Pipe(); fmt.Fprintln(os.Stderr, err); ${rest} }\n`,
    });
    const { result } = await library.replay(file, { pool, seed: 1 });
    expect(result!.verdict).toBe(verdict);
    const texts = [...result!.violations.map(({ message }) => message), ...result!.inconclusive.map(({ why }) => why)];
    expect(texts.join()).toContain(verdict === 'fail' ? 'panic: 1' : 'is not simulated: pipes');
  });

  it('that does not compile is reported with the error of the compiler', async () => {
    const file = written({
      'a.yaml': 'scenario: a\nprotocol: { run: [.], speaks: maelstrom }\n',
      'go.mod': 'module a\n',
      'main.go': 'package main\n\nfunc main() { missing() }\n',
    });
    await expect(library.run(file)).rejects.toThrow(/does not compile[\s\S]*main\.go:3:15: undefined: missing/);
  });

  it('gets the same results from file calls as it does natively', async () => {
    const native = join(temporaryDirectory(), 'native');
    execFileSync('go', ['build', '-trimpath', '-o', native], { cwd: probe, env: { ...process.env, CGO_ENABLED: '0' } });
    for (const seed of sized(['1'], ['1', '2', '3', '4', '5'])) {
      const { stderr } = spawnSync(native, ['files', seed], { cwd: temporaryDirectory(), encoding: 'utf8' });
      const expected = stderr.trimEnd().split('\n');
      expect(expected).toHaveLength(1500);
      expect(await stderrOf(scenario(['files', seed], { clients: 0 }))).toEqual(expected);
    }
  });

  it('is built once, and its artifact says when the binary has changed', () => {
    const go = execFileSync('/bin/sh', ['-c', 'command -v go'], { encoding: 'utf8' }).trim();
    const [first, second, tools] = [temporaryDirectory(), temporaryDirectory(), temporaryDirectory()];
    writeFileSync(join(tools, 'go'), `#!/bin/sh\necho $1 >> "${tools}/calls"\nexec "${go}" "$@"\n`, { mode: 0o755 });
    const text = readFileSync(scenario(['no-sync'], { faults: crash }), 'utf8').replace(JSON.stringify(probe), '"."');
    for (const directory of [first, second]) {
      cpSync(probe, directory, { recursive: true });
      writeFileSync(join(directory, 'probe.yaml'), text);
    }
    const environment = { PATH: `${tools}:${process.env.PATH}` };
    expect(splitbrain(['run', 'probe.yaml', '--jobs', '2'], { directory: first, environment }).code).toBe(1);
    expect(readFileSync(join(tools, 'calls'), 'utf8')).toBe('env\nbuild\n');

    // The same sources in a different directory give the same binary.
    cpSync(join(first, 'splitbrain-failures'), join(second, 'failures'), { recursive: true });
    const replay = () => splitbrain(['replay', 'failures/probe-1.json'], { directory: second });
    expect(replay()).toMatchObject({ stdout: expect.stringContaining('matches the artifact'), stderr: '' });
    writeFileSync(join(second, 'more.go'), 'package main\n\nfunc init() { seen[-1] = false }\n');
    expect(replay().stderr).toMatch(/the binary of '\.' has changed.*Go\s+version/s);
  });
});

it('an artifact of version 0.3 makes its package be built without changes to the runtime', async () => {
  const source = { file: 'a.yaml', text: '' };
  const changes = { overrides: [], variant: null, bug: null };
  const common = { schemaVersion: 1, kind: 'failure', tool: { version: '0.3.0' }, seed: 1, hash: '0'.repeat(16) };
  const artifact = { ...common, violation: null, source, changes, binaries: { '.': '0' } };
  const overridesOf = async (document: object) =>
    (await readArtifact(written({ 'a.json': JSON.stringify(document) }))).changes.overrides;
  expect(await overridesOf(artifact)).toEqual([{ path: 'protocol.goRuntime', value: 'unmodified' }]);
  expect(await overridesOf({ ...artifact, patchesGo: true })).toEqual([]);
});

it('a program is found in the PATH under the extensions that Windows adds', () => {
  const PATH = directoryWith({ 'go.exe': '' });
  expect([isInPath('go', { PATH, PATHEXT: '.COM;.EXE' }), isInPath('go', { PATH })]).toEqual([true, false]);
});

it('a Go package without Go gets installation advice', () => {
  const directory = directoryWith({ 'a.yaml': 'scenario: a\nprotocol: { run: [.], speaks: maelstrom }\n', 'a.go': '' });
  const environment = { PATH: directory, XDG_CACHE_HOME: directory };
  const { code, stdout, stderr } = splitbrain(['validate', 'a.yaml'], { directory, environment });
  expect([code, stdout + stderr]).toEqual([2, expect.stringContaining("there is no 'go' in the PATH")]);
});
