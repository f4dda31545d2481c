import { describe, expect, it } from 'vitest';
import type { ExpectationResult } from '../../../src/core/runner/scenario-result.ts';
import type { ReportedScenario } from '../../../src/report/results/reported-scenario.ts';
import { compareScenarios } from '../../../src/tools/compare/compare.ts';
import { comparisonReport } from '../../../src/tools/compare/report/report.ts';
import { legendOf } from '../../../src/tools/compare/report/words.ts';
import { chanceOfOnlyNew } from '../../../src/tools/compare/slow-seeds.ts';
import { range, reported, waits } from './reports.ts';

type Side = ReportedScenario | null;

function compared(before: Side, after: Side, slowTolerance = 0.1) {
  const tolerance = (name: string) => (name.endsWith('.slow-seeds') ? slowTolerance : 0.1);
  return compareScenarios(before ? [before] : [], after ? [after] : [], tolerance).scenarios[0]!;
}

const remarksOn = (...args: Parameters<typeof compared>) =>
  compared(...args).remarks.map(({ severity, message }) => `${severity}: ${message}`);

const passing = reported();
const withSeeds = (count: number, fields = {}) => reported(fields, undefined, range(count));

function checking(...checks: Partial<ExpectationResult>[]): ReportedScenario {
  const usual = { kind: 'always', name: 'safe', verdict: 'pass', detail: '', firstSeed: null, line: null } as const;
  const verdict = checks.some((check) => check.verdict === 'fail') ? 'fail' : 'pass';
  return reported({ verdict, expectations: checks.map((check) => ({ ...usual, ...check })) });
}

function failing(property: string, cause?: string, expected = false): ReportedScenario {
  const run = {
    violated: [property],
    findings: [cause ?? property],
    causes: cause ? [{ property, cause, expected }] : [],
  };
  return reported({ verdict: 'fail' }, (seed) => (seed === 7 ? run : {}));
}

const OLD = 'note: the scenario fails, but it also failed in the baseline';
const ADDED = 'note: the scenario is not in the baseline, so its metrics were not compared';
const LOST = 'inconclusive: checked only in the baseline: safe';
const FEW = 'has 9 seeds; comparing metrics requires at least 10';

it.each<[string, Side, Side, ...string[]]>([
  ['no change', passing, passing],
  ['a removed scenario', passing, null, 'inconclusive: missing from the new report'],
  ['an added scenario', null, passing, ADDED],
  ['an added regression case', null, withSeeds(1, { kept: true })],
  [
    'an inconclusive result',
    passing,
    reported({ verdict: 'inconclusive' }),
    'inconclusive: inconclusive in the new report',
  ],
  ['missing seeds', passing, reported({ plannedSeeds: 12 }), 'inconclusive: 2 seeds did not run'],
  ['a small baseline', withSeeds(9), waits(() => [1]), `inconclusive: the baseline ${FEW}`],
  ['two small reports', withSeeds(9), withSeeds(9), `inconclusive: the new report ${FEW}`],
  [
    'an edit',
    reported({ hash: 'a' }),
    reported({ hash: 'b' }),
    'note: the scenario or its flags changed since the baseline',
  ],
  ['equal hashes', reported({ hash: 'a' }), reported({ hash: 'a' })],
  ['an old report without a hash', passing, reported({ hash: 'a' })],
  ['a new report without a hash', reported({ hash: 'a' }), passing],
  ['a fix', failing('safe'), passing, 'note: no longer fails'],
  ['an old failure', failing('safe'), failing('safe'), OLD],
  ['another failure', failing('live'), failing('safe'), 'fail: new failure: safe'],
  ['an added failure', null, failing('safe'), 'fail: new failure: safe', ADDED],
  ['a denied warning', passing, reported({ verdict: 'fail' }), 'fail: new failure'],
  ['a failed expectation', checking({}), checking({ verdict: 'fail' }), 'fail: new failure: safe'],
  ['another cause', failing('safe', 'case 1'), failing('safe', 'case 2'), 'fail: new failure: case 2'],
  ['an expected cause', failing('safe', 'one'), failing('safe', 'two', true), OLD],
  ['a first cause', failing('safe'), failing('safe', 'two'), OLD],
  ['a moved exception', failing('exception', 'at a.js:10'), failing('exception', 'at a.js:12'), OLD],
  ['a renamed check', checking({}), checking({ name: 'other' }), LOST],
  ['a check of another kind', checking({}), checking({ kind: 'violated' }), LOST],
  ['one check instead of two', checking({}, {}), checking({}), LOST],
  ['the loss of the first check', checking({}, { name: 'b' }), checking({ name: 'b' }), LOST],
  ['a removed failing check', checking({ verdict: 'fail' }), passing, 'note: no longer fails', LOST],
  ['a removed idle check', checking({ verdict: 'not-judged' }), passing],
  ['a kept check', checking({ examined: {} }), checking({})],
  ['a check that is now idle', checking({ examined: {} }), checking({ verdict: 'not-judged' }), LOST],
  ['a bound that is now idle', checking({ kind: 'metric' }), checking({ kind: 'metric', verdict: 'not-judged' }), LOST],
  ['a check that may have been idle', checking({}), checking({ verdict: 'not-judged' })],
  [
    'a test that no longer finishes',
    reported({ mainFunctions: { a: 1, b: 1, c: 0 } }),
    reported({ mainFunctions: { a: 1 } }),
    'inconclusive: checked only in the baseline: the main function of b',
  ],
  [
    'a vanished metric',
    waits(() => [1]),
    passing,
    'inconclusive: measured in the baseline, but in too few seeds of the new report: wait',
  ],
  [
    'an unused metric',
    waits(() => []),
    passing,
    'note: skipped, because fewer than 10 seeds have a value in both reports: wait',
  ],
  [
    'a revised metric',
    waits(() => [1]),
    waits(() => [1], { metricRevisions: { wait: 2 } }),
    'inconclusive: not compared, because the definitions differ: wait. Record a new baseline',
  ],
])('remarks on %s', (_, before, after, ...expected) => {
  expect(remarksOn(before, after)).toEqual(expected);
});

it('names a seed that has the new cause', () => {
  const { remarks } = compared(failing('safe', 'one'), failing('safe', 'two'));
  expect(remarks[0]!.replay).toBe('npx splitbrain replay a.yaml --seed 7');
});

it('matches scenarios by name and variant, and prefers the same file', () => {
  const baseline = [
    withSeeds(1, { name: 'b' }),
    withSeeds(2, { variant: 'v' }),
    withSeeds(3),
    withSeeds(4, { file: 'old.yaml' }),
  ];
  const { scenarios, confidence } = compareScenarios(baseline, [reported({ file: 'new.yaml' }), passing], () => 0);
  expect(scenarios.map(({ before }) => before?.seeds)).toEqual([4, 3, 1, 2]);
  expect(confidence).toBe(0.99);
});

describe('a single seed', () => {
  it.each([
    ['ms', false, 100, 200, []],
    ['ms', false, 100, 201, ['warning']],
    ['ms', false, 0, 1, []],
    ['ms', false, 0, 20, ['note']],
    ['count', false, 100, 201, ['note']],
    ['1/s', true, 100, 50, []],
    ['1/s', true, 100, 49, ['note']],
    ['share', true, 0.75, 0.5, []],
    ['share', true, 0.75, 0.49, ['note']],
  ] as const)('in %s (more is better: %s) that goes from %d to %d gets %j', (unit, isMore, usual, worst, expected) => {
    const fields = { units: { wait: unit }, moreIsBetter: { wait: isMore } };
    const after = waits((seed) => (seed === 11 ? [] : seed === 3 ? [usual, null, worst] : [usual]), fields, range(11));
    const { remarks, worseSeeds } = compared(
      waits(() => [usual], fields),
      after,
    );
    expect(remarks.map(({ severity }) => severity)).toEqual(expected);
    expect(worseSeeds).toEqual(expected.length === 0 ? undefined : [3]);
  });
});

describe('much worse seeds', () => {
  /** 100 seeds, in which both metrics are 100 unless a list gives another value. */
  function having(wait: number[], sent: number[] = [], name = 'a') {
    const fields = { name, units: { wait: 'ms', sent: 'count' }, moreIsBetter: { wait: false, sent: false } } as const;
    const runOf = (seed: number) => ({ samples: { wait: [wait[seed - 1] ?? 100], sent: [sent[seed - 1] ?? 100] } });
    return reported(fields, runOf, range(100));
  }
  const usual = having([]);
  const tripled = (count: number) => range(count).map(() => 300);

  it('are listed from the worst, each with the metric that moved most', () => {
    const worse = 'is much worse than any seed of the baseline';
    expect(remarksOn(usual, having([300, 700, 100, 300], [100, 100, 400, 900, 800]))).toEqual([
      `warning: seed 4 ${worse}: sent is 900, against 100 at worst (also wait)`,
      `note: seed 5 ${worse}: sent is 800, against 100 at worst`,
      `warning: seed 2 ${worse}: wait is 700 ms, against 100 ms at worst`,
      expect.stringMatching(/^warning: other seeds that are much worse: 1\D+3$/),
    ]);
  });

  it('get no remark beside a regression of a mean', () => {
    expect(compared(usual, having([300], tripled(100)))).toMatchObject({
      verdict: 'fail',
      remarks: [],
      worseSeeds: [1],
    });
  });

  it('are named wherever they are counted, and a failed scenario is not also counted as inconclusive', () => {
    const comparison = compareScenarios([usual], [having([300], tripled(100))], () => 0.1);
    const remarks = [{ severity: 'inconclusive', message: 'checked only in the baseline', replay: null }] as const;
    const report = comparisonReport({ ...comparison, scenarios: [{ ...comparison.scenarios[0]!, remarks }] });
    const { summary, scenarios } = report.page!();
    expect(summary).toBe('1 scenario against the baseline: 1 regression; 1 seed much worse');
    expect(scenarios[0]!.worstSeed.at(-1)).toBe('Seeds that are much worse than any seed of the baseline: 1');
  });

  it.each([
    [1, 0, 1.9, 'pass', 'warning'],
    [6, 6, 1.9, 'fail', 'warning'],
    [6, 0, 2, 'pass', 'note'],
    [0, 6, 0.1, 'pass', 'note'],
  ])('%i in a time and %i in a count, with the tolerance %d: %s', (slow, costly, tolerance, expected, severity) => {
    const { verdict, remarks } = compared(usual, having(tripled(slow), tripled(costly)), tolerance);
    expect([verdict, remarks[0]!.severity]).toEqual([expected, severity]);
  });

  it('are a metric, whose p-value is corrected for the scenarios that changed', () => {
    const baseline = ['a', 'b', 'c'].map((name) => having([], [], name));
    const current = [having(tripled(8)), having([101], [], 'b'), baseline[2]!];
    expect(compareScenarios(baseline, current, () => 0.1).scenarios[0]!.metrics.at(-1)).toMatchObject({
      name: 'wait.slow-seeds',
      moreIsBetter: false,
      change: { estimate: 0.08 },
      pValue: 2 * chanceOfOnlyNew(8, 100, 100),
    });
  });

  it('fail if warnings are denied', () => {
    expect(compareScenarios([usual], [having([300])], () => 0.1, true).verdict).toBe('fail');
  });
});

it.each([
  ['rounds a tolerance that it has derived', 0.1, 17 / 30, 'tolerance 4.3%'],
  ['prints a tolerance as the user gave it', 0.02125, 0, 'tolerance 2.125%'],
])('the report of a comparison %s', (_, tolerance, dictated, expected) => {
  const sideOf = (value: number) => waits(() => [value], { dictated: { wait: dictated } });
  const comparison = compareScenarios([sideOf(100)], [sideOf(150)], () => tolerance);
  const { message } = comparisonReport(comparison).suites[0]!.cases.find(({ name }) => name === 'wait')!;
  expect(message.split(', ').at(-1)).toBe(expected);
});

it('says that metrics have not changed only if it has compared some', () => {
  const legendFor = (seeds: number) => {
    const sweep = (waitMs: number) => waits((seed) => [waitMs + seed], {}, range(seeds));
    return legendOf(compareScenarios([sweep(100)], [sweep(300)], () => 0.1));
  };
  expect(legendFor(8)).not.toContain('no significant change');
  expect(legendFor(20)).toContain('no significant change');
});
