import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../../src/core/scenario/load.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';

const fields = {
  scenario: 'warned',
  protocol: 'raft',
  nodes: '3',
  clients: '{ count: 1, rate: 10/s }',
  run: '{ for: 2s, settle: 1s, seed: 1 }',
};

function load(changes: Readonly<Record<string, string>>) {
  const lines = Object.entries({ ...fields, ...changes }).map(([key, value]) => `${key}: ${value}`);
  return loadScenarios({ file: 'a.yaml', text: lines.join('\n'), registry: defaultRegistry() });
}

function resultOf(changes: Readonly<Record<string, string>>, options = {}) {
  const { scenarios, problems } = load(changes);
  expect(problems).toEqual([]);
  const sweep = new Sweep(scenarios[0]!, { seedsArePartial: false, ...options });
  sweep.add(runSeed(scenarios[0]!, 1).result);
  return sweep.finish();
}

function warningsOf(changes: Readonly<Record<string, string>>): readonly string[] {
  const { warnings, problems } = load(changes);
  expect(problems).toEqual([]);
  return warnings.map(({ message, suggestion }) => `${message}. ${suggestion}`);
}

const bound = (text: string) => ({ expect: `{ metrics: { ${text} } }` });
const fault = (text: string) => ({ faults: `[{ ${text} }]` });
const regions = '{ us: [n1, n2], eu: [n3] }';
const eastward = '{ from: us, to: eu, latency: 20ms }';

const WITHIN_1S = '{ eventually: [{ progress: true, within: 1s, after: settle }] }';

describe('a warning from loading', () => {
  it.each([
    [
      bound('available-time.p99: { atLeast: 90% }'),
      bound('available-time.min: { atLeast: 90% }'),
      /best samples.*\.min/,
    ],
    [bound('recovery-time.min: { atMost: 1s }'), bound('recovery-time.max: { atMost: 1s }'), /best samples.*\.max/],
    [bound('availability: { atLeast: 0% }'), bound('availability: { atLeast: 1% }'), /cannot fail/],
    [bound('availability: { atMost: 100% }'), bound('availability: { atMost: 99% }'), /cannot fail/],
    [bound('operation-latency: { atMost: 5s }'), bound('operation-latency: { atMost: 2s }'), /a run lasts 3s/],
    [
      fault('at: 100ms, deploy: all, every: 500ms, for: 400ms'),
      fault('at: 100ms, deploy: all, every: 500ms, down: 400ms'),
      /only 1 of 3 nodes.*'down'/,
    ],
    [fault('at: 500ms, deploy: all, for: settle'), fault('at: 500ms, deploy: all'), /only 2 of 3 nodes.*'run.for'/],
    [fault('at: 1500ms, deploy: all'), fault('at: 500ms, deploy: all'), /only 2 of 3 nodes before the run ends/],
    [fault('at: 1s, pause: n1, for: 0'), fault('at: 1s, crash: n1, for: 0'), /no effect/],
    [
      fault('at: 1s, block: { from: follower, to: leader }'),
      fault('at: 1s, block: { from: { all: follower }, to: leader }'),
      /'follower' selects only one random node with that role/,
    ],
    [
      { regions, network: `{ links: [${eastward}] }` },
      { regions, network: `{ links: [${eastward}, { from: eu, to: us, latency: 20ms }] }` },
      /from us to eu.*network\.between/,
    ],
    [
      { protocol: 'load-balancer', options: '{ server1: { weight: 9 } }' },
      { protocol: '{ use: load-balancer, policy: weighted }', options: '{ server1: { weight: 9 } }' },
      /'weight' has no effect/,
    ],
    [
      { network: '{ links: [{ from: n1, latency: 2ms }, { from: n1, to: n2, loss: 100% }] }' },
      { network: '{ links: [{ from: n1, to: n2, loss: 100% }, { from: n1, latency: 2ms }] }' },
      /links\[0\] matches all of its links first/,
    ],
    [
      { ...fault('at: 1s, crash: leader'), clients: '{ timeout: 10s }', expect: WITHIN_1S },
      { ...fault('at: 1s, crash: leader'), clients: '{ timeout: 1s }', expect: WITHIN_1S },
      /'progress' fails.*clients.timeout/,
    ],
    [
      { clients: '{ mix: { write: 1 } }', expect: '{ always: [linearizable] }' },
      { clients: '{ mix: { write: 1, cas: 1 } }', expect: '{ always: [linearizable] }' },
      /without reads/,
    ],
    [
      { clients: '{ mix: { read: 1 } }', expect: '{ always: [linearizable] }' },
      { clients: '{ mix: { read: 1 } }', expect: '{ always: [election-safety] }' },
      /without writes/,
    ],
  ])('is given for %j but not for %j', (suspect, corrected, message) => {
    expect(warningsOf(suspect)).toEqual([expect.stringMatching(message)]);
    expect(warningsOf(corrected)).toEqual([]);
  });

  it('belongs only to the variants that cause it', () => {
    const { scenarios } = load({ ...bound('operation-latency: { atMost: 5s }'), matrix: '{ run.for: [2s, 9s, 1s] }' });
    expect(scenarios.map(({ warnings = [] }) => warnings.length)).toEqual([1, 0, 1]);
  });
});

describe('a fault without effect', () => {
  const slowDisk = fault('at: 1s, disk: leader, slow: 10x, for: 500ms');
  const pauseOfCrashed = (length: string) => ({
    faults: `[{ at: 500ms, crash: n1, for: 1s }, { at: 1s, pause: n1, for: ${length} }]`,
  });
  const betweenFollowers = '{ from: { any: 1, of: follower }, to: { any: 1, of: follower } }';

  it.each([
    [{ ...slowDisk, disk: '{ sync: 0 }' }, slowDisk],
    [{ ...fault('at: 1s, slow: leader, by: 5x'), disk: '{ sync: 0 }' }, fault('at: 1s, slow: leader, by: 5x')],
    [fault(`at: 1s, block: ${betweenFollowers}`), fault('at: 1s, block: { from: leader, to: { any: 1 } }')],
    [fault('at: 1s, link: { from: all, to: all }, loss: 0%'), fault('at: 1s, link: { from: all, to: all }, loss: 50%')],
    [pauseOfCrashed('200ms'), pauseOfCrashed('700ms')],
    [fault('at: 1s, heal: all'), { faults: '[{ at: 500ms, pause: n1 }, { at: 1s, heal: all }]' }],
  ])('is reported for %j but not for %j', (ineffective, effective) => {
    expect(resultOf(ineffective).diagnostics).toMatchObject([{ code: 'no-effect', severity: 'inconclusive' }]);
    expect(resultOf(effective).diagnostics.filter(({ severity }) => severity !== 'note')).toEqual([]);
  });

  it('makes the scenario inconclusive, unless other seeds may still show an effect', () => {
    const heal = fault('at: 1s, heal: all');
    expect(resultOf(heal).verdict).toBe('inconclusive');
    expect(resultOf(heal, { denyWarnings: true, seedsArePartial: true }).verdict).toBe('pass');
  });
});

describe('the reason why nothing was checked', () => {
  it('names the fault that a liveness bound waits for', () => {
    const { expectations } = resultOf({ expect: '{ eventually: [{ progress: true, within: 1s, after: partition }] }' });
    expect(expectations.find(({ name }) => name === 'progress')!.detail).toBe(
      "nothing to check: no 'partition' fault fired. Add one, or change 'after'",
    );
  });

  it('says how to keep a node down for strong completeness', () => {
    const detector = {
      protocol: 'heartbeat',
      clients: '{ count: 0 }',
      expect: '{ eventually: [strong-completeness] }',
    };
    const checked = (crash: string) =>
      resultOf({ ...detector, ...fault(crash) }).expectations.find(({ name }) => name === 'strong-completeness')!;
    expect(checked('at: 1s, crash: n2').detail).toContain("'for: forever'");
    expect(checked('at: 1s, crash: n2, for: forever').verdict).toBe('pass');
  });

  it('blames missing clients only for a property of the client history', () => {
    const warning = (property: string) =>
      warningsOf({ protocol: 'heartbeat', clients: '{ count: 0 }', expect: `{ always: [${property}] }` }).join();
    expect(warning('election-safety')).not.toContain('without clients');
    expect(warning('linearizable')).toContain('without clients');
  });
});

describe('the verdict', () => {
  it('is inconclusive if a requested property cannot be checked', () => {
    expect(resultOf({ clients: '{ count: 0 }', expect: '{ always: [linearizable] }' }).verdict).toBe('inconclusive');
  });

  it("counts a liveness bound from the start of the run with 'after: start'", () => {
    const within = (time: string) => ({
      expect: `{ eventually: [{ progress: true, within: ${time}, after: start }] }`,
    });
    expect(resultOf(within('100ms')).verdict).toBe('fail');
    expect(resultOf(within('1s')).verdict).toBe('pass');
  });
});
