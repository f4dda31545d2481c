import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { UsageError } from '../../../src/core/options/usage-error.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import type { Override } from '../../../src/core/scenario/load.ts';
import { parseConfig } from '../../../src/io/product-config.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { loadSource, readSources, type ScenarioSource } from '../../../src/operations/load/load.ts';
import { configPathsOf, withReferencedFiles } from '../../../src/operations/load/referenced-files.ts';
import { directoryWith, temporaryDirectory } from '../../cli/binary.ts';
import { sized } from '../../size.ts';

function loaded(scenario: string, files: Readonly<Record<string, string | Buffer>>) {
  const directory = temporaryDirectory();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  const source = withReferencedFiles({ file: join(directory, 'test.yaml'), text: `scenario: test\n${scenario}` });
  return { source, directory, ...loadScenarios({ ...source, registry: defaultRegistry() }) };
}

const patroni = `scope: demo
bootstrap:
  dcs:
    ttl: "40"
    synchronous_mode: on
    synchronous_mode_strict: yes
    maximum_lag_on_failover: 1048576
postgresql:
  authentication: { superuser: { password: hunter2 } }
`;
const hcl = `# A server.
encrypt = "hunter2" // gossip
retry_join = ["a", "b"]
/* performance { raft_multiplier = 9 } */
performance {
  raft_multiplier = 2
}
autopilot = { min_quorum = 3 }
`;

describe('a configuration file', () => {
  it.each([
    [
      'etcd',
      'etcd.conf.yml',
      'heartbeat-interval: 50\nsnapshot-count: 5\nname: hunter2',
      { heartbeat: 50_000 },
      'snapshot-count',
    ],
    ['etcd', 'etcd.conf', 'ETCD_HEARTBEAT_INTERVAL="50"\r\nETCD_MAX_WALS=5\r\n', { heartbeat: 50_000 }, 'max-wals'],
    [
      'zookeeper',
      'zoo.cfg',
      '# ticks\ntickTime = 100\nserver.1=hunter2:2888:3888\nsnapCount=5',
      { syncLimit: 500_000 },
      'snapCount',
    ],
    ['consul', 'consul.hcl', hcl, { heartbeat: 200_000 }, 'autopilot.min_quorum'],
    [
      'consul',
      'consul.json',
      '\ufeff{\n\t"raft_prevote_disabled": true,\n\t"bootstrap": true\n}',
      { preVote: false },
      'bootstrap',
    ],
    ['patroni', 'patroni.yml', patroni, { deadAfter: 40e6, minInSync: 2 }, 'bootstrap.dcs.maximum_lag_on_failover'],
  ])('of %s is read from %s, without keeping its secrets', (preset, name, text, options, ignored) => {
    const { source, scenarios, warnings } = loaded(`protocol: { preset: ${preset}, config: ./${name} }`, {
      [name]: text,
    });
    expect(scenarios[0]!.options).toMatchObject(options);
    expect(warnings).toMatchObject([{ isNote: true, message: expect.stringContaining(`Not modelled: ${ignored}`) }]);
    expect(source.text).not.toContain('hunter2');
  });

  it('is relative to the file that names it, and is overridden by the scenario and replaced by a variant', () => {
    const { source, directory, scenarios } = loaded(
      'extends: base/base.yaml\nvariants: { a: {}, b: { protocol.config: b.yml }, c: { protocol.heartbeat-interval: 30 } }',
      {
        'base/base.yaml': 'protocol: { preset: etcd, config: a.yml }',
        'base/a.yml': 'heartbeat-interval: 10\npre-vote: false',
        'b.yml': 'heartbeat-interval: 20',
      },
    );
    expect(scenarios.map(({ options }) => [options.heartbeat, options.preVote])).toEqual([
      [10_000, false],
      [20_000, true],
      [30_000, false],
    ]);
    expect(configPathsOf(source)).toEqual([join(directory, 'b.yml'), join(directory, 'base', 'a.yml')]);
  });

  it.each([
    ['missing.yml', '', /test\.yaml:2: cannot use this configuration file/],
    ['a.yml', 'a: 1\n b: [', /a\.yml:\d is not valid YAML/],
    ['a.hcl', 'a = 1\nb {\n c = 2', /a\.hcl:3 is not valid HCL; expected '}'/],
    ['a.conf', 'a=1\n[b]', /a\.conf:2 is not of the form/],
    ['a.env', 'ETCD_NAME=a\n[b]', /a\.env:2 is not of the form/],
    ['a.yml', 'name: a\nx: &a { k0: *a, k1: *a }', /the alias at 'x\.k0' refers to a map that contains it/],
    ['a.txt', '- "--election-timeout 5000"', /'--election-timeout' and its value in one argument/],
  ])('%s is refused with its place', (name, text, message) => {
    expect(() => loaded(`protocol: { preset: etcd, config: ${name} }`, text ? { [name]: text } : {})).toThrow(message);
  });

  it.each([
    ['a.yml', '', /a\.yml is empty/],
    ['pod.yaml', 'apiVersion: v1\nspec: { containers: [{ name: etcd }] }', /no key that the preset recognises/],
    ['a.env', 'ETCD_CONFIG_FILE=/etc/etcd.yml\nETCD_PRE_VOTE=0', /etcd ignores its other settings/],
  ])('%s is refused, because the preset would keep its defaults', (name, text, message) => {
    expect(() => loaded(`protocol: { preset: etcd, config: ${name} }`, { [name]: text })).toThrow(message);
  });

  it.each([
    ['etcd', 'a.flags', 'etcd --heartbeat-interval=50 \\\n  --election-timeout 700 # ms', { heartbeat: 50_000 }],
    ['etcd', 'a.env', 'ETCD_PRE_VOTE=0', { preVote: false }],
    ['etcd', 'a.flags', 'etcd "--heartbeat-interval=50" \'--election-timeout\' "700"', { quorumTimeout: 700_000 }],
    ['etcd', 'a.txt', '- etcd\n- "--heartbeat-interval=50"', { heartbeat: 50_000 }],
    ['etcd', 'a.yml', '- --heartbeat-interval\n- 50', { heartbeat: 50_000 }],
    ['etcd', 'a.json', '["etcd", "--heartbeat-interval", "50"]', { heartbeat: 50_000 }],
    ['etcd', 'a.yml', '- ETCD_HEARTBEAT_INTERVAL=50', { heartbeat: 50_000 }],
    [
      'etcd',
      'a.conf',
      '; ETCD_PRE_VOTE=0\nexport ETCD_HEARTBEAT_INTERVAL="50" # ms',
      { heartbeat: 50_000, preVote: true },
    ],
    ['patroni', 'a.yml', 'postgresql: { parameters: { wal_sender_timeout: 1500 } }', { disconnectAfter: 1_500_000 }],
    ['zookeeper', 'zoo.cfg', 'tickTime:1000', { syncLimit: 5e6 }],
    ['zookeeper', 'zoo.cfg', 'tickTime 1000', { syncLimit: 5e6 }],
    ['zookeeper', 'zoo.cfg', 'tickTime=\\\n  1000', { syncLimit: 5e6 }],
    ['zookeeper', 'zoo.cfg', 'syncLimit=5', { syncLimit: 15e6 }],
    ['patroni', 'a.yml', 'synchronous_mode: Quorum', { mode: 'semi-synchronous' }],
    ['patroni', 'a.yml', 'synchronous_mode: 1', { mode: 'synchronous' }],
    ['consul', 'a.hcl', '\n{ "performance": { "raft_multiplier": 1 } }', { heartbeat: 100_000 }],
    ['consul', 'a.json', '{ "performance": [{ "raft_multiplier": 1 }] }', { heartbeat: 100_000 }],
  ])('of %s in %s is read as the product reads it: %j', (preset, name, text, options) => {
    const { scenarios, warnings } = loaded(`protocol: { preset: ${preset}, config: ${name} }`, { [name]: text });
    expect(scenarios[0]!.options).toMatchObject(options);
    expect(warnings).toEqual([]);
  });

  it.each([
    ['etcd', 'election-timout: 2500\nname: a', { suggestion: "Did you mean 'election-timeout'?" }, {}],
    [
      'patroni',
      'bootstrap: { ttl: 60 }\nscope: a',
      { message: expect.stringContaining('bootstrap.dcs') },
      { deadAfter: 30e6 },
    ],
    [
      'patroni',
      'postgresql: { parameters: { wal_sender_timeout: 5s } }\nbootstrap: { dcs: { postgresql: { parameters: { wal_sender_timeout: 9s } } } }',
      { message: expect.stringContaining('takes precedence') },
      { disconnectAfter: 5e6 },
    ],
    ['patroni', 'scope: a\nttl: 60', { message: expect.stringContaining('bootstrap.dcs') }, { deadAfter: 30e6 }],
  ])('of %s gets a real warning for a setting that has no effect', (preset, text, warning, options) => {
    const { scenarios, warnings } = loaded(`protocol: { preset: ${preset}, config: a.yml }`, { 'a.yml': text });
    expect(warnings.filter(({ isNote }) => !isNote)).toMatchObject([warning]);
    expect(scenarios[0]!.options).toMatchObject(options);
  });

  it.each([
    ['consul', 'a.hcl', 'raft_multiplier = 1', 'performance { raft_multiplier = 1 }'],
    ['consul', 'a.hcl', 'performance { raft_multiplier = 0 }', 'performance { raft_multiplier = 5 }'],
    ['consul', 'a.hcl', 'performance { leave_on_terminate = true }', 'leave_on_terminate = true'],
    ['etcd', 'a.flags', '--pre-vote false', '--pre-vote=false --election-timeout 1000'],
    ['etcd', 'a.flags', '--pre-vote true', '--pre-vote --name a'],
    ['etcd', 'a.conf', 'election-timeout: "5000"', 'ETCD_ELECTION_TIMEOUT="5000"'],
    ['etcd', 'a.yml', 'pre-vote: "false"', 'pre-vote: no\nname: "1"'],
    ['zookeeper', 'a.cfg', 'server.1=a\nserver.2=b\nsyncLimit=5', 'server.1=a\nserver.2=b\nsyncLimit=5\ninitLimit=10'],
  ])('that %s would refuse gets a warning, and runs like its correction: %s %j', (preset, name, wrong, right) => {
    const withFile = (text: string) => loaded(`protocol: { preset: ${preset}, config: ${name} }`, { [name]: text });
    const [refused, accepted] = [withFile(wrong), withFile(right)];
    const message = expect.stringContaining(`${preset} would refuse`);
    expect(refused.warnings.filter(({ isNote }) => !isNote)).toMatchObject([{ message }]);
    expect(accepted.warnings.filter(({ isNote }) => !isNote)).toEqual([]);
    expect(refused.scenarios[0]!.options).toEqual(accepted.scenarios[0]!.options);
  });

  it.each(['ETCD_ELECTION_TIMEOUT=""', 'ETCD_PRE_VOTE=', "ETCD_CONFIG_FILE=''"])('leaves %s unset', (line) => {
    const text = `${line}\nETCD_HEARTBEAT_INTERVAL=50`;
    const { scenarios } = loaded('protocol: { preset: etcd, config: a.env }', { 'a.env': text });
    expect(scenarios[0]!.options).toMatchObject({ heartbeat: 50_000, quorumTimeout: 1e6, preVote: true });
  });

  it.each([
    ['an escaped backslash', 'dataDir=C:\\\\zk\\\\\ntickTime=1000'],
    ['ISO 8859-1', Buffer.from('# Größe\ndataDir=/größe\ntickTime=1000', 'latin1')],
    ['a byte order mark before a comment', '\ufeff# ticks\ntickTime=1000'],
  ])('of ZooKeeper may have %s', (_, text) => {
    const { scenarios } = loaded('protocol: { preset: zookeeper, config: zoo.cfg }', { 'zoo.cfg': text });
    expect(scenarios[0]!.options).toMatchObject({ syncLimit: 5e6 });
  });

  it.each([
    ['zookeeper', 'zoo.cfg', '\ufefftickTime=1000\nsyncLimit=5', "ZooKeeper would ignore 'tickTime'"],
    ['zookeeper', 'zoo.cfg', Buffer.from('\ufefftickTime=1000', 'utf16le'), 'is in UTF-16'],
    ['consul', 'a.hcl', 'server = true\nperformance.raft_multiplier = 1', 'which consul refuses'],
    ['patroni', 'a.yml', 'scope: a\nbootstrap.dcs: { ttl: 60 }', 'which patroni ignores'],
  ])('is refused if %s would miss a setting: %s', (preset, name, text, message) => {
    expect(() => loaded(`protocol: { preset: ${preset}, config: ${name} }`, { [name]: text })).toThrow(message);
  });

  it('sets the number of nodes, without keeping their addresses', () => {
    const text = 'ETCD_INITIAL_CLUSTER="a=http://hunter2,\\\n  b=http://b,\nc=http://c,d=http://d"';
    const { source, scenarios } = loaded('protocol: { preset: etcd, config: a.env }', { 'a.env': text });
    expect(scenarios[0]!.nodes).toHaveLength(4);
    expect(JSON.stringify(source)).not.toContain('hunter2');
  });

  it('may have very many blank lines', () => {
    expect(parseConfig('etcd.conf', `${'\n'.repeat(200_000)}name: a`).get('name')).toBe('a');
  });

  it('gets advice to rename it if its name hides its format', () => {
    const files = { 'a.hcl.tpl': 'performance {\n raft_multiplier = 2\n}' };
    expect(() => loaded('protocol: { preset: consul, config: a.hcl.tpl }', files)).toThrow(
      expect.objectContaining({ hint: expect.stringContaining("ends in '.hcl'") }),
    );
  });

  it.each([
    { path: 'protocol.config', value: './b.yml' },
    { path: 'protocol', value: '{ config: ./b.yml }' },
  ])('can be named by --set $path', (override) => {
    const { source } = loaded('protocol: { preset: etcd }', { 'b.yml': 'heartbeat-interval: 20' });
    const overrides = [override];
    const { scenarios } = loadScenarios({
      ...withReferencedFiles(source, overrides),
      overrides,
      registry: defaultRegistry(),
    });
    expect(scenarios[0]!.options).toMatchObject({ heartbeat: 20_000 });
  });

  it.each([
    ['is missing', 'protocol: { preset: etcd, config: missing.yml }'],
    ['is malformed', 'protocol: { preset: etcd, config: bad.yml }'],
    ['is malformed in a base', 'extends: base.yaml'],
    ['is malformed in a variant', 'protocol: { preset: etcd }\nvariants: { a: { protocol.config: bad.yml } }'],
  ])('that %s is an error, unless --set replaces it with a readable one', async (_, scenario) => {
    const directory = directoryWith({
      'test.yaml': `scenario: test\n${scenario}`,
      'base.yaml': 'protocol: { preset: etcd, config: bad.yml }',
      'bad.yml': 'a: [',
      'good.yml': 'heartbeat-interval: 20',
    });
    const sourceWith = (override: Override) => readSources([join(directory, 'test.yaml')], [override])[0]!.source;
    expect(sourceWith({ path: 'nodes', value: '3' })).toBeInstanceOf(UsageError);
    expect(sourceWith({ path: 'protocol.config', value: 'bad.yml' })).toBeInstanceOf(UsageError);

    const good = { path: 'protocol.config', value: 'good.yml' };
    const changes = { overrides: [good], bug: null, variant: null };
    const { scenarios } = await loadSource(sourceWith(good) as ScenarioSource, changes);
    expect(scenarios[0]!.options).toMatchObject({ heartbeat: 20_000 });
  });

  it('of any content is parsed or refused', async () => {
    const pieces = fc.constantFrom(
      'a',
      '=',
      ':',
      ' ',
      '\n',
      '{',
      '}',
      '[',
      ']',
      '"',
      '#',
      '/*',
      '<<A',
      '1',
      '&a ',
      '*a',
      '\\',
    );
    const parses = fc.property(fc.constantFrom('a.hcl', 'a.yml', 'a.cfg'), fc.array(pieces), (path, text) => {
      try {
        parseConfig(path, text.join(''));
      } catch (error) {
        expect(error).toBeInstanceOf(UsageError);
      }
    });
    await fc.assert(parses, { seed: 1, numRuns: sized(100, 300) });
  });
});

describe('a start script', () => {
  const withFile = (text: string) => loaded('protocol: { preset: etcd, config: start }', { start: text });

  it.each([
    ['host=a\netcd --name $host --heartbeat-interval 50', 1, 'host'],
    ['#!/bin/sh\r\n\r\nNAME=hunter2\r\nexec etcd $OPTS', 3, 'NAME'],
    ['#!/bin/sh\netcd --version\nMS=50\netcd --heartbeat-interval $MS', 3, 'MS'],
    ['MS=50\n/usr/bin/etcd --heartbeat-interval $MS', 1, 'MS'],
  ])('is refused, with the variable that makes it ambiguous: %j', (text, line, variable) => {
    expect(() => withFile(text)).toThrow(`line ${line} sets the shell variable '${variable}', so`);
  });

  it.each([
    'ETCD_NAME=a\netcd \\\n  --heartbeat-interval 50',
    'name=a\netcd --config-file etcd.yml',
    'readonly OPTS="--heartbeat-interval=50"\netcd --name a $OPTS',
    'ETCD_HEARTBEAT_INTERVAL=20\netcd --heartbeat-interval 50',
    '#!/bin/sh\nexport ETCD_NAME=a ETCD_HEARTBEAT_INTERVAL=50',
  ])('gets a warning instead if some of its keys can be read: %j', (text) => {
    const { scenarios } = withFile(text);
    expect(scenarios[0]!.warnings!.map(({ message }) => message).join()).toContain('looks like a start script');
  });

  it.each([
    'ETCD_HEARTBEAT_INTERVAL=50 etcd --name a',
    'declare -r MS=50\netcd --heartbeat-interval $MS',
    'set -e; MS=50; etcd --heartbeat-interval $MS',
    'ETCD_ELECTION_TIMEOUT=200\netcd --heartbeat-interval 20',
  ])('is named as the cause of an invalid value: %j', (text) => {
    const { problems } = withFile(text);
    expect(problems.map(({ message }) => message).join()).toContain('looks like a start script');
  });

  it('is told apart from a systemd unit, which has no shell variables', () => {
    const unit = '[Unit]\nDescription=etcd\n\n[Service]\nExecStart=/usr/bin/etcd --heartbeat-interval 50';
    expect(() => withFile(unit)).toThrow('looks like a systemd unit, so');
  });

  it("is not confused with a flag's value on its own line", () => {
    expect(() => withFile('--initial-cluster\na=http://a')).toThrow('has no key that the preset recognises');
  });

  it.each([
    ['the flags alone, as the message advises', '--name a --heartbeat-interval 50'],
    ['a command without variables', '#!/bin/sh\nexec etcd --initial-cluster a=http://a --heartbeat-interval 50'],
    ['an environment file with a flag in a comment', '# --election-timeout 700\nETCD_HEARTBEAT_INTERVAL=50'],
    ['exported settings that no flag changes', '#!/bin/sh\nexport ETCD_HEARTBEAT_INTERVAL=50\nexec etcd --name a'],
    [
      'a setting that its flag repeats',
      'ETCD_HEARTBEAT_INTERVAL=50\netcd --heartbeat-interval "$ETCD_HEARTBEAT_INTERVAL"',
    ],
  ])('is not confused with %s', (_, text) => {
    const [scenario] = withFile(text).scenarios;
    expect(scenario!.options).toMatchObject({ heartbeat: 50_000 });
    expect(JSON.stringify(scenario!.warnings ?? [])).not.toContain('start script');
  });
});

it("reads a flag in etcd's environment file in the letter cases that etcd accepts", () => {
  const values = parseConfig('etcd.env', 'ETCD_PRE_VOTE=True\nETCD_UNSAFE_NO_FSYNC=FALSE\n');
  expect([...values.values()]).toEqual([true, false]);
});
