import { describe, expect, it } from 'vitest';
import { countBetween, faultRateSamples } from '../../../src/core/metrics/availability/fault-rates.ts';
import type { MeasuredRun } from '../../../src/core/metrics/metric.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { defaultReport, plainPainter } from '../../../src/report/index.ts';
import { scenariosOf } from '../runner/scenario-of.ts';
import { episode } from './runs.ts';

describe('a rate during faults', () => {
  it('has one sample per permanent fault, and takes its baseline from the time before the first fault', () => {
    const times = [5, 10, 15, 25, 26, 29, 30, 60, 95, 100, 110];
    const spans = [
      [10, 30],
      [20, 25],
      [50, 50],
      [90, null],
    ] as const;
    const episodes = spans.map(([startUs, endUs], id) => episode({ id, startUs, endUs }));
    const run = { episodes, settleStartUs: 100, service: {} } as unknown as MeasuredRun;
    expect(faultRateSamples('x', run, (from, until) => [countBetween(times, from, until), until - from])).toEqual({
      'x.during-fault': [
        { fault: 0, value: 5 / 20 },
        { fault: 1, value: 0 },
        { fault: 3, value: 1 / 10 },
      ],
      'x.without-faults': [{ fault: null, value: 1 / 10 }],
    });
  });
});

describe('aborts by reason', () => {
  const [scenario] = scenariosOf(`scenario: aborts
protocol: { use: two-phase-commit, voteYes: 95% }
run: { for: 2500ms, settle: 500ms, seeds: 1..1 }
faults: [{ at: 500ms, isolate: participant1, for: 700ms }, { at: 1800ms, restart: participant2 }]`);
  const { result } = runSeed(scenario!, 1);
  const rateOf = (name: string) => result.metrics[name]![0]!.value!;

  it('add up to the abort rate', () => {
    const parts = ['voted-no', 'lock-timeout', 'vote-timeout', 'restart'].map((each) => rateOf(`abort-rate.${each}`));
    expect(parts.every((part) => part > 0)).toBe(true);
    expect(parts.reduce((a, b) => a + b)).toBeCloseTo(rateOf('abort-rate'), 12);
  });

  it('are reported, with the rate during the fault', () => {
    const sweep = new Sweep(scenario!, { seedsArePartial: false });
    sweep.add(result);
    const text = defaultReport([sweep.finish()], { painter: plainPainter, verbose: true, columns: 80 });
    expect(text).toMatch(
      /during isolation of participant1 +mean +without faults\n +abort-rate per transaction +[\d.]+ % +[\d.]+ %/,
    );
    expect(text).toContain('abort-rate.vote-timeout');
    expect(defaultReport([sweep.finish()], { painter: plainPainter, columns: 80 })).not.toContain('abort-rate.other');
  });
});

it('reports the latency during a partition that raises it, and names the groups', () => {
  const [scenario] = scenariosOf(`scenario: minority
protocol: raft
run: { for: 1500ms, settle: 500ms, seeds: 1..1 }
faults: [{ at: 800ms, partition: [[leader, { any: 1 }], all], for: 400ms }]`);
  const sweep = new Sweep(scenario!, { seedsArePartial: false });
  sweep.add(runSeed(scenario!, 1).result);
  const text = defaultReport([sweep.finish()], { painter: plainPainter, verbose: true, columns: 80 });
  expect(text).toContain('during partition the leader and a random node | the remaining nodes');
  expect(text).toMatch(/operation-latency +\d{3} ms +[\d.]+ ms/);
  expect(text).toMatch(/leader-changes +1/);
});
