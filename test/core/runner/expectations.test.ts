import { describe, expect, it } from 'vitest';
import type { PropertyDefinition } from '../../../src/core/checkers/property.ts';
import type { ProtocolDefinition } from '../../../src/core/protocol/definition.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { ExpectationResult, ScenarioResult } from '../../../src/core/runner/scenario-result.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { Beating, beatingWith } from './faulty-protocol.ts';
import { scenarioOf } from './scenario-of.ts';

/** n1 tosses a coin at its third heartbeat, and reports the result as a mark and an observation. */
class Tossing extends Beating {
  override onBeatTimeout(): void {
    super.onBeatTimeout();
    if (this.id !== 0 || this.beats !== 3) return;
    const side = this.random() < 0.5 ? 'heads' : 'tails';
    this.mark(side);
    this.observe({ kind: 'test:tossed', side });
  }
}

function judging(name: string, judge: 'violate' | 'inconclusive', side: string): PropertyDefinition {
  return {
    name,
    about: `never ${side}`,
    source: 'none',
    create: ({ world, violate, inconclusive }) => ({
      onTestTossed: (_node: unknown, tossed: { side: string }) => {
        if (tossed.side !== side) return;
        if (judge === 'violate') violate([world.servers[0]!], `${side} came up.`);
        else inconclusive('the coin stood on its edge');
      },
    }),
  };
}

const protocol: ProtocolDefinition = {
  ...beatingWith(Tossing, [
    judging('never-heads', 'violate', 'heads'),
    judging('never-edge', 'violate', 'edge'),
    judging('sees-tails', 'inconclusive', 'tails'),
  ]),
  marks: { heads: 'heads came up', tails: 'tails came up', edge: 'the coin stood on its edge' },
  survives: ['crash', 'restart'],
};

const sides = (seeds: readonly number[]) => {
  const scenario = scenarioOf('run: { for: 1s, settle: 0s }\nexpect: { always: [] }\n', protocol);
  return seeds.map((seed) => runSeed(scenario, seed).result.marks[0]!);
};

const SEEDS = Array.from({ length: 30 }, (_, index) => index + 1);
const HEADS = SEEDS.filter((seed) => sides([seed])[0] === 'heads');
const TAILS = SEEDS.filter((seed) => !HEADS.includes(seed));

function sweep(expectations: string, seeds = SEEDS, { partial = false, rest = '' } = {}): ScenarioResult {
  const scenario = scenarioOf(`run: { for: 1s, settle: 0s }\n${rest}expect: ${expectations}\n`, protocol);
  const all = new Sweep(scenario, { seedsArePartial: partial });
  for (const seed of seeds) all.add(runSeed(scenario, seed).result);
  return all.finish();
}

function first(result: ScenarioResult): Partial<ExpectationResult> {
  const { verdict, firstSeed } = result.expectations[0]!;
  return { verdict, firstSeed };
}

describe('the coin', () => {
  it('lands on both sides, depending on the seed', () => {
    expect(HEADS.length).toBeGreaterThan(5);
    expect(TAILS.length).toBeGreaterThan(5);
  });
});

describe('always', () => {
  it('fails if any seed violates the property, and names the first', () => {
    const result = sweep('{ always: [never-heads] }');
    expect(result).toMatchObject({ verdict: 'fail', seeds: { run: 30, failed: HEADS.length, passed: TAILS.length } });
    expect(first(result)).toEqual({ verdict: 'fail', firstSeed: HEADS[0] });
    expect(result.expectations[0]!.detail).toBe(`violated in ${HEADS.length} seeds`);
  });

  it('passes if the property holds', () => {
    expect(sweep('{ always: [never-heads] }', TAILS)).toMatchObject({ verdict: 'pass' });
  });

  it('is inconclusive if it could not be checked, unless another seed violates it', () => {
    const undecided = sweep('{ always: [sees-tails] }');
    expect(undecided).toMatchObject({ verdict: 'inconclusive', seeds: { inconclusive: TAILS.length } });
    expect(first(undecided)).toEqual({ verdict: 'inconclusive', firstSeed: TAILS[0] });
    expect(sweep('{ always: [sees-tails, never-heads] }').verdict).toBe('fail');
  });

  it('checks only the listed properties', () => {
    expect(sweep('{ always: [] }')).toMatchObject({ verdict: 'pass', expectations: [] });
  });
});

describe('sometimes and never', () => {
  it('require a mark in at least one seed, or in none', () => {
    expect(first(sweep('{ always: [], sometimes: [heads] }'))).toEqual({ verdict: 'pass', firstSeed: HEADS[0] });
    expect(sweep('{ always: [], sometimes: [edge] }').verdict).toBe('fail');
    expect(first(sweep('{ always: [], never: [heads] }'))).toEqual({ verdict: 'fail', firstSeed: HEADS[0] });
    expect(sweep('{ always: [], never: [edge] }').verdict).toBe('pass');
  });

  it('report the planned number of seeds if fewer ran', () => {
    const detail = (seeds: number[]) => {
      return sweep('{ always: [], sometimes: [edge] }', seeds).expectations[0]!.detail;
    };
    expect(detail([1])).toBe('in none of 1 seed; the scenario specifies 20 seeds');
    expect(detail(SEEDS)).toMatch(/^in none of 30 seeds; estimated probability per seed: at most [\d.]+ %$/);
  });

  it('count the seeds that reached each mark', () => {
    expect(sweep('{ always: [] }').marks).toEqual({ heads: HEADS.length, tails: TAILS.length });
  });

  it('a partial sweep checks never but not sometimes', () => {
    const partial = sweep('{ always: [], sometimes: [edge] }', SEEDS, { partial: true });
    expect(partial.verdict).toBe('pass');
    expect(first(partial)).toMatchObject({ verdict: 'not-judged' });
    expect(sweep('{ always: [], sometimes: [heads] }', HEADS, { partial: true }).expectations[0]!.verdict).toBe('pass');
    expect(sweep('{ always: [], never: [heads] }', HEADS, { partial: true }).verdict).toBe('fail');
  });
});

describe('violated', () => {
  it('passes only if a seed violates the property, and such runs pass', () => {
    const control = sweep('{ violated: [never-heads] }');
    expect(control).toMatchObject({ verdict: 'pass', seeds: { failed: 0 } });
    expect(first(control)).toEqual({ verdict: 'pass', firstSeed: HEADS[0] });
    expect(sweep('{ violated: [never-edge] }').verdict).toBe('fail');
    expect(sweep('{ violated: [never-edge] }', SEEDS, { partial: true }).verdict).toBe('pass');
  });

  it('does not excuse another property', () => {
    expect(sweep('{ violated: [never-heads], always: [sees-tails] }').verdict).toBe('inconclusive');
  });
});

describe('faults that never fire', () => {
  const rest = 'faults: [{ when: { observe: suspect }, restart: n1 }]\n';

  it('make the scenario inconclusive, unless the sweep was partial', () => {
    const result = sweep('{ always: [] }', SEEDS, { rest });
    expect(result).toMatchObject({ verdict: 'inconclusive', neverFired: ['faults[0]'] });
    expect(sweep('{ always: [] }', SEEDS, { rest, partial: true }).verdict).toBe('pass');
  });

  it('make even a single seed inconclusive', () => {
    expect(sweep('{ always: [] }', [7], { rest })).toMatchObject({
      verdict: 'inconclusive',
      neverFired: ['faults[0]'],
    });
  });
});

describe('metrics', () => {
  const raft = (bounds: string, { partial = false, faults = '' } = {}) => {
    const text = `nodes: 3\nclients: { count: 1, rate: 20/s }\nrun: { for: 2s, settle: 1s }\n${faults}`;
    const scenario = scenarioOf(`${text}expect: { always: [], eventually: [], metrics: ${bounds} }\n`);
    const all = new Sweep(scenario, { seedsArePartial: partial });
    for (const seed of [1, 2, 3]) all.add(runSeed(scenario, seed).result);
    return all.finish();
  };

  it('pass within their bounds and fail beyond, with a statistic or for every sample', () => {
    expect(raft('{ availability: { atLeast: 50% } }').verdict).toBe('pass');
    expect(raft('{ operation-latency.p50: { atMost: 1s, atLeast: 1ms } }').verdict).toBe('pass');
    expect(raft('{ operation-latency.p50: { atMost: 1ms } }').verdict).toBe('fail');
    expect(raft('{ operation-latency.max: { atMost: 1us } }').verdict).toBe('fail');
    const failed = raft('{ operation-latency: { atMost: 1us } }');
    const [slowest] = [...failed.runs].sort((a, b) => b.latencyRange!.maxUs - a.latencyRange!.maxUs);
    expect(first(failed)).toEqual({ verdict: 'fail', firstSeed: slowest!.seed });
  });

  it('without a bound are reported and never fail', () => {
    const shown = raft('{ operation-latency: {}, operation-latency.p50: {}, recovery-time: {} }');
    expect(shown.verdict).toBe('pass');
    expect(shown.expectations).toMatchObject([
      { verdict: 'not-judged', detail: expect.stringMatching(/^[\d.]+ ms to [\d.]+ ms$/) },
      { verdict: 'not-judged', detail: expect.stringMatching(/^[\d.]+ ms$/) },
      { verdict: 'not-judged', detail: 'no samples' },
    ]);
  });

  it('are inconclusive without samples, and not checked in a partial sweep', () => {
    expect(raft('{ recovery-time: { atMost: 1s } }').verdict).toBe('inconclusive');
    expect(raft('{ recovery-time: { atMost: 1s } }', { partial: true }).verdict).toBe('pass');
    const open = raft('{ operation-latency.p50: { atMost: 1us } }', { partial: true });
    expect([open.verdict, first(open)]).toEqual(['pass', { verdict: 'not-judged', firstSeed: expect.any(Number) }]);
  });

  it('fail in a partial sweep if one sample decides the bound', () => {
    for (const name of ['operation-latency', 'operation-latency.max']) {
      expect(raft(`{ ${name}: { atMost: 1us } }`, { partial: true }).verdict).toBe('fail');
      expect(raft(`{ ${name}: { atMost: 1h } }`, { partial: true }).verdict).toBe('pass');
    }
    expect(raft('{ operation-latency.min: { atLeast: 1h } }', { partial: true }).verdict).toBe('fail');
    expect(raft('{ operation-latency.max: { atLeast: 1h } }', { partial: true }).verdict).toBe('pass');
  });

  it('apply a bound on recovery-time to every fault, with 0 for one that interrupts nothing', () => {
    const bound = '{ recovery-time: { atMost: 1us } }';
    const hits = (target: string) => raft(bound, { partial: true, faults: `faults: [{ at: 1s, crash: ${target} }]\n` });
    expect(hits('follower').verdict).toBe('pass');
    expect(hits('leader').verdict).toBe('fail');
  });

  it('that are censored by the end of the run meet no upper bound, and fail one that they have exceeded', () => {
    const faults = 'faults: [{ at: 1s, crash: [n1, n2], for: forever }]\n';
    const result = raft('{ recovery-time.min: { atMost: 1h } }', { faults });
    expect(result.verdict).toBe('inconclusive');
    expect(raft('{ recovery-time.min: { atMost: 500ms } }', { faults }).verdict).toBe('fail');
    expect(result.metrics['recovery-time']).toMatchObject({ count: 3, censored: 3 });
    expect(result.expectations[0]!.detail).toContain('at least 2 s (3 of 3 samples are unfinished)');
  });
});

describe('eventually', () => {
  const raft = (expectation: string, faults: string) => {
    const text = `nodes: 3\nclients: { count: 2, rate: 20/s }\nrun: { for: 3s, settle: 2s }\nfaults: [${faults}]\n`;
    const scenario = scenarioOf(`${text}expect: { always: [], eventually: [${expectation}] }\n`);
    const all = new Sweep(scenario, { seedsArePartial: false });
    for (const seed of [1, 2, 3]) all.add(runSeed(scenario, seed).result);
    return all.finish();
  };

  it('is measured from settle, and reports the slowest seed', () => {
    const result = raft('{ progress: true, within: 1s, after: settle }', '{ at: 2s, crash: leader }');
    expect(result.verdict).toBe('pass');
    expect(result.expectations[0]!.detail).toMatch(/^slowest \d+(\.\d+)? ms, seed [123]$/);
  });

  it('fails if a bound is missed, and reports the unmet condition', () => {
    // Two of the three nodes are down before the pause, so all clients are already waiting.
    const faults = '{ at: 1s, crash: [n1, n2], for: 1500ms }, { at: 1200ms, pause: n3, for: 10ms }';
    const result = raft('{ progress: true, within: 500ms, after: pause }', faults);
    expect(result.verdict).toBe('fail');
    const [violation] = [...result.runs][0]!.violations;
    expect(violation).toMatchObject({ property: 'progress', kind: 'liveness', atUs: 1_700_000 });
    expect(violation!.message).toContain('not within 500 ms after the start of pause (1.200 s): no response since');
  });

  it('opens a window at each end of a fault on request', () => {
    const faults = '{ at: 1s, crash: leader, for: 100ms }, { at: 2s, crash: leader, for: 100ms }';
    const result = raft('{ progress: true, within: 800ms, after: crash.end }', faults);
    expect([...result.runs].map(({ eventually }) => eventually[0]!.length)).toEqual([2, 2, 2]);
  });

  it('is inconclusive if its window outlasts settle, unless it is met before then', () => {
    const faults = '{ at: 2s, crash: leader }';
    for (const property of ['progress', 'converged']) {
      expect(raft(`{ ${property}: true, within: 5s, after: settle }`, faults).verdict).toBe('pass');
    }
    const forEver = '{ at: 2s, crash: [n1, n2], for: forever }';
    const result = raft('{ progress: true, within: 5s, after: settle }', forEver);
    expect(result.verdict).toBe('inconclusive');
    expect(result.expectations[0]!.detail).toBe(
      "nothing to check: the run ended before the deadline of this check (0 of 3 deadlines met, 3 not reached). Increase 'run.settle'",
    );
  });

  it('detects a leader and convergence', () => {
    const faults = '{ at: 2s, isolate: leader }';
    expect(raft('{ leader: one, within: 1500ms, after: settle }', faults).verdict).toBe('pass');
    expect(raft('{ converged: true, within: 1500ms, after: settle }', faults).verdict).toBe('pass');
    expect(raft('{ converged: true, within: 1us, after: settle }', faults).verdict).toBe('fail');
  });
});
