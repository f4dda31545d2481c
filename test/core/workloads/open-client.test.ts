import { describe, expect, it } from 'vitest';
import { Choices } from '../../../src/core/workloads/choices.ts';
import { RetryLimiter } from '../../../src/core/workloads/retry-limiter.ts';
import { recorded, scenarioOf } from '../runner/scenario-of.ts';

function runWith(clients: string, rest = '') {
  const { result, trace } = recorded(
    scenarioOf(`nodes: 3\nclients: { count: 2, ${clients} }\nrun: { for: 4s, settle: 2s }\n${rest}`),
  );
  const invoked = trace.filter(({ kind }) => kind === 'invoke');
  const asked = trace.filter((row) => row.kind === 'send' && row.node === 'c1');
  return { result, trace, invoked, asked };
}

describe('open-loop clients', () => {
  it('keep their rate without responses, and match each response to its operation', () => {
    const crash = 'faults: [{ at: 1s, crash: all, for: 1s }]';
    const during = ({ invoked }: ReturnType<typeof runWith>) =>
      invoked.filter(({ timeUs }) => timeUs > 1_200_000 && timeUs < 2_000_000).length;
    expect(during(runWith('rate: 50/s', crash))).toBeLessThan(5);
    const open = runWith('arrivals: open, rate: 50/s', crash);
    expect(during(open)).toBeGreaterThan(50);
    expect(open.result.verdict).toBe('pass');
    const { ok, fail, info } = open.result.operations;
    expect(ok + fail).toBeGreaterThan(500);
    expect(info).toBeLessThan(10);
  });

  it('stop at settle if configured to', () => {
    for (const arrivals of ['open', 'closed']) {
      const { invoked } = runWith(`arrivals: ${arrivals}, until: settle, rate: 50/s`, 'expect: { eventually: [] }');
      expect(invoked.filter(({ timeUs }) => timeUs >= 4_000_000)).toEqual([]);
      expect(invoked.filter(({ timeUs }) => timeUs > 3_500_000).length).toBeGreaterThan(20);
    }
  });
});

it.each(['open', 'closed'])('%s clients repeat their phases until the settle phase', (arrivals) => {
  const phases = '{ mixed: 500ms, oneKey: 500ms, readOnly: 500ms, idle: 500ms }';
  const { invoked } = runWith(`arrivals: ${arrivals}, rate: 100/s, phases: ${phases}`);
  const usedIn = (phase: number) => {
    const rows = invoked.filter(({ timeUs }) => Math.floor(timeUs / 500_000) === phase);
    return ['f', 'key'].map((field) => [...new Set(rows.map((row) => row[field]))].sort().join()).join(' of ');
  };
  const mixed = 'cas,read,write of x1,x2,x3,x4';
  expect([4, 5, 6, 7, 11].map(usedIn)).toEqual([mixed, 'cas,read,write of x1', 'read of x1,x2,x3,x4', ' of ', mixed]);
});

describe('server selection', () => {
  const regions = 'regions: { here: [c1, n2], there: [n1, n3, c2] }\nnetwork: { latency: 1ms, between: 20ms }';
  const first = (ask: string) =>
    new Set(
      runWith(`ask: ${ask}, rate: 20/s`, regions)
        .asked.slice(0, 40)
        .map(({ to }) => to),
    );

  it('is random, nearest, or restricted to a list', () => {
    expect(first('any').size).toBe(3);
    const nearest = runWith('ask: nearest, rate: 20/s', regions);
    const starts = nearest.invoked
      .filter(({ node }) => node === 'c1')
      .slice(5)
      .map(({ timeUs }) => timeUs);
    const firsts = starts.map((timeUs) => nearest.asked.find((row) => row.timeUs >= timeUs)!.to);
    expect(new Set(firsts)).toEqual(new Set(['n2']));
    expect(runWith('ask: [n3], rate: 20/s').asked[0]!.to).toBe('n3');
  });
});

describe('RetryLimiter', () => {
  it('allows retries for a fraction of operations, and stores up to ten', () => {
    const limiter = new RetryLimiter({ budget: 0.5, breaker: null });
    const allowed = () => Array.from({ length: 20 }, () => limiter.allowsRetry()).filter(Boolean).length;
    expect(allowed()).toBe(10);
    for (let count = 0; count < 6; count += 1) limiter.begins();
    expect(allowed()).toBe(3);
  });

  it('allows no retry with a zero budget', () => {
    const limiter = new RetryLimiter({ budget: 0, breaker: null });
    limiter.begins();
    expect(limiter.allowsRetry()).toBe(false);
  });

  it('opens after consecutive failures and admits one trial request after each pause', () => {
    const limiter = new RetryLimiter({ budget: null, breaker: { failures: 2, pauseUs: 100 } });
    limiter.failed(0);
    limiter.answered();
    limiter.failed(10);
    expect(limiter.admits(10)).toBe(true);
    limiter.failed(20);
    limiter.failed(90);
    expect([limiter.admits(119), limiter.allowsRetry()]).toEqual([false, false]);
    expect([limiter.admits(120), limiter.admits(121), limiter.allowsRetry()]).toEqual([true, false, false]);
    limiter.failed(130);
    expect([limiter.admits(229), limiter.admits(230)]).toEqual([false, true]);
    limiter.answered();
    expect([limiter.admits(240), limiter.admits(241), limiter.allowsRetry()]).toEqual([true, true, true]);
  });
});

it('keys follow a Zipf distribution', () => {
  const choices = new Choices({ mix: { read: 1 }, keys: 3, skew: 1 });
  // Weights 1, 1/2 and 1/3: the first has 6 of 11 parts, the second 3.
  expect([0, 0.545, 0.546, 0.818, 0.819, 0.999].map((u) => choices.key(u))).toEqual([
    'x1',
    'x1',
    'x2',
    'x2',
    'x3',
    'x3',
  ]);
});
