import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { UsageError } from '../../src/options/usage-error.js';
import { parseConfig } from '../../src/platform/formats/product-config.js';
import { configPathsOf, withBases } from '../../src/platform/load/bases.js';
import { defaultRegistry, loadScenarios } from '../../src/scenario/index.js';
import { temporaryDirectory } from '../cli/binary.js';

function loaded(scenario: string, files: Readonly<Record<string, string>>) {
  const directory = temporaryDirectory();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  const source = withBases({ file: join(directory, 'test.yaml'), text: `scenario: test\n${scenario}` });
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
    ['zookeeper', 'zoo.cfg', '# ticks\ntickTime = 100\nserver.1=a:2888:3888', { syncLimit: 500_000 }, 'server.1'],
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
    ['a.cfg', 'a=1\n[b]', /a\.cfg:2 is not of the form/],
  ])('%s is refused with its place', (name, text, message) => {
    expect(() => loaded(`protocol: { preset: etcd, config: ${name} }`, text ? { [name]: text } : {})).toThrow(message);
  });

  it('gets a warning if it is empty', () => {
    const { warnings } = loaded('protocol: { preset: etcd, config: a.yml }', { 'a.yml': '' });
    expect(warnings).toMatchObject([{ message: expect.stringContaining('empty') }]);
  });

  it('of any content is parsed or refused', () => {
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
    fc.assert(parses, { seed: 1, numRuns: 300 });
  });
});
