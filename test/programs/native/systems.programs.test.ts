import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { hasFailover, scenarioOf } from '../../../scripts/preset-faults.js';
import { library, written } from '../../api/built.ts';
import { resultOfSeed, sharedWorker } from '../../api/shared-worker.ts';
import { root, splitbrain, temporaryDirectory } from '../../cli/binary.ts';
import { sampled, sized } from '../../size.ts';
import { useSharedCluster } from './initdb.ts';
import { firstFailure } from './scenarios.ts';

const isSupported = process.platform === 'linux' && process.arch === 'x64';
const places = [...(process.env.PATH ?? '').split(':'), '/usr/lib', '/usr/share/zookeeper/bin'];
/** CI installs every program, so no test is skipped there. */
const has = (program: string) => Boolean(process.env.CI) || places.some((each) => existsSync(join(each, program)));

const scenario = (text: string, files = {}) => written({ 'a.yaml': `scenario: a\n${text}\n`, ...files });

function start(command: string, file: string, ...args: string[]) {
  const { code, stdout, stderr } = splitbrain([command, file, ...args]);
  return { code, text: `${stdout} ${stderr}`.replace(/\s+/g, ' ') };
}
const run = (file: string) => start('run', file, '--seed', '1', '--jobs', '1');

useSharedCluster();

// The tracer is much faster once V8 has optimised it, so all long runs share one worker.
const pool = sharedWorker();
const resultOf = (file: string, options = {}) => resultOfSeed(file, { pool, seed: 1, ...options });

/** Like `start('run', file)`, but in the shared worker. */
async function sweep(file: string, options = {}) {
  const { verdict, text } = await library.run(file, { pool, ...options });
  return { verdict, text: text.replace(/\s+/g, ' ') };
}

/** Like `start('validate', file)`, but without a new process. */
async function validate(file: string) {
  const messages: string[] = [];
  const { verdict } = await library.validate(file, { onWarning: (text) => messages.push(text) });
  return { verdict, text: messages.join(' ').replace(/\s+/g, ' ') };
}

const RESTART = 'faults: [{ at: 1s..2s, kill: leader, for: 1s }]';
const FAILOVER = 'faults: [{ at: 1s..2s, kill: leader, for: forever }]';
/** The full size keeps the default phases, which are much longer. */
const BRIEFLY = sized('run: { for: 4s, settle: 2s }', '');
const DURABLE = 'bind 127.0.0.1\nport 7000\nrequirepass secret\nappendonly yes\nappendfsync always\n';

describe.runIf(isSupported)('a system', () => {
  for (const [system, program, config, faults, shown] of [
    ['redis', 'redis-server', DURABLE, `${RESTART}\n${BRIEFLY}`, '✔ nothing-lost'],
    [
      'postgres',
      'postgresql',
      "port = 5433\nlc_time = 'xx_XX.utf8'\n",
      `nodes: 2\n${RESTART}\n${BRIEFLY}`,
      '✔ nothing-lost',
    ],
    [
      'etcd',
      'etcd',
      'ETCD_NAME=a\nETCD_ELECTION_TIMEOUT=500\nETCD_PRE_VOTE=1\nETCD_GRPC_KEEPALIVE_MIN_TIME=5s\nETCD_AUTO_COMPACTION_RETENTION="12"\n',
      `${FAILOVER}\n${BRIEFLY}`,
      '✔ linearizable',
    ],
    ['zookeeper', 'zkServer.sh', 'tickTime=300\ndataDir=/data\n', `${FAILOVER}\n${BRIEFLY}`, '✔ nothing-lost'],
    [
      'redis-sentinel',
      'redis-server',
      'sentinel monitor m 127.0.0.1 7000 2\nsentinel down-after-milliseconds m 1000\n',
      `${FAILOVER}\nrun: { for: 6s, settle: 2s }`,
      'new leader elected',
    ],
    [
      'patroni',
      'patroni',
      'name: a\nbootstrap: { dcs: { ttl: 20, loop_wait: 5, retry_timeout: 5, synchronous_mode: true } }\n',
      // The cluster must be able to fail over from the moment when it is ready.
      `faults: [{ at: 100ms, kill: leader, for: forever }]\n${sized('run: { for: 30s, settle: 5s }', '')}`,
      'new leader elected',
    ],
  ] as const) {
    it.runIf(has(program))(`${system} survives a kill of its leader, with the user's configuration`, async () => {
      const file = scenario(`protocol: { system: ${system}, config: ./own }\n${faults}`, { own: config });
      const { verdict, text } = await sweep(file, { seed: 1 });
      expect(text).toContain(shown);
      expect(text).toContain('✔ progress');
      expect(verdict).toBe('pass');
    });
  }
});

// test/fidelity/failovers.long.test.ts checks the presets against the same table in failovers.md.
describe.runIf(isSupported)('a leader whose disk hangs', () => {
  const outcomes = [
    ['etcd', true],
    ['patroni', false],
  ] as const;
  for (const [system, isReplaced] of sampled(outcomes, 2)) {
    it.runIf(has(system))(`is ${isReplaced ? '' : 'not '}replaced by ${system}`, async () => {
      const file = written({ 'a.yaml': scenarioOf('system', system, 'disk: leader, stall: true') });
      const failovers: boolean[] = [];
      await library.run(file, { pool, seeds: 1, onRun: (result) => failovers.push(hasFailover(result)) });
      expect(failovers).toEqual([isReplaced]);
    });
  }
});

describe.runIf(isSupported)('a key that the product would ignore', () => {
  for (const [system, program, own, meant] of [
    ['etcd', 'etcd', 'name: a\nelection_timeout: 5000\nsnapshot-catchup-entries: 9\n', 'election-timeout'],
    ['zookeeper', 'zkServer.sh', 'tickTime=300\nsynclimit=2\nsyncEnabled=true\n', 'syncLimit'],
    ['patroni', 'patroni', 'name: a\nbootstrap: { dcs: { loop-wait: 5, url: a } }\n', 'bootstrap.dcs.loop_wait'],
    ['patroni', 'patroni', 'name: a\nttl: 20\nbootstrap: { dcs: { loop_wait: 5 } }\n', 'bootstrap.dcs.ttl'],
  ] as const) {
    it.runIf(has(program))(`gets a warning that suggests ${meant}`, async () => {
      const { text } = await validate(scenario(`protocol: { system: ${system}, config: ./own }`, { own }));
      expect(text.match(/Did you mean '[^']*'/g)).toEqual([`Did you mean '${meant}'`]);
    });
  }
});

describe.runIf(isSupported && has('redis-server'))('the system redis', () => {
  it('counts the writes that it is allowed to lose', async () => {
    const { verdict, text } = await sweep(scenario(`protocol: { system: redis }\n${RESTART}\n${BRIEFLY}`), { seed: 1 });
    expect(text).toMatch(/lost-writes [1-9]/);
    expect(verdict).toBe('pass');
  });

  it('gives the comparison in the guide', async () => {
    const guide = readFileSync(join(root, 'docs/real-software/systems.md'), 'utf8');
    const [, source, table] = /```yaml\n(scenario: redis-.*?)```.*?```text\n(.*?)```/s.exec(guide)!;
    // Fewer than half of the seeds lose a write, so all ten are needed.
    const { verdict, text } = await sweep(written({ 'a.yaml': source! }));
    expect(verdict).toBe('pass');
    expect(text).toMatch(/everysec always verdict ✔ PASS .* lost-writes.max [1-9]\d* 0 /);
    // The exact figures depend on the binary and on the kind of machine.
    const secondsIn = (report: string) =>
      /recovery-time.p50 +(\S+) s +(\S+) s\s.*?longest-outage.max +(\S+) s +(\S+) s/s
        .exec(report.replaceAll(' ~', ''))!
        .slice(1)
        .map(Number);
    expect(secondsIn(text)).toEqual(secondsIn(table!).map((seconds) => expect.closeTo(seconds, 1)));
  });

  it('shows no epoch for a leader, because its log has none', () => {
    const { text } = start(
      'replay',
      scenario('protocol: { system: redis }\nrun: { for: 1s, settle: 0 }'),
      '--seed',
      '1',
    );
    expect(text).toMatch(/redis1 ★ leader/);
    expect(text).not.toMatch(/epoch \d/);
  });

  it('says when nothing is checked or counted', async () => {
    const { text } = await validate(scenario('protocol: { system: redis }\nclients: { workload: lin-kv }'));
    expect(text).toContain('lost writes are not counted either');
  });

  it.each([
    ['a base file', 'extends: ./base.yaml\nprotocol: { config: ./own }'],
    ['a variant', 'variants: { one: { protocol: { system: redis, config: ./own } } }'],
  ])('reads its configuration if %s names the system', async (_, text) => {
    const file = scenario(text, { own: DURABLE, 'base.yaml': 'protocol: { system: redis }\n' });
    expect(await validate(file)).toMatchObject({
      verdict: 'pass',
      text: expect.stringContaining('overrides bind, port'),
    });
  });

  it('refuses a sentinel.conf with two primaries', () => {
    const own = 'sentinel monitor a 10.0.0.1 6379 2\nsentinel monitor b 10.0.0.2 6379 2\n';
    const { code, text } = start('validate', scenario('protocol: { system: redis-sentinel, config: ./own }', { own }));
    expect(text).toContain('monitors several primaries');
    expect(code).toBe(2);
  });

  it.each([
    ['{ system: redis, port: 1 }', "'port' cannot be set"],
    ['{ run: { db: { system: redis } }, ready: up }', "this 'ready' has no effect"],
  ])('refuses %s', (protocol, message) => {
    const { code, text } = start('validate', scenario(`protocol: ${protocol}`));
    expect(text).toContain(message);
    expect(code).toBe(2);
  });
});

// Patroni and Sentinel use the drivers of postgres and redis.
describe.runIf(isSupported)('a mistake in a driver is caught', () => {
  const OK = "{ outcome: 'ok', value: null }";
  const REPLICA = 'nodes: 2\nclients: { ask: any }\nrun: { for: 3s, settle: 1s }';
  const mistakes = [
    ['redis', 'redis-server', /(?<=reply\.message\)\)\s+return ).*(?=;)/, REPLICA, 'nothing-lost'],
    ['postgres', 'postgresql', /(?<=NOT_CONNECTED\) return ).*(?=;)/, REPLICA, 'nothing-lost'],
    ['etcd', 'etcd', /\{ outcome: 'fail' \}/, 'run: { for: 4s, settle: 0 }', 'linearizable'],
    [
      'zookeeper',
      'zkServer.sh',
      /(?<=call === null\) return ).*(?=;)/,
      `nodes: 1\nfaults: [{ at: 1s, kill: leader, for: 100ms }]\nclients: { rate: 50/s }\nrun: { for: 3s, settle: 2s }`,
      'nothing-lost',
    ],
  ] as const;
  for (const [system, program, outcome, fields, property] of sampled(mistakes, 2)) {
    it.runIf(has(program))(`${system}: it acknowledges what the server has refused`, async () => {
      const file = scenario(
        `protocol: { system: ./copy }\n${fields}\nexpect: { always: [${property}], eventually: [] }`,
      );
      // Systems in one directory share the result of initdb.
      for (const folder of ['copy', 'planted'])
        cpSync(join(root, 'systems', system), join(dirname(file), folder), { recursive: true });
      const driver = join(dirname(file), 'planted/driver.ts');
      const wrong = (right: string) => `(f === 'read' ? ${right} : ${OK})`;
      writeFileSync(driver, readFileSync(driver, 'utf8').replace(outcome, wrong));
      const set = { 'protocol.system': './planted' };
      const { seed, violations } = await firstFailure((seed) => resultOf(file, { set, seed }));
      expect(violations).toMatchObject([{ property }]);
      expect((await resultOf(file, { seed })).verdict).toBe('pass');
    });
  }
});

it.runIf(isSupported && has('postgresql'))('hunt leaves PostgreSQL time to sync its files after a crash', async () => {
  // Scenarios in one directory share the result of initdb, and the gallery needs the same one.
  const source = {
    file: join(root, 'examples/postgres/a.yaml'),
    text: 'scenario: a\nprotocol: { system: postgres }\n',
  };
  const report = await library.hunt(source, { pool, seeds: 1 });
  expect(report.evidence!.faults.crash).toBeGreaterThan(0);
  expect(report.verdict).toBe('pass');
});

describe.runIf(isSupported)('the gallery', () => {
  const failures = [
    ['redis/empty-primary', 'redis-server', 'in-memory', 'persistent'],
    ['redis/sentinel', 'redis-server', 'failover', 'no-failover'],
    ['postgres/asynchronous-commit', 'postgresql', 'asynchronous', 'default'],
    ['postgres/write-skew', 'postgresql', 'read-committed', 'serializable'],
    ['postgres/empty-lock-file', 'postgresql', 'at-once', 'later'],
    ['zookeeper/interrupted-sync', 'zkServer.sh', 'interrupted', 'completed'],
    ['zookeeper/first-snapshot', 'zkServer.sh', 'early', 'late'],
    ['postgres/asynchronous-failover', 'patroni', 'asynchronous', 'strict'],
  ] as const;
  const pathOf = (file: string) => join(root, 'examples', `${file}.yaml`);

  for (const [file, program] of failures) {
    it.runIf(has(program))(`${file} is valid`, async () => {
      expect(await validate(pathOf(file))).toMatchObject({ verdict: 'pass' });
    });
  }

  const cheapest = failures.filter(([file]) => ['redis/empty-primary', 'postgres/write-skew'].includes(file));
  for (const [file, program, failing, control] of sized<readonly (typeof failures)[number][]>(cheapest, failures)) {
    it.runIf(has(program))(`${file} fails, and its control passes`, async () => {
      const path = pathOf(file);
      const { seed } = await firstFailure((seed) => resultOf(path, { variant: failing, seed }));
      expect((await resultOf(path, { variant: control, seed })).verdict).toBe('pass');
    });
  }
});

describe.runIf(isSupported)("a system in the user's folder", () => {
  const system = `about: A shell.
programs: { sh: { install: Install a shell. } }
settings: { acks: { default: all, about: The acknowledgements. } }
roles:
  shell:
    nodes: 1
    run: [sh, -c, 'echo primary with {settings.acks}; sleep 999']
    driver: ./driver.ts
    ready: mark
    options: { acks: '{settings.acks}' }
    logs: [{ match: primary, role: leader }]
workloads: [g-set]
recovery: 1s
guarantees: [{ when: { acks: [all] }, checks: [nothing-lost], about: Writes are kept., source: None }]
defaults: { clients: { count: 1, workload: g-set, mix: { add: 1 }, rate: 4/s }, run: { for: 1s, settle: 1s } }`;
  const driver = `export default function (node) {
  node.serve(({ f }) => ({ outcome: 'ok', value: f === 'read' ? [] : null }));
  if (node.options.acks === 'all') node.mark('ready');
}`;
  const own = (fields = '') =>
    scenario(`protocol: { system: ./, ${fields} }`, { 'system.yaml': system, 'driver.ts': driver });

  it('uses the default of a setting that is in no file, and shows no epoch that the log lacks', () => {
    const { code, text } = start('replay', own(), '--seed', '1');
    expect(text).toMatch(/primary with all .* nothing-lost .* states role shell1 leader/);
    expect(code).toBe(1);
  });

  it("passes on the scenario's value, and says that the driver did not report readiness", () => {
    const { code, stdout } = splitbrain(['run', own('acks: one'), '--seed', '1', '--jobs', '1']);
    expect(stdout.replace(/\s+/g, ' ')).toContain("No program on shell1 called node.mark('ready')");
    expect(stdout).toContain('\n  From the log of shell1:\n    primary with one\n');
    expect(code).toBe(3);
  });

  it.each([
    ['UTF-8', (text: string) => Buffer.from(text)],
    ['UTF-8 with a byte order mark', (text: string) => Buffer.from(`\uFEFF${text}`)],
    ['UTF-16', (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ])('passes an input in %s to the node as plain UTF-8, without replacing placeholders', (_, encode) => {
    const file = scenario('protocol: { system: ./, init: ./init.sql }', {
      'system.yaml': `${system.replace('echo primary', 'echo primary [$(cat /init)]')}\ninputs: { init: { path: /init, about: SQL. } }`,
      'driver.ts': driver,
      'init.sql': encode("select größe #> '{name}'"),
    });
    expect(start('replay', file, '--seed', '1').text).toContain("primary [select größe #> '{name}']");
  });

  it('refuses a misspelt setting', () => {
    expect(start('validate', own('aks: one'))).toMatchObject({ code: 2, text: expect.stringContaining("mean 'acks'") });
  });

  it('is explained by its path', () => {
    expect(start('explain', dirname(own())).text).toContain('acks (default "all")');
  });

  // CI has no MongoDB, so a script stands in for mongod and an empty module for bson.
  it('is valid in examples/mongodb', () => {
    const directory = temporaryDirectory();
    cpSync(join(root, 'examples/mongodb'), directory, { recursive: true });
    const bson = written({ 'index.js': 'exports.serialize = exports.deserialize = () => {};' });
    cpSync(dirname(bson), join(directory, 'node_modules/bson'), { recursive: true });
    writeFileSync(join(directory, 'mongod'), '#!/bin/sh\necho db version v7.0.0\n', { mode: 0o755 });
    const environment = { PATH: `${directory}:${process.env.PATH}` };
    const { code, stdout } = splitbrain(['validate', join(directory, 'rollback.yaml')], { environment });
    expect(stdout).toMatch(/\[one\].*\[majority\]/s);
    expect(code).toBe(0);
  });
});

describe.runIf(isSupported)('a role with ready', () => {
  const roles = (log: string) =>
    scenario(`protocol:
  speaks: sockets
  run:
    slow: { run: [sh, -c, 'sleep 20; echo ${log}; sleep 999'], ready: ^up }
    test: [sh, -c, 'test $(date +%S) = 20']
run: { for: 2s, tests: [test] }`);

  it('delays the other roles and time 0', () => {
    expect(run(roles('up')).code).toBe(0);
  });

  it('makes the seed inconclusive if it never becomes ready', () => {
    const { code, text } = run(roles('down'));
    expect(text).toMatch(/slow1 did not become ready .* No line in the log of slow1 matched \/\^up\//);
    expect(code).toBe(3);
  });
});

describe.runIf(isSupported)('a system beside other roles', () => {
  it.runIf(has('postgresql'))(
    'is ready before a role with `ready` starts, and again before a final check',
    async () => {
      const query = 'psql -h db -U postgres -c select';
      const roles = {
        db: { system: 'postgres' },
        api: { run: `${query} && echo serving`, ready: 'serving' },
        check: { run: query, after: 'settle' },
      };
      const file = scenario(
        `protocol: { run: ${JSON.stringify(roles)} }\nfaults: [{ at: 0.5s, crash: db }]\nrun: { for: 1s, settle: 3s }`,
      );
      expect(await resultOf(file)).toMatchObject({ verdict: 'pass', violations: [] });
    },
  );

  it.runIf(has('patroni'))('refuses a setting for one node that the product would ignore', async () => {
    const file = scenario('protocol: { system: patroni }\noptions: { patroni2: { ttl: 20 } }');
    await expect(resultOf(file)).rejects.toThrow("'ttl' applies to the whole cluster");
  });
});

it.each(['redis', 'redis-sentinel'])('%s recognises the roles in the log of Valkey', (system) => {
  const { logs } = parse(readFileSync(join(root, 'systems', system, 'system.yaml'), 'utf8')).roles.redis;
  const roleIn = (line: string) => logs.find(({ match }: { match: string }) => new RegExp(match).test(line))?.role;
  expect(roleIn('1002:M 01 Jan 2026 00:00:09.120 * PRIMARY MODE enabled')).toBe('leader');
  expect(roleIn('1003:S 01 Jan 2026 00:00:09.250 * Connecting to PRIMARY 10.0.0.2:6379')).toBe('follower');
});
