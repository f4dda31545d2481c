import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, readdirSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { RunResult } from '../../../src/core/runner/scenario-result.ts';
import { library, written } from '../../api/built.ts';
import { resultOfSeed, sharedWorker } from '../../api/shared-worker.ts';
import { directoryWith, root, splitbrain, temporaryDirectory } from '../../cli/binary.ts';
import { sized } from '../../size.ts';

const server = join(root, 'test/programs/wasm/server');
const driver = join(server, 'driver.ts');
const SEEDS = Array.from({ length: sized(2, 20) }, (_, index) => index + 1);

const pool = sharedWorker();

function textOf(protocol: object, fields: object = {}): string {
  const run = { for: '500ms', settle: '300ms', seeds: '1..4' };
  return JSON.stringify({ scenario: 'server', protocol: { speaks: 'sockets', ...protocol }, nodes: 1, run, ...fields });
}

function scenario(args: readonly string[], fields: object = {}, protocol: object = {}, files: object = {}): string {
  return written({ 'server.yaml': textOf({ run: [server, ...args], ...protocol }, fields), ...files });
}

async function logOf(file: string, seed = 1): Promise<readonly string[]> {
  const { trace } = await library.replay(file, { pool, seed });
  return trace.filter(({ kind }) => kind === 'console:output').map(({ text }) => String(text));
}

const resultOf = (file: string, seed = 1) => resultOfSeed(file, { pool, seed });

const clients = { count: 2, workload: 'g-set', rate: '20/s', timeout: '100ms' };

describe('a Go server', { timeout: 600_000 }, () => {
  it('gets the same results from sockets, mappings and locks as it does natively', async () => {
    const native = join(temporaryDirectory(), 'native');
    execFileSync('go', ['build', '-trimpath', '-o', native], {
      cwd: server,
      env: { ...process.env, CGO_ENABLED: '0' },
    });
    const expected = execFileSync(native, ['calls'], { cwd: temporaryDirectory(), encoding: 'utf8' }).trimEnd();
    expect(expected.split('\n')).toHaveLength(19);
    expect((await logOf(scenario(['calls']))).join('\n')).toBe(expected);
  });

  it('has its own name, address, variables and files', async () => {
    const files = { '/etc/a/text': 'I am {name}', copied: { from: './source' } };
    const file = scenario(['identity', '{name}:{ip}'], { nodes: 2 }, { env: { WHO: '{ip}' }, files }, { source: 'é' });
    expect((await logOf(file)).toSorted()).toEqual([
      'n1 [n1:10.0.0.1] [10.0.0.1] 10.0.0.1 I am n1 [195 169]',
      'n2 [n2:10.0.0.2] [10.0.0.2] 10.0.0.2 I am n2 [195 169]',
    ]);
  });

  const program = (imports: string, body: string) => ({
    'go.mod': 'module a\n\ngo 1.25\n',
    'main.go': `package main\n\nimport (${imports})\n\nfunc main() { ${body} }\n`,
  });

  it('finds the first node of a role by the name of the role', async () => {
    const body =
      'for _, name := range []string{"db", "DB.", "db2", "d"} { a, _ := net.LookupHost(name); fmt.Println(a) }';
    const text = textOf({ run: { app: '.', db: '.' } }, { nodes: { app: 1, db: 2 } });
    const log = await logOf(written({ 'a.yaml': text, ...program('"fmt"; "net"', body) }));
    expect(log.slice(0, 4)).toEqual(['[10.0.0.2]', '[10.0.0.2]', '[10.0.0.3]', '[]']);
  });

  it('has the same date as its driver', async () => {
    const files = {
      ...program('"time"', 'println(time.Now().Year()); time.Sleep(time.Hour)'),
      'driver.ts': 'export default () => console.log(new Date().getUTCFullYear());',
    };
    const log = await logOf(written({ 'a.yaml': textOf({ run: '.', driver: './driver.ts' }), ...files }));
    expect(log).toEqual(['2026', '2026']);
  });

  it.each([
    ['ENOSYS', 'inconclusive'],
    ['EINVAL', 'fail'],
  ])('that gives up with %s has the verdict %s', async (error, verdict) => {
    const files = program('"log"; "syscall"', `log.Fatal(syscall.${error})`);
    expect((await resultOf(written({ 'a.yaml': textOf({ run: '.' }), ...files }))).verdict).toBe(verdict);
  });

  it('points to the native host if it gives up because a dependency does not support WebAssembly', async () => {
    const files = program('"errors"; "log"', 'log.Fatalf("lock data: %v", errors.ErrUnsupported)');
    const result = await resultOf(written({ 'a.yaml': textOf({ run: '.' }), ...files }));
    expect(result.verdict).toBe('inconclusive');
    expect(JSON.stringify(result)).toContain('target: native');
  });

  it.each([
    ['crash', ['file', 'directory'], 'posix', []],
    ['crash', ['file'], 'posix', ['nothing-lost']],
    ['crash', ['file'], 'ext4', []],
    ['crash', ['directory'], 'posix', ['nothing-lost']],
    ['kill', [], 'posix', []],
    ['stop', [], 'posix', []],
  ])('after %s with syncs of %j on %s violates %j', async (verb, syncs, fileSystem, expected) => {
    const faults = [{ at: '400ms', [verb]: 'leader', for: '10ms' }];
    const logs = [{ match: 'now (?<role>\\w+) in term (?<epoch>\\d+)' }];
    const file = scenario(['set', ...syncs], { clients, faults }, { driver, fileSystem, logs });
    const violated = new Set<string>();
    for (const seed of SEEDS) {
      const result = await resultOf(file, seed);
      expect(result.faults).toHaveLength(1);
      for (const { property } of result.violations) violated.add(property);
    }
    expect([...violated]).toEqual(expected);
  });

  it('repeats its runs, whatever ran before them', async () => {
    const nemesis = [{ crash: 'any', every: '200ms', for: '10ms', torn: true }];
    const file = scenario(['set', 'file', 'directory'], { clients, nemesis }, { driver });
    const hashesOf = async (options: object) => {
      const runs: RunResult[] = [];
      await library.run(file, { ...options, strict: true, onRun: (run) => runs.push(run) });
      return runs.map(({ hash, payloadHash }) => hash + payloadHash);
    };
    const hashes = await hashesOf({ pool });
    expect(new Set(hashes).size).toBe(4);
    expect(await hashesOf({ jobs: 2, seeds: '3..4' })).toEqual(hashes.slice(2));
  });

  it.each([
    { network: { duplicate: '90%' } },
    { nemesis: [{ when: { deliver: 'Request' }, chance: '90%', message: 'duplicate' }] },
  ])('gets each request of a client once with %j', async (fields) => {
    const { trace } = await library.replay(scenario(['set'], { clients, ...fields }, { driver }), { pool, seed: 1 });
    const requests = trace
      .filter(({ kind, message }) => kind === 'deliver' && (message as { type: string }).type === 'Request')
      .map(({ message }) => JSON.stringify(message));
    expect(requests.length).toBeGreaterThan(5);
    expect(requests).toEqual([...new Set(requests)]);
  });

  it('runs its other goroutines during a sync', async () => {
    expect(await logOf(scenario(['sync'], { disk: { sync: '10500us' } }))).toEqual([
      '10',
      '3 <nil>',
      expect.stringMatching(/^2[01]$/),
    ]);
  });

  it('runs its goroutines in an order that depends on the seed', async () => {
    const file = scenario(['order']);
    const orders = new Set<string>();
    for (const seed of [1, 2, 3, 4, 5, 6]) orders.add((await logOf(file, seed)).join());
    expect(orders.size).toBeGreaterThan(1);
  });

  it('receives SIGTERM from a stop, and its log sets marks', async () => {
    const faults = [{ at: '100ms', stop: 'n1', for: '100ms' }];
    const file = scenario(['drain'], { faults }, { logs: [{ match: '^drained$', mark: 'done' }] });
    const { trace } = await library.replay(file, { pool, seed: 1 });
    const timeOf = (kind: string) =>
      trace.filter((row) => row.kind === kind).map(({ timeUs }) => Math.round(timeUs / 1000));
    expect([timeOf('mark'), timeOf('crash')]).toEqual([[130], [130]]);
  });

  it('fails its seed with an exit code that the scenario does not list', async () => {
    expect((await resultOf(scenario(['exit']))).violations.map(({ message }) => message)).toEqual([
      expect.stringMatching(
        /^n1 exited with code 3\.\n {2}at main\.main \(main\.go:\d+\)\nFrom its log:\n {2}fatal: giving up id=12345678901234567890$/,
      ),
    ]);
    expect((await resultOf(scenario(['exit'], {}, { exitCodes: [3] }))).violations).toEqual([]);
  });

  it('has not finished as a test if it exits with a listed code', async () => {
    const run = { for: '1s', tests: ['node'] };
    const { inconclusive } = await resultOf(scenario(['exit'], { run }, { exitCodes: [3] }));
    expect(inconclusive).toMatchObject([{ property: 'tests', why: expect.stringContaining('must exit with code 0') }]);
  });

  it.each([
    ['writable', 'n1 mapped /home/mapped for writing, which is not simulated'],
    [
      'growing',
      'n1 exceeded a limit of the simulator: it extended /home/mapped by more than 24 MB while it was mapped',
    ],
  ])('is inconclusive with a %s mapping', async (mode, why) => {
    const { violations, inconclusive } = await resultOf(scenario(['map', mode]));
    expect([violations, inconclusive[0]?.why]).toEqual([[], expect.stringContaining(why)]);
  });

  it('calls a TypeScript node, and serves one', async () => {
    const program = `
      import { createServer } from 'node:net';
      export default async (node) => {
        createServer((socket) => socket.once('data', () => socket.end('HTTP/1.0 200 OK\\r\\n\\r\\n' + node.options.word))).listen(80);
        await new Promise((resolve) => setTimeout(resolve, 100));
        await fetch('http://store1/7', { method: 'PUT' });
        console.log('read', (await (await fetch('http://store1/')).text()).trim());
      };`;
    const run = { store: [server, 'set'], web: './web.js', client: [server, 'get', 'http://web1/'] };
    const file = scenario([], {}, { run, options: { word: 'hello' } }, { 'web.js': program });
    expect((await logOf(file)).slice(1)).toEqual(['got hello', 'read 7']);
  });

  it('reaches no file, socket or environment variable of the machine', async () => {
    const directory = directoryWith({ 'real.txt': 'real' });
    let connections = 0;
    const listener = createServer((socket) => {
      connections += 1;
      socket.end();
    });
    await new Promise<void>((resolve) => listener.listen(0, '127.0.0.1', resolve));
    const { port } = listener.address() as AddressInfo;
    const lines = await logOf(scenario(['reach', join(directory, 'real.txt'), `127.0.0.1:${port}`]));
    // The listener accepts connections in order, so this one shows that there was no earlier one.
    const control = connect(port, '127.0.0.1').resume();
    await new Promise((resolve) => control.on('close', resolve));
    listener.close();
    expect([lines, readdirSync(directory), connections]).toEqual([['true true true true'], ['real.txt'], 1]);
  });

  it('is hunted for lost writes from the first seed if it is alone, and keeps its setup when shrunk', () => {
    const protocol = { run: [server, 'set'], driver, env: { UNUSED: 'a' } };
    const directory = directoryWith({ 'a.yaml': textOf(protocol, { clients }) });
    const { stdout } = splitbrain(['hunt', 'a.yaml', '--seeds', '1'], { directory });
    expect(stdout).toMatch(/# Found by splitbrain hunt a.yaml, seed 1. It violates nothing-lost.*UNUSED/s);
    expect(stdout).toMatch(/reproduces with crash[^·]*$/);
  });

  it('is inconclusive if a driver reads the disk that it lost in a restart', async () => {
    const files = { 'd.js': "export default async ({ disk }) => { disk.get('a'); await disk.set('a', 1); };" };
    const reasonsWith = async (faults: readonly object[]) =>
      (await resultOf(scenario(['set'], { clients: 0, faults }, { driver: './d.js' }, files))).inconclusive
        .map(({ why }) => why)
        .join();
    expect(await reasonsWith([])).not.toContain('node.disk');
    const reasons = await reasonsWith([{ at: '100ms', kill: 'n1', for: '10ms' }]);
    expect(reasons).toContain('node.disk does not survive');
    expect(reasons).not.toContain('the real Node.js');
  });

  it('leaves an artifact that notices a changed driver', () => {
    const faults = [{ at: '400ms', crash: 'n1', for: '10ms' }];
    const directory = directoryWith({
      'a.yaml': textOf({ run: [server, 'set'], driver: './driver.ts' }, { clients, faults }),
    });
    cpSync(driver, join(directory, 'driver.ts'));
    const { code, stdout } = splitbrain(['run', 'a.yaml', '--seed', '2'], { directory });
    expect([code, stdout]).toEqual([1, expect.stringContaining('nothing-lost')]);
    appendFileSync(join(directory, 'driver.ts'), '// changed\n');
    const replay = splitbrain(['replay', 'splitbrain-failures/server-2.json'], { directory });
    expect(replay.stdout).toContain('matches the artifact');
    expect(replay.stderr).toContain("the file './driver.ts' has changed");
  });
});

describe('a scenario with sockets', { timeout: 600_000 }, () => {
  const main = (imports: string) => `package main\n\nimport _ "${imports}"\n\nfunc main() {}\n`;
  const dependency = {
    'go.mod': 'module a\n\ngo 1.25\n\nrequire example.com/b v0.0.0\n\nreplace example.com/b => ./b\n',
    'main.go': main('example.com/b'),
    'b/go.mod': 'module example.com/b\n',
  };

  it.each([
    [{ run: './missing' }, {}, 'there is no ./missing next to the scenario'],
    [{ run: 'example.com/b' }, { ...dependency, 'b/b.go': 'package b\n' }, 'example.com/b is not a program'],
    [{ run: './a.wasm' }, { 'a.wasm': '' }, './a.wasm is not a Linux executable'],
    [{ run: './a.js 1' }, { 'a.js': '' }, './a.js takes no arguments'],
    [{ run: './a.js' }, { 'a.js': '' }, "'run' names no server"],
    [{ driver: './a.js' }, { 'a.js': 'let let' }, 'a.js:1'],
    [{ run: { Store: './a.js' } }, { 'a.js': '' }, "invalid role name 'Store'"],
    [{ driver: './a.py' }, {}, "'./a.py' is not a .ts or .js file"],
    [{ logs: [{ match: '(', mark: 'a' }] }, {}, 'Invalid regular expression'],
    [{ logs: [{ match: 'leader' }] }, {}, 'this pattern reports nothing'],
    [{ files: { '/home': 'a' } }, {}, "'/home' cannot be the path of a file"],
    [{ files: { a: { from: './missing' } } }, {}, 'there is no file ./missing'],
    [{ cpus: 2 }, {}, "'cpus' applies only to native programs"],
    [{ stalls: false }, {}, "'stalls' applies only to native programs"],
    [{ mounts: ['.'] }, {}, "'mounts' applies only to native programs"],
    [{ env: { A: [1] } }, {}, 'a list is not the value of a variable'],
    [
      { run: '.', target: 'wasm' },
      { ...dependency, 'b/b.go': 'package b\n\nvar _ = isTerminal\n' },
      'go get example.com/b@latest',
    ],
    [
      { run: '.', target: 'wasm' },
      { ...dependency, 'b/b.go': 'package b\n\nimport "C"\n' },
      'The package example.com/b uses cgo',
    ],
  ])('refuses %j', async (protocol, files, expected) => {
    await expect(
      library.run(join(directoryWith({ 'a.yaml': textOf({ run: server, ...protocol }), ...files }), 'a.yaml')),
    ).rejects.toThrow(expected);
  });

  it('refuses clients without a driver', async () => {
    await expect(library.run(scenario([], { clients }))).rejects.toThrow("clients need a 'driver'");
  });
});
