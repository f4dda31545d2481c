import { describe, expect, it } from 'vitest';
import type { Sample } from '../../../src/core/metrics/metric.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep, type SweepSettings } from '../../../src/core/runner/sweep/sweep.ts';
import { trialOf } from '../../../src/core/runner/threshold/trials.ts';
import { plainPainter } from '../../../src/report/painter.ts';
import { defaultReport } from '../../../src/report/terminal/default-report.ts';
import { scenarioOf, scenariosOf } from './scenario-of.ts';

const RUN = 'nodes: 3\nrun: { for: 1s }\n';
const { result: template } = runSeed(scenarioOf(RUN), 1);

const scenarioWith = (bounds: string, rest = '') => scenarioOf(`${RUN}${rest}expect: { metrics: { ${bounds} } }`);
const took = (ms: number): Sample => ({ value: ms * 1000, fault: null });
const seedsOf = (count: number, ...samples: Sample[]) => new Array<readonly Sample[]>(count).fill(samples);

/** Judges a sweep in which each seed has the given samples of two metrics. */
function swept(bounds: string, seeds: readonly (readonly Sample[])[], settings: Partial<SweepSettings> = {}) {
  const sweep = new Sweep(scenarioWith(bounds), { seedsArePartial: false, denyWarnings: true, ...settings });
  for (const [index, samples] of seeds.entries())
    sweep.add({ ...template, seed: index + 1, metrics: { 'election-time': samples, 'catch-up-time': samples } });
  const result = sweep.finish();
  const notes = result.diagnostics.filter(({ kind }) => kind === 'percentile-uncertain').map(({ message }) => message);
  return { result, verdict: result.verdict, notes, bound: result.expectations.find(({ kind }) => kind === 'metric')! };
}

describe('a bound on a percentile', () => {
  const BOUND = 'election-time.p99: { atMost: 450ms }';

  it('passes with a note if the seeds are too few, even if warnings are denied', () => {
    const { verdict, notes, bound } = swept(BOUND, seedsOf(20, took(300)));
    expect(verdict).toBe('pass');
    expect(notes).toEqual([
      '20 seeds are too few for 95 % confidence in the bound on election-time.p99, which may be anywhere from 300 ms upwards. Run about 299 seeds',
    ]);
    expect(bound.interval).toEqual({
      confidence: 0.95,
      low: 300,
      high: null,
      effectiveSeeds: 20,
      isDecisive: false,
      seedsNeeded: 299,
    });
  });

  it('fails with the note if one unlucky seed may be the cause', () => {
    const { verdict, notes } = swept(BOUND, [...seedsOf(19, took(300)), [took(500)]]);
    expect([verdict, notes.length]).toEqual(['fail', 1]);
  });

  it('has no note if the interval decides it, or if it is on an extreme or a mean', () => {
    expect(swept(BOUND, seedsOf(299, took(300))).notes).toEqual([]);
    expect(swept(BOUND, seedsOf(2, took(500))).notes).toEqual([]);
    for (const stat of ['p100', 'max', 'mean'])
      expect(swept(`election-time.${stat}: { atMost: 450ms }`, seedsOf(2, took(300))).notes).toEqual([]);
  });

  it('needs more seeds if only some have samples', () => {
    const { interval } = swept(BOUND, [...seedsOf(10, took(300), took(310)), ...seedsOf(10)]).bound;
    expect(interval).toMatchObject({ effectiveSeeds: 10, seedsNeeded: 598 });
  });

  it('gives no number of seeds if the percentile lies on the bound', () => {
    const seeds = [...seedsOf(10, took(300)), ...seedsOf(10, took(500))];
    expect(swept('election-time.p50: { atMost: 450ms }', seeds).notes[0]).toMatch(
      /300 ms to 500 ms. These samples do not show how many seeds are needed. Run more seeds/,
    );
  });

  it('shares one note with the other bounds, and with the other rows of a table', () => {
    const { notes, result } = swept(`${BOUND}, catch-up-time.p90: { atMost: 1s }`, seedsOf(3, took(300)));
    expect(notes).toEqual([expect.stringMatching(/election-time.p99, catch-up-time.p90. Run about 299 seeds$/)]);
    const report = defaultReport([result, result, result], { painter: plainPainter, columns: 200 });
    expect(report.match(/.*too few.*/g)).toEqual([expect.stringMatching(/in 3 results.*about 299 seeds$/)]);
  });
});

describe('a bound with confidence', () => {
  const BOUND = 'election-time.p95: { atMost: 450ms, confidence: 95% }';
  const unfinished = (observedMs: number): Sample => ({ value: null, fault: null, observedUs: observedMs * 1000 });

  it.each([
    ['58 good seeds', seedsOf(58, took(300)), 'inconclusive'],
    ['59 good seeds', seedsOf(59, took(300)), 'pass'],
    ['58 good seeds with many samples', seedsOf(58, took(300), took(310), took(320)), 'inconclusive'],
    ['2 bad seeds of 20', [...seedsOf(18, took(300)), ...seedsOf(2, took(500))], 'inconclusive'],
    ['4 bad seeds of 20', [...seedsOf(16, took(300)), ...seedsOf(4, took(500))], 'fail'],
    ['1 unfinished seed of 59', [...seedsOf(58, took(300)), [unfinished(100)]], 'inconclusive'],
    ['1 unfinished seed of 93', [...seedsOf(92, took(300)), [unfinished(100)]], 'pass'],
    ['seeds that are unfinished beyond the bound', seedsOf(5, unfinished(500)), 'fail'],
    ['seeds that are unfinished within the bound', seedsOf(5, unfinished(100)), 'inconclusive'],
  ])('judges %s', (_, seeds, expected) => {
    const { verdict, notes } = swept(BOUND, seeds);
    expect([verdict, notes]).toEqual([expected, []]);
  });

  it('applies its own level to a lower bound', () => {
    const lower = 'election-time.p5: { atLeast: 100ms, confidence: 99% }';
    expect(swept(lower, seedsOf(89, took(300))).bound.detail).toBe(
      '300 ms, but 89 seeds are too few for 99 % confidence: it may be anywhere up to 300 ms. Run about 90 seeds',
    );
    expect(swept(lower, seedsOf(90, took(300))).verdict).toBe('pass');
  });

  it('shows only its figure in a table of variants, and the reason once', () => {
    const { result } = swept(BOUND, seedsOf(20, took(300)));
    const text = `scenario: test\nprotocol: raft\nvariants: { a: {}, b: { nodes: 3 } }\nexpect: { metrics: { ${BOUND} } }`;
    const variants = scenariosOf(text).map((scenario) => ({ ...result, scenario }));
    const report = defaultReport(variants, { painter: plainPainter, columns: 200 });
    expect(report.match(/.*too few.*/g)).toEqual([expect.stringMatching(/in 2 results.*about 59 seeds$/)]);
    expect(report).toMatch(/◌ 300 ms(?!,)/);
  });

  it('is left to the merge in a shard', () => {
    const { verdict, bound } = swept(BOUND, seedsOf(30, took(300)), { seedsArePartial: true });
    expect([verdict, bound.verdict]).toEqual(['pass', 'not-judged']);
  });

  it('keeps a value of a search from passing', () => {
    const { find } = scenarioWith(BOUND, 'find: { smallest: nodes, in: 3..5 }\n');
    const trial = trialOf(find!, 3, swept(BOUND, seedsOf(20, took(300))).result, '');
    expect(trial).toMatchObject({ passes: false, verdict: 'inconclusive', cause: 'election-time.p95' });
    expect(trial.reason).toMatch(/; about 59 seeds would decide$/);
  });

  it.each([
    ['election-time.mean: { atMost: 1s, confidence: 95% }', "such as 'election-time.p99'"],
    ['election-time.p100: { atMost: 1s, confidence: 95% }', 'needs a percentile'],
    ['availability: { atLeast: 90%, confidence: 95% }', "such as 'availability.p1'"],
    ['election-time.p99: { confidence: 95% }', 'needs a bound'],
    ['election-time.p99: { atMost: 1s, confidence: 100% }', 'below 100%'],
    ['election-time.p99: { atMost: 1s, confidence: 50% }', 'above 50%'],
  ])('refuses %s', (bound, message) => {
    expect(() => scenarioWith(bound)).toThrow(message);
  });
});
