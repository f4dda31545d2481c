import { describe, expect, it } from 'vitest';
import { protocols } from '../../../src/protocols/registry.ts';
import { scenariosOf } from '../runner/scenario-of.ts';

const NORMAL = '{ normal: { mean: 1s, sd: 200ms } }';

const loaded = (...lines: readonly string[]) => scenariosOf(['scenario: test', ...lines].join('\n'))[0]!;

describe.each([NORMAL, '{ lognormal: { median: 1s, p99: 2s } }', '0..2s'])('with the timeout %s', (timeout) => {
  it.each([
    ['etcd, election-timeout: 3000', { quorumTimeout: 3_000_000 }],
    ['consul, raft_multiplier: 2', { heartbeat: 200_000 }],
  ])("the preset %s derives from the product's settings", (preset, expected) => {
    expect(loaded(`protocol: { preset: ${preset}, electionTimeout: ${timeout} }`).options).toMatchObject(expected);
    const ofNode = loaded(`protocol: { preset: ${preset} }`, `options: { n1: { electionTimeout: ${timeout} } }`);
    expect(ofNode.nodeOptions!.n1).toMatchObject(expected);
  });
});

it.each([
  [2, 'protocol: { preset: patroni, pingInterval: 24000h }'],
  [3, 'protocol: { preset: patroni }\noptions: { n1: { pingInterval: 24000h } }'],
  [3, 'protocol: { preset: patroni }\nfaults: [{ at: 1s, deploy: n1, set: { pingInterval: 24000h } }]'],
])('a derived option beyond its limit is an error on line %i of %j', (line, text) => {
  expect(() => loaded(text)).toThrow(new RegExp(`test.yaml:${line}:.*invalid 'demoteAfter'.*Change 'pingInterval'`));
});

it('every randomised duration of a protocol accepts a distribution without a lower end', () => {
  for (const { name, options } of protocols) {
    for (const [option] of Object.entries(options).filter(([, { kind }]) => kind === 'durations'))
      expect(() => loaded(`protocol: { use: ${name}, ${option}: ${NORMAL} }`)).not.toThrow();
  }
});

it.each(['server1', '[server1]', '{ any: [server1] }'])('ask: %s must name a server that clients contact', (ask) => {
  expect(() => loaded('protocol: load-balancer', `clients: { ask: ${ask} }`)).toThrow(
    /do not send requests to server1. Expected .*balancer/,
  );
});
