import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root, splitbrain } from '../../cli/binary.js';
import { written } from '../built.js';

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

const RESTART = 'faults: [{ at: 1s..2s, kill: leader, for: 1s }]';
const FAILOVER = 'faults: [{ at: 1s..2s, kill: leader, for: forever }]';
const DURABLE = 'bind 127.0.0.1\nport 7000\nrequirepass secret\nappendonly yes\nappendfsync always\n';

describe.runIf(isSupported)('a system', () => {
  for (const [system, program, config, faults, shown] of [
    ['redis', 'redis-server', DURABLE, RESTART, '✔ nothing-lost'],
    ['postgres', 'postgresql', 'port = 5433\n', `nodes: 2\n${RESTART}`, '✔ nothing-lost'],
    ['etcd', 'etcd', 'ETCD_NAME=a\nETCD_ELECTION_TIMEOUT=500\n', FAILOVER, '✔ linearizable'],
    ['zookeeper', 'zkServer.sh', 'tickTime=300\ndataDir=/data\n', FAILOVER, '✔ nothing-lost'],
    [
      'redis-sentinel',
      'redis-server',
      'sentinel monitor m 127.0.0.1 7000 2\nsentinel down-after-milliseconds m 1000\n',
      `${FAILOVER}\nrun: { for: 6s, settle: 2s }`,
      'new leader elected 1.',
    ],
    [
      'patroni',
      'patroni',
      'name: a\nbootstrap: { dcs: { ttl: 20, loop_wait: 5, retry_timeout: 5 } }\n',
      FAILOVER,
      'new leader elected 1',
    ],
  ] as const) {
    it.runIf(has(program))(`${system} survives a kill of its leader, with the user's configuration`, () => {
      const { code, text } = run(
        scenario(`protocol: { system: ${system}, config: ./own }\n${faults}`, { own: config }),
      );
      expect(text).toContain(shown);
      expect(text).toContain('✔ progress');
      expect(code).toBe(0);
    });
  }
});

describe.runIf(isSupported && has('redis-server'))('the system redis', () => {
  it('counts the writes that it is allowed to lose', () => {
    const { code, text } = run(scenario(`protocol: { system: redis }\n${RESTART}`));
    expect(text).toMatch(/lost writes [1-9]/);
    expect(code).toBe(0);
  });

  it('says when nothing is checked or counted', () => {
    const { text } = start('validate', scenario('protocol: { system: redis }\nclients: { workload: lin-kv }'));
    expect(text).toContain('lost writes are not counted either');
  });

  it('fails if a copy of its driver acknowledges the writes that Redis refuses', () => {
    const settings = "appendonly: 'yes', appendfsync: always";
    const file = scenario(`protocol: { system: ./copy, ${settings} }\nnodes: 2\nclients: { ask: any }`);
    cpSync(join(root, 'systems/redis'), join(dirname(file), 'copy'), { recursive: true });
    expect(run(file).code).toBe(0);
    const driver = join(dirname(file), 'copy/driver.ts');
    const refusal = /(?<=reply\.message\)\)\s+return )\{ outcome: 'redirect', hint: null \}/;
    writeFileSync(driver, readFileSync(driver, 'utf8').replace(refusal, "{ outcome: 'ok', value: null }"));
    const { code, text } = run(file);
    expect(text).toMatch(/is missing \d+ of \d+ acknowledged writes/);
    expect(code).toBe(1);
  });

  it.each([
    ['a base file', 'extends: ./base.yaml\nprotocol: { config: ./own }'],
    ['a variant', 'variants: { one: { protocol: { system: redis, config: ./own } } }'],
  ])('reads its configuration if %s names the system', (_, text) => {
    const file = scenario(text, { own: DURABLE, 'base.yaml': 'protocol: { system: redis }\n' });
    expect(start('validate', file)).toMatchObject({ code: 0, text: expect.stringContaining('overrides bind, port') });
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
    expect(text).toContain('slow1 did not become ready');
    expect(code).toBe(3);
  });
});
