import { describe, expect, it } from 'vitest';
import { pooledDifference } from '../../../src/core/metrics/statistics/difference.ts';
import type { ReportedScenario } from '../../../src/report/results/reported-scenario.ts';
import { compareScenarios, scenariosInDoubt } from '../../../src/tools/compare/compare.ts';
import { furtherSeedsOf } from '../../../src/tools/compare/doubts.ts';
import { range, reported, waits } from './reports.ts';

const tolerance = () => 0.1;
const compared = (before: ReportedScenario, after: ReportedScenario) => compareScenarios([before], [after], tolerance);

/** Repeats five times from 200 to 400 ms. Another step changes their order, as other random draws would. */
const timeOf = (seed: number, step: number) => 200 + 50 * ((seed * step) % 5);

function recoveries(factor: number, step: number, seeds = range(20), name = 'recovery-time'): ReportedScenario {
  const definition = { units: { [name]: 'ms' }, moreIsBetter: { [name]: false } } as const;
  return reported(definition, (seed) => ({ samples: { [name]: [factor * timeOf(seed, step)] } }), seeds);
}

const withFurther = (own: ReportedScenario, { runs }: ReportedScenario) => ({ ...own, furtherRuns: runs });

it("computes Student's t-test", () => {
  // The sums of squares are 2 and 20, so the pooled variance is 22 / 5.
  const { estimate, standardError, degrees } = pooledDifference([1, 2, 3], [2, 4, 6, 8]);
  expect([estimate, degrees]).toEqual([3, 5]);
  expect(standardError).toBeCloseTo(Math.sqrt(4.4 * (1 / 3 + 1 / 4)));
});

describe('a main figure that exceeds its tolerance', () => {
  const before = recoveries(1, 1);

  it.each([
    [1.05, 'pass', undefined],
    [1.12, 'pass', 'within-noise'],
    [1.2, 'inconclusive', 'undecided'],
    [1.5, 'fail', undefined],
  ])('by the factor %d gives %s', (factor, verdict, doubt) => {
    const after = recoveries(factor, 4);
    const comparison = compared(before, after);
    expect([comparison.verdict, comparison.scenarios[0]!.metrics[0]!.doubt]).toEqual([verdict, doubt]);
    expect(scenariosInDoubt([before], [after], tolerance, comparison)).toEqual(doubt ? [after] : []);
  });

  it.each([
    [1.2, 'fail'],
    [1, 'pass'],
  ])('is decided by further seeds with the factor %d', (factor, verdict) => {
    const after = withFurther(recoveries(1.2, 4), recoveries(factor, 4, range(60, 21)));
    expect(compared(before, after).scenarios).toMatchObject([{ verdict, furtherSeeds: 60 }]);
  });

  it('fails if a further seed violates a property', () => {
    const further = reported({}, () => ({ violated: ['linearizable'] }), [21]);
    const [scenario] = compared(before, withFurther(recoveries(1.12, 4), further)).scenarios;
    expect(scenario).toMatchObject({ verdict: 'fail', remarks: [{ replay: expect.stringContaining('--seed 21') }] });
  });

  it('passes if it is a minor metric', () => {
    const minor = (factor: number, step: number) => recoveries(factor, step, range(20), 'election-time');
    expect(compared(minor(1, 1), minor(1.2, 4)).verdict).toBe('pass');
  });
});

it('takes the further seeds from beyond the highest one', () => {
  expect(furtherSeedsOf(reported({}, undefined, [3, 40]))).toEqual({ first: 41, last: 46 });
});

describe('a metric that five of twenty seeds have', () => {
  const rare = (values: readonly number[], first: number, hash: string, otherHash = hash): ReportedScenario => {
    const scenario = waits((seed) => (seed < first ? [] : values.slice(seed - first, seed - first + 1)), {}, range(20));
    return {
      ...scenario,
      runs: scenario.runs.map((run) => ({ ...run, hash: run.samples.wait!.length > 0 ? hash : otherHash })),
    };
  };
  const before = rare([80, 100, 120, 90, 140], 1, 'old');

  it.each([
    ['moves as other random draws would move it', rare([130, 90, 170, 110], 9, 'new'), 'pass'],
    ['moves as much while the other seeds are unchanged', rare([130, 90, 170, 110], 1, 'new', 'old'), 'inconclusive'],
    ['triples', rare([300, 280, 390, 330], 9, 'new'), 'inconclusive'],
    ['now occurs in nearly every seed', rare(Array(19).fill(100), 1, 'new'), 'inconclusive'],
  ])('and that %s', (_, after, verdict) => {
    expect(compared(before, after).verdict).toBe(verdict);
  });
});

it('does not let a count fall by more than 100 %', () => {
  const counts = (of: (seed: number) => number) => waits((seed) => [of(seed)], { units: { wait: 'count' } });
  const { scenarios } = compared(
    counts((seed) => Number(seed === 1)),
    counts((seed) => Number(seed === 2)),
  );
  expect(scenarios[0]!.metrics[0]!.change.low).toBe(-1);
});

it.each([
  [0.5, 1.5, undefined],
  [50, 150, [1]],
])('calls a seed that grows from %d to %d ms much worse only if that is noticeable', (usual, grown, worseSeeds) => {
  const { scenarios } = compared(
    waits(() => [usual]),
    waits((seed) => [seed === 1 ? grown : usual]),
  );
  expect(scenarios[0]!.worseSeeds).toEqual(worseSeeds);
});

describe('twice as many heartbeats', () => {
  const [total, part] = ['messages-per-operation', 'heartbeats-per-operation'];
  const costs = (messages: number, heartbeats: number) =>
    reported(
      { units: { [total]: 'count', [part]: 'count' }, moreIsBetter: { [total]: false, [part]: false } },
      (seed) => ({ samples: { [total]: [messages + seed / 100], [part]: [heartbeats + seed / 100] } }),
    );

  it.each([
    [6.1, 0.1, 'pass'],
    [7, 0.1, 'fail'],
    [6.1, 0.05, 'fail'],
  ])(
    'with %d instead of 6 messages in all, and a tolerance of %d for heartbeats, give %s',
    (messages, own, verdict) => {
      const toleranceOf = (name: string) => (name === part ? own : 0.1);
      expect(compareScenarios([costs(6, 1)], [costs(messages, 2)], toleranceOf).verdict).toBe(verdict);
    },
  );
});
