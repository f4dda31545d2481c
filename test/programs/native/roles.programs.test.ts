import { execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { library } from '../../api/built.ts';
import { splitbrain } from '../../cli/binary.ts';
import { project } from '../async/simulate.ts';
import { find, isSupported, replayIn, scenario, shell } from './scenarios.ts';

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());
const replay = replayIn(pool);

const FOR_EVER = 'exec sleep 999';

describe.runIf(isSupported)('a command', () => {
  it.each(['true && false', 'true; false', 'true\nfalse\ntrue', 'sh -c "exit $CODE"'])(
    'fails as in a shell: %j',
    async (run) => {
      const { violations } = await replay(scenario({ test: { run, env: { CODE: 1, EMPTY: null } } }));
      expect(violations[0]?.message).toContain('exited with code 1');
    },
  );

  it('is refused if it needs a shell that cannot start it', async () => {
    await expect(replay(scenario({ test: './a.ts && true' }))).rejects.toThrow("'&&' is shell syntax");
  });
});

describe.runIf(isSupported)('a role', () => {
  it('is reached by its name, which may contain digits and underscores', async () => {
    const test = 'getent hosts s3 s3-1 order_db mail-service';
    const { log } = await replay(scenario({ s3: 'true', order_db: 'true', 'mail-service': 'true', test }));
    expect(log.map((line) => line.split(' ')[0])).toEqual(['10.0.0.1', '10.0.0.1', '10.0.0.2', '10.0.0.3']);
  });

  it('starts when the roles in `after` are ready or have finished', async () => {
    const roles = {
      check: { run: 'echo check', after: 'settle' },
      load: { run: 'sleep 1; echo load', after: 'api' },
      api: { run: `echo api; ${FOR_EVER}`, ready: 'api', after: 'migrate' },
      migrate: { run: 'sleep 0.1; echo migrate', after: 'db' },
      db: { run: `sleep 0.5; echo db; ${FOR_EVER}`, ready: 'db' },
    };
    const { log, verdict } = await replay(scenario(roles, { faults: [{ at: '4s', crash: 'db' }] }));
    expect(log).toEqual(['db', 'migrate', 'api', 'load', 'db', 'check']);
    expect(verdict).toBe('pass');
  });

  it.each([
    ['never starts', { worker: FOR_EVER, test: { run: 'false', after: 'worker' } }],
    ['is a final check that does not finish', { check: { run: FOR_EVER, after: 'settle' } }],
    ['keeps failing', { api: { run: 'false', restart: 'always', restartDelay: '700ms' } }],
  ])('that %s does not pass', async (_, roles) => {
    expect((await replay(scenario(roles))).verdict).toBe('inconclusive');
  });

  it.each([
    ['always', 0, 2, 'pass'],
    ['on-failure', 0, 1, 'pass'],
    ['on-failure', 3, 2, 'pass'],
    ['no', 3, 1, 'fail'],
  ])('with restart: %s and the exit code %i starts %i times', async (restart, code, starts, verdict) => {
    const run = `echo start; [ -e seen ] && ${FOR_EVER}; : > seen; exit ${code}`;
    const result = await replay(scenario({ api: { run, restart } }));
    expect([result.log.length, result.verdict]).toEqual([starts, verdict]);
    const notes = result.facts?.filter(({ message }) => message.includes('started it again: api1 exited')) ?? [];
    expect(notes).toHaveLength(code !== 0 && starts > 1 ? 1 : 0);
  });

  it.each([
    ['wait for itself', { a: { run: 'true', after: 'b' }, b: { run: 'true', after: 'a' } }, {}],
    ["unknown role 'c'", { a: { run: 'true', after: 'c' } }, {}],
    ['both a role and a node', { db: 'true', db1: 'true' }, {}],
    ['would hide its failure', { a: { run: 'true', restart: 'always' } }, { run: { tests: ['a'] } }],
  ])('is refused: %s', async (message, roles, fields) => {
    await expect(replay(scenario(roles, fields))).rejects.toThrow(message);
  });

  it.each(['api', 'node'])('called %s decides whether the target `node` gets a warning', (role) => {
    const file = scenario({ [role]: FOR_EVER }, { faults: [{ at: '1s', pause: 'node', for: '1s' }] });
    const { stdout, stderr } = splitbrain(['run', file, '--seeds', '1'], { directory: dirname(file) });
    expect(/names\s+its\s+roles/.test(stdout + stderr)).toBe(role !== 'node');
  });

  it('in `run.tests` is spared by a named nemesis', async () => {
    const fields = { nemesis: { faults: 'hostile', swarm: false }, run: { for: '30s', tests: ['test'] } };
    const { log, faults } = await replay(scenario({ store: FOR_EVER, test: 'echo start; sleep 29' }, fields));
    expect(faults.some(({ verb }) => verb === 'crash')).toBe(true);
    expect(log).toEqual(['start']);
  });
});

describe.runIf(isSupported)('a program', () => {
  it('changes the files below its working directory in a private copy', async () => {
    const script = `cd data; echo new > c; echo more >> a; rm b; mv inner moved; mkdir inner
      test -w d; chmod 600 d; echo * inner/* $(cat a c moved/e) $(stat -c %a d)`;
    const file = scenario({ one: ['sh', '-ec', script], other: { run: 'echo $(ls data)', after: 'one' } });
    const data = join(dirname(file), 'data');
    mkdirSync(join(data, 'inner'), { recursive: true });
    for (const name of ['a', 'b', 'd', 'inner/e']) writeFileSync(join(data, name), `${name}\n`);
    const { log } = await replay(file);
    expect(readdirSync(data)).toEqual(['a', 'b', 'd', 'inner']);
    const onLinux = execFileSync('sh', ['-ec', script], { cwd: dirname(file), encoding: 'utf8' });
    expect(log).toEqual([onLinux.trim(), 'a b d inner']);
  });

  it('gets no hint about a file that only a successful process has missed', async () => {
    const { violations } = await replay(scenario(shell('(test ! -e /etc/shells); exit 1')));
    expect(violations[0]!.message).not.toContain('mounts');
  });

  it('that fails without a file of the real /etc is told how to mount it', async () => {
    const { violations } = await replay(scenario(['cat', '/etc/shells']));
    expect(violations[0]?.message).toContain("'mounts: [/etc/shells]'");
    expect((await replay(scenario(['cat', '/etc/shells'], { protocol: { mounts: ['/etc/shells'] } }))).verdict).toBe(
      'pass',
    );
  });
});

describe.runIf(isSupported)('a test that exits with code 0', () => {
  /** Returns the exception that makes the seed inconclusive, or null if it passes. */
  async function exceptionOf(check: string, files = {}): Promise<string | null | undefined> {
    const { verdict, inconclusive } = await replay(
      scenario({ check }, { files, run: { for: '1s', tests: ['check'] } }),
    );
    return verdict === 'pass' ? null : /threads had died \((.*)\)\./.exec(inconclusive[0]!.why)?.[1];
  }

  it.runIf(find('python3')).each([
    ['is inconclusive if a Python thread has died', 'raise', 'AssertionError: the balance is wrong'],
    ['passes despite its own report of a caught exception', 'print(f"Exception in thread 1: {error}")', null],
  ])('%s', async (_, handler, expected) => {
    const program = [
      'import threading',
      'def check():',
      '    try: assert 99 == 100, "the balance is wrong"',
      `    except AssertionError as error: ${handler}`,
      'threading.Thread(target=check).start()',
    ];
    expect(await exceptionOf('python3 -S check.py', { 'check.py': program.join('\n') })).toBe(expected);
  });

  // A JVM takes long to start, so a shell repeats its first write. A script may run Java again after `main` has thrown.
  it.each([
    ['is inconclusive', 'Thread-0', 'java.lang.Error'],
    ['passes', 'main', null],
  ])('%s if the Java thread %s has died', async (_, thread, expected) => {
    expect(await exceptionOf(`printf 'Exception in thread "${thread}" ' >&2; echo java.lang.Error >&2`)).toBe(expected);
  });
});

describe.runIf(isSupported)('exec', () => {
  const withCommand = (run: unknown, timing: object = { at: '1s' }) =>
    replay(
      scenario(
        {
          api: {
            run: `echo saved > state; echo up; ${FOR_EVER}`,
            env: { PORT: 80 },
            logs: [{ match: '^up', mark: 'up' }],
          },
        },
        { faults: [{ ...timing, exec: 'api', run }] },
      ),
    );

  it("runs a command with the node's files and variables, at a time or a trigger", async () => {
    expect((await withCommand('echo {name} $PORT $(cat state)')).log).toEqual(['up', 'api1 80 saved']);
    expect((await withCommand(['echo', '$PORT'], { when: { mark: 'up' } })).log).toEqual(['up', '$PORT']);
  });

  it('reports a failure with the output of the command', async () => {
    const { violations } = await withCommand('echo no leader; exit 3');
    expect(violations[0]?.message).toContain('on api1 exited with code 3.\n  no leader');
  });

  it('does not pass if the command never ends', async () => {
    expect((await withCommand('sleep 99')).verdict).toBe('inconclusive');
  });
});

describe.runIf(isSupported)('deploy', () => {
  it("combines a system's settings and version with those of the node, and rolls them back", async () => {
    const server = (version: number) =>
      `#!/bin/sh\necho $HOSTNAME v${version} $(cat /var/store.conf) $FLAG\n${FOR_EVER}\n`;
    const setting = { default: 0, about: 'A number.' };
    const system = {
      about: 'A store.',
      programs: { store: { install: 'Copy it.' } },
      config: [{ path: '/var/store.conf', format: 'properties', settings: { a: setting, b: setting, c: setting } }],
      roles: { store: { nodes: 2, run: 'store', ready: 'store' } },
      workloads: ['g-set'],
      recovery: '1s',
      guarantees: [],
    };
    const text = {
      scenario: 'upgrade',
      protocol: { system: './store', bin: './v1', a: 1 },
      options: { store2: { b: 2 } },
      faults: [{ at: '1s', deploy: 'store2', set: { a: 3, c: 4, bin: './v2', env: { FLAG: 'x' } }, for: '1s' }],
    };
    const directory = project({
      'a.yaml': JSON.stringify(text),
      'store/system.yaml': JSON.stringify(system),
      'v1/store': server(1),
      'v2/store': server(2),
    });
    for (const version of ['v1', 'v2']) chmodSync(join(directory, version, 'store'), 0o755);
    const { log } = await replay(join(directory, 'a.yaml'));
    expect(log).toContain('store1 v1 a=1');
    expect(log.filter((line) => line.startsWith('store2'))).toEqual([
      'store2 v1 a=1 b=2',
      'store2 v2 a=3 b=2 c=4 x',
      'store2 v1 a=1 b=2',
    ]);
  });

  it('lets a program shut down, and counts the downtime from its exit', async () => {
    const server = shell("date +%S; trap 'sleep 1; echo saved; kill -9 $!; wait; exit 0' TERM; sleep 999 & wait");
    const { log } = await replay(
      scenario(server, { faults: [{ at: '1s', deploy: 'all', down: '2s', for: 'forever' }] }),
    );
    expect(log).toEqual(['00', 'saved', '04']);
  });
});
