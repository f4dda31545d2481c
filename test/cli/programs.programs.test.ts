import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, describe, expect, it } from 'vitest';
import { openProgramGroup } from '../../src/programs/external/node/launcher.ts';
import { ProgramProcess } from '../../src/programs/external/node/program-process.ts';
import { Watchdog } from '../../src/programs/external/node/watchdog.ts';
import { usePythonWithoutWrapper } from '../programs/toolchains.ts';
import { sized } from '../size.ts';
import { binary, root, splitbrain, temporaryDirectory } from './binary.ts';

const hasPipes = process.platform !== 'win32';
const has = (program: string) => hasPipes && spawnSync(program, ['--version']).status === 0;

async function until(isSo: () => boolean): Promise<void> {
  while (!isSo()) await new Promise((resolve) => setTimeout(resolve, 20));
}

/** Returns a shell program's response to one line, or the reason why there is none. */
describe.skipIf(!hasPipes)('a program that', () => {
  const group = openProgramGroup(600_000);
  /** A short timeout for programs that never respond. */
  const hasty = openProgramGroup(1000);
  const started: ProgramProcess[] = [];
  const start = (script: string, where = group) => {
    const program = new ProgramProcess('n1', ['/bin/sh', '-c', script], { cwd: '/', time: 'virtual' }, where);
    started.push(program);
    return program;
  };
  const idle = 'echo \'{"idle":null}\'';
  afterAll(() => {
    for (const program of started) program.kill();
  });

  it('reports when it is idle receives one line at a time', () => {
    const program = start(`${idle}; while read -r line; do echo "$line"; echo '{"idle": 7}'; done`);
    expect(program.exchange(null)).toEqual(['{"idle":null}']);
    expect(program.exchange('"ä ☃"')).toEqual(['"ä ☃"', '{"idle": 7}']);
    expect(program.exchange('2')).toEqual(['2', '{"idle": 7}']);
  });

  it('runs in real time can be sent more than its pipes hold before its output is read', () => {
    const program = new ProgramProcess('n1', ['cat'], { cwd: '/', time: 'real' }, group);
    started.push(program);
    const sent = ['ä', 'b', 'c'].map((character) => character.repeat(200_000));
    for (const line of sent) program.say(line);
    const heard: string[] = [];
    while (heard.length < sent.length) heard.push(...program.heard(null));
    expect(heard).toEqual(sent);
  });

  it('uses no client library gets a hint about them', () => {
    expect(() => start('read -r line', hasty).exchange(null)).toThrow(
      /within 1 s after it was started[\s\S]*docs\/real-software\/maelstrom/,
    );
  });

  it('logs to standard output gets a hint about standard error', () => {
    expect(() => start('echo hello; read -r line', hasty).exchange(null)).toThrow(
      /hello\nStandard output is for messages/,
    );
  });

  it('buffers its output gets a hint to flush', () => {
    // As with C's stdio, output stays buffered until the process exits.
    expect(() => start(`while read -r line; do :; done; ${idle}`, hasty).exchange(null)).toThrow(
      /did not respond within 1 s after it was started[\s\S]*until it exits:\n {2}\{"idle":null\}\nFlush standard output/,
    );
  });

  it('exits is reported with its standard error', () => {
    const program = start(`${idle}; read -r line; echo "no key x9" >&2; exit 1`);
    program.exchange(null);
    expect(() => program.exchange('{"now":5}')).toThrow(/n1 ended.* after this line: \{"now":5\}[\s\S]*no key x9/);
  });

  it.runIf(process.platform === 'linux').each([
    ['exit 3', 'n1 ended with exit code 3 after'],
    ['kill -s TERM $$', 'n1 ended on signal SIGTERM after'],
  ])('runs `%s` is reported with its exit status', (command, expected) => {
    expect(() => start(command).exchange(null)).toThrow(expected);
  });

  it.runIf(process.platform === 'linux')('keeps allocating is stopped', () => {
    const small = { ...group, watchdog: new Watchdog(undefined, 16 * 2 ** 20) };
    const program = start('x=$(printf %020000000d 0); read -r line', small);
    expect(() => program.exchange(null)).toThrow('n1 used more than 16 MB of memory');
  });

  it.each([
    ['head -c 70000000 /dev/zero >&2', 'virtual', 'flooded standard error'],
    ['echo | dd bs=1 seek=1100000000 >&2', 'real', 'flooded standard error'],
    ['head -c 20000000 /dev/zero', 'real', 'printed more than 16 MB'],
  ] as const)('runs `%s` in %s time is stopped', (command, time, expected) => {
    const program = new ProgramProcess('n1', ['/bin/sh', '-c', `${command}; read -r line`], { cwd: '/', time }, group);
    started.push(program);
    expect(() => (time === 'real' ? program.heard(null) : program.exchange(null))).toThrow(expected);
  });

  it('does not respond is killed', () => {
    const program = start(`${idle}; read -r line; while :; do :; done`, hasty);
    program.exchange(null);
    expect(() => program.exchange('{}')).toThrow(/did not respond within 1 s after this line/);
  });

  it('prints endlessly is stopped', () => {
    const program = start(`${idle}; read -r line; yes "$(printf %01000d 7)"`);
    program.exchange(null);
    expect(() => program.exchange('{}')).toThrow(/printed more than 16 MB/);
  });
});

it.skipIf(!hasPipes)('a process that is killed while creating its first pipes leaves no files', async () => {
  const [directory, TMPDIR] = [temporaryDirectory(), temporaryDirectory()];
  const makesPipes = execFileSync('/bin/sh', ['-c', 'command -v mkfifo'], { encoding: 'utf8' }).trim();
  const script = `#!/bin/sh\nls "$TMPDIR" > seen\nkill -s KILL "$PPID"\nexec ${makesPipes} "$@"\n`;
  writeFileSync(join(directory, 'mkfifo'), script, { mode: 0o755 });
  writeFileSync(join(directory, 'cat.yaml'), 'scenario: cat\nprotocol: { run: [cat], speaks: maelstrom }\n');
  const environment = { TMPDIR, PATH: `${directory}:${process.env.PATH}` };
  expect(splitbrain(['run', 'cat.yaml', '--seed', '1'], { directory, environment }).stderr).toContain('SIGKILL');
  expect(readFileSync(join(directory, 'seen'), 'utf8')).toMatch(/^splitbrain-programs-/m);
  await until(() => readdirSync(TMPDIR).length === 0);
});

describe.skipIf(!has('python3'))('Raft in Python', () => {
  usePythonWithoutWrapper();

  const copy = (change: (text: string) => string = (text) => text) => {
    const directory = temporaryDirectory();
    cpSync(join(root, 'clients', 'python'), directory, { recursive: true });
    writeFileSync(join(directory, 'raft.py'), change(readFileSync(join(directory, 'raft.py'), 'utf8')));
    return directory;
  };
  const short = ['run.for=1500ms', 'run.settle=1s', 'faults=[{ at: 700ms, crash: leader, for: 300ms }]'];
  const run = (directory: string, ...args: readonly string[]) =>
    splitbrain(['run', 'raft.yaml', '--quiet', ...short.flatMap((each) => ['--set', each]), ...args], { directory });

  it('satisfies its properties and is deterministic', () => {
    // The first seed is rerun twice for comparison.
    expect(run(copy(), '--seed', '1')).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('✔ PASS  raft-in-python  1 of 1 seed\n'),
    });
  });

  it('that serves reads locally is caught', () => {
    const directory = copy((text) =>
      text.replace(
        "        if self.role == 'leader':\n            self.append(",
        "        if body['type'] == 'read': return node.reply(src, body, {'type': 'read_ok', 'value': self.kv.get(body['key'])})\n$&",
      ),
    );
    const { code, stdout } = run(directory, '--bail', '--seeds', '2..10');
    expect(code).toBe(1);
    expect(stdout).toMatch(/linearizable {2}c\d's read of x\d returned/);
  });

  it('that is nondeterministic is detected in the first seed', () => {
    const directory = copy((text) => text.replace('node.random.uniform(0.15', '__import__("random").uniform(0.15'));
    const { code, stderr } = run(directory, '--seed', '1');
    expect(code).toBe(70);
    expect(stderr).toContain('NONDETERMINISM');
  });

  it('leaves nothing behind when splitbrain is killed', async () => {
    const TMPDIR = temporaryDirectory();
    const env = { ...process.env, TMPDIR };
    const sweep = spawn(process.execPath, [binary, 'run', 'raft.yaml'], { cwd: copy(), stdio: 'ignore', env });
    const running = () => {
      const all = execFileSync('ps', ['eww', '-eo', 'args'], { encoding: 'utf8' }).split('\n');
      return all.filter((line) => line.includes('raft.py') && line.includes(TMPDIR)).length;
    };
    await until(() => running() > 0);
    expect(readdirSync(TMPDIR)).not.toEqual([]);
    sweep.kill('SIGKILL');
    await until(() => running() === 0 && readdirSync(TMPDIR).length === 0);
  });
});

describe.skipIf(!hasPipes)('logs that nodes keep in a key-value service', () => {
  const run = (store: string, command = ['run', 'logs.yaml', '--quiet']) => {
    const directory = temporaryDirectory();
    cpSync(join(root, 'clients/javascript/node.mjs'), join(directory, 'node.mjs'));
    cpSync(join(root, 'test/cli/fixtures/logs.mjs'), join(directory, 'logs.mjs'));
    const scenario = `scenario: logs
protocol: { run: [node, logs.mjs, ${store}], speaks: maelstrom }
clients: { count: 3, workload: kafka, rate: 30/s, keys: 2 }
run: { for: 1s, settle: 1s, seeds: 1 }
`;
    writeFileSync(join(directory, 'logs.yaml'), scenario);
    return splitbrain(command, { directory });
  };

  it('are intact if the service is linearizable', () => {
    expect(run('lin-kv')).toMatchObject({ code: 0, stdout: '✔ PASS  logs  1 of 1 seed\n' });
  });

  it('can be fuzzed with generated scenarios', () => {
    const lightly = sized(['--set', 'nodes=2', '--set', 'clients.count=2', '--set', 'clients.rate=5/s'], []);
    const { code, stdout } = run('lin-kv', ['hunt', 'logs.yaml', '--seeds', '1', ...lightly]);
    expect([code, stdout]).toEqual([0, expect.stringContaining('1 seed')]);
  });

  it('lose entries with last-writer-wins', () => {
    const { code, stdout } = run('lww-kv');
    expect(code).toBe(1);
    expect(stdout).toMatch(/nothing-skipped {2}c\d saw \d+ at offset \d+ of x\d, but/);
  });
});

it('splitbrain node acts as a Maelstrom node', async () => {
  const node = spawn(process.execPath, [binary, 'node', '--protocol', 'raft'], { stdio: ['pipe', 'pipe', 'ignore'] });
  const say = (body: object) => node.stdin.write(`${JSON.stringify({ src: 'c1', dest: 'n1', body })}\n`);
  const answers = createInterface({ input: node.stdout })[Symbol.asyncIterator]();
  const next = async () => JSON.parse((await answers.next()).value!).body;
  say({ type: 'init', msg_id: 1, node_id: 'n1', node_ids: ['n1'] });
  expect(await next()).toEqual({ type: 'init_ok', in_reply_to: 1 });
  // The node knows no leader until it has elected itself.
  for (let msg_id = 2, code = 11; code === 11; msg_id += 1) {
    say({ type: 'write', key: 7, value: 3, msg_id });
    ({ code } = await next());
  }
  say({ type: 'read', key: 7, msg_id: 1_000_000 });
  expect(await next()).toEqual({ type: 'read_ok', value: 3, in_reply_to: 1_000_000 });
  say({ type: 'cas', key: 7, from: 4, to: 5, msg_id: 1_000_001 });
  expect(await next()).toMatchObject({ type: 'error', code: 22, in_reply_to: 1_000_001 });
  node.stdin.end();
  expect(await new Promise((resolve) => node.on('exit', resolve))).toBe(0);
});
