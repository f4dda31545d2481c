import { describe, expect, it } from 'vitest';
import { type RunOptions, run } from '../../../../src/operations/run.ts';

const heartbeat = {
  scenario: 'search',
  protocol: { use: 'heartbeat', period: '100ms' },
  nodes: 3,
  network: { latency: '1..137ms' },
  run: { for: '5s', seeds: '1..3' },
  expect: { metrics: { 'mistake-rate': { atMost: 0 } } },
  find: { smallest: 'protocol.shift', in: '50ms..2s' },
};

async function found(fields: object, options: RunOptions = {}) {
  const report = await run({ ...heartbeat, ...fields }, { jobs: 1, ...options });
  return { ...report, threshold: report.scenarios[0]!.threshold! };
}

it('counts the seeds that reach a mark in never as failing', async () => {
  const { threshold } = await found({
    protocol: { use: 'heartbeat', period: '1s', timeout: '3s' },
    run: { for: '10s', seeds: '1..2' },
    faults: [{ at: '1s', block: { from: 'all', to: 'n1' }, for: '1s' }],
    expect: { never: ['trusted-again'] },
    find: { largest: 'faults.0.for', in: '1..6s' },
  });
  const figuresOf = (wanted: string) =>
    threshold.tried.filter(({ verdict }) => verdict === wanted).map(({ figure }) => figure);
  expect(new Set(figuresOf('pass'))).toEqual(new Set([0]));
  expect(figuresOf('fail')).not.toContain(0);
  expect(figuresOf('fail').at(-1)).toBe(1);
});

it.each([
  ['1ms', 100],
  ['120ms', 300],
])('a search keeps the default timeouts that suit the written latency of %s', async (latency, shiftMs) => {
  const { threshold } = await found({
    protocol: 'heartbeat',
    network: { latency },
    find: { largest: 'network.latency', in: '10..900ms' },
  });
  const passed = threshold.tried.filter(({ verdict }) => verdict === 'pass');
  const largestMs = Math.max(...passed.map(({ value }) => Number.parseFloat(value)));
  expect(largestMs).toBeGreaterThan(0.9 * shiftMs);
  expect(largestMs).toBeLessThanOrEqual(shiftMs);
});

it('gives the rerun as the reason of a value whose own figure meets the bound', async () => {
  const { threshold } = await found({
    protocol: 'raft',
    network: { latency: '5ms' },
    clients: { count: 1, rate: '10/s' },
    faults: [{ at: '2s', crash: 'leader', for: '4s' }],
    run: { for: '6s', seeds: '1..2' },
    expect: { metrics: { 'failover-time': { atMost: '1500ms' } } },
    find: { largest: 'network.latency', in: '5..400ms' },
  });
  const neighbour = threshold.tried.find(({ value }) => value === threshold.lastFailing);
  expect(neighbour).toMatchObject({ verdict: 'fail', reason: expect.stringContaining('if the faults start') });
});

describe('find agrees with a formula', () => {
  it.each([
    ['a heartbeat is never late if the shift is the longest delay', 137, {}],
    [
      'Paxos decides in four message delays',
      250 / 4,
      {
        protocol: { use: 'paxos', proposers: 1, timeout: '2s' },
        disk: { sync: 0 },
        expect: { metrics: { 'quorum-to-decision-time': { atMost: '250ms' } } },
        find: { largest: 'network.latency', in: '1..400ms' },
      },
    ],
    [
      'a participant is in doubt for two message delays',
      90 / 2,
      {
        protocol: 'two-phase-commit',
        clients: { count: 1, rate: '2/s' },
        disk: { sync: 0 },
        expect: { metrics: { 'in-doubt-time.p50': { atMost: '90ms' } } },
        find: { largest: 'network.latency', in: '1..100ms' },
      },
    ],
    [
      'Raft needs 2f + 1 nodes',
      5,
      {
        protocol: 'raft',
        network: {},
        clients: { count: 1, rate: '10/s' },
        faults: [{ at: '1..2s', crash: { any: 2 }, for: '3s' }],
        expect: { metrics: { 'recovery-time': { atMost: '2s' } } },
        find: { smallest: 'nodes', in: '3..9' },
      },
    ],
  ])('%s', async (_, exact, fields) => {
    const { verdict, threshold } = await found(fields);
    expect(verdict).toBe('pass');
    expect(Math.abs(Number.parseFloat(threshold.firstPassing!) / exact - 1)).toBeLessThanOrEqual(0.05);
    expect(threshold.tried.length).toBeLessThanOrEqual(15);
    expect(threshold.confirmedBy).toEqual({ first: 4, last: 6 });
  });
});

it('answers each cell of a matrix', async () => {
  const { text } = await found({ matrix: { 'network.latency': ['119ms', '299ms'] } });
  expect(text).toMatch(/119ms +299ms\n.*\nsmallest protocol.shift +120ms +300ms\n/);
});

it('plots a figure that is never reached as the largest', async () => {
  const { text } = await found({
    protocol: { use: 'paxos', proposers: 1, timeout: '100ms' },
    expect: { metrics: { 'ballots-to-decide': { atMost: 1 } } },
    find: { largest: 'network.latency', in: '1..200ms' },
  });
  expect(text).toMatch(/ 1ms +1 +█{8}\n/);
  expect(text).toMatch(/ 200ms +(at least \d+|unfinished) +█{16}/);
});

it('fails if no value passes', async () => {
  const { verdict, threshold, text } = await found({ find: { ...heartbeat.find, in: '50..60ms' } });
  expect(text).toContain('fails at 60ms, where mistake-rate is');
  expect(verdict).toBe('fail');
  expect(threshold).toMatchObject({ firstPassing: null, decidedBy: 'mistake-rate' });
});

it('does not accept an inconclusive value, and says why it is inconclusive', async () => {
  const { threshold, text } = await found({
    expect: { metrics: { 'mistake-duration': { atMost: '10s' } }, eventually: [] },
    find: { largest: 'protocol.shift', in: '50ms..2s' },
  });
  expect(threshold.tried.at(-1)!.verdict).toBe('inconclusive');
  expect(threshold.firstPassing).toMatch(/^13\d/);
  expect(text.replace(/\s+/g, ' ')).toMatch(/At \w+, mistake-duration: nothing to check: no samples/);
});

it('has one figure for its answer', async () => {
  const { threshold, scenarios } = await found({ expect: { metrics: { 'mistake-rate': { atMost: '2/s' } } } });
  const answer = threshold.tried.find(({ value }) => value === threshold.firstPassing)!;
  expect(answer.figure).toBe(scenarios[0]!.metrics['mistake-rate']!.max);
});

it('says if the results are not monotonic', async () => {
  const metrics = { ...heartbeat.expect.metrics, 'detection-time': { atMost: '600ms' } };
  const { text } = await found({ faults: [{ at: '1..4s', crash: 'n1', for: 'forever' }], expect: { metrics } });
  expect(text).toContain('not monotonic');
});

it('searches on if new seeds refute an answer', async () => {
  const lossy = { network: { loss: '20%' } };
  const refuted = [];
  for (const seed of [1, 2, 3, 4]) {
    const { threshold } = await found(lossy, { seeds: `${seed}..${seed}` });
    const { last } = threshold.confirmedBy!;
    const protocol = { ...heartbeat.protocol, shift: threshold.firstPassing };
    expect((await found({ ...lossy, protocol, find: 'none' }, { seeds: `${seed}..${last}` })).verdict).toBe('pass');
    refuted.push(last > seed + 1);
  }
  expect(refuted).toContain(true);
});

it('says that the figure of the answer comes from other seeds than its neighbours', async () => {
  expect((await found({})).text).toContain('← answer (new seeds)');
});

it('is inconclusive if it is interrupted', async () => {
  const controller = new AbortController();
  const { verdict, text } = await found({}, { signal: controller.signal, onProgress: () => controller.abort() });
  expect(verdict).toBe('inconclusive');
  expect(text).toContain('did not finish');
});

it('keeps a finished search if a later one is interrupted', async () => {
  const controller = new AbortController();
  const { scenarios } = await run([heartbeat, { ...heartbeat, scenario: 'second' }], {
    jobs: 1,
    signal: controller.signal,
    onProgress: ({ scenario }) => scenario === 'second' && controller.abort(),
  });
  expect(scenarios.map(({ verdict }) => verdict)).toEqual(['pass', 'inconclusive']);
  expect(scenarios[0]!.threshold).toEqual((await found({}, { timeBudget: '10h' })).threshold);
});

it('refuses a single seed', async () => {
  await expect(found({}, { seed: 1 })).rejects.toThrow("cannot be combined with 'find'");
});

describe('a search for the length of a fault', () => {
  const pause = {
    protocol: { use: 'heartbeat', period: '1s', shift: '14s' },
    run: { for: '5s', settle: '20s', seeds: 3 },
    faults: [{ at: '2..3s', pause: 'n1', for: '1s' }],
    find: { largest: 'faults.0.for', in: '0..60s' },
  };

  it('simulates each value in full', async () => {
    const { threshold } = await found({ ...pause, run: { seeds: 3 } });
    expect(threshold).toMatchObject({ firstPassing: expect.stringMatching(/^1[34]/), isMonotonic: true });
  });

  it('confirms no value that run.for cuts short', async () => {
    expect((await found(pause)).threshold.firstPassing).toBe('2s');
    expect((await found({ ...pause, find: { ...pause.find, in: '3..4s' } })).verdict).toBe('inconclusive');
  });
});

it('warns if there is no bound', async () => {
  expect((await found({ expect: {} })).text).toContain('has no bound');
});

it.each([
  [{ find: { smallest: 'protocol.shfit', in: '1..2s' } }, "'shfit'"],
  [{ find: { smallest: 'protocol.shift', in: '1..2' } }, 'has no unit'],
  [{ find: { smallest: 'nodes', in: '5..3' } }, 'must be below'],
  [{ find: { smallest: 'nodes' } }, "'find' needs 'in'"],
  [{ find: { smallest: 'run.seeds', in: '1..5' } }, 'cannot vary'],
  [{ matrix: { 'protocol.shift': ['1s'] } }, 'also sets'],
])('rejects %j', async (fields, message) => {
  await expect(found(fields)).rejects.toThrow(message);
});

it('keeps the proportions of a random timeout', async () => {
  const { threshold } = await found({
    protocol: 'raft',
    network: {},
    clients: { count: 1, rate: '5/s' },
    expect: {},
    find: { smallest: 'protocol.electionTimeout', in: '200..205ms' },
  });
  expect(threshold).toMatchObject({ firstPassing: '200..400ms', lastFailing: null });
});
