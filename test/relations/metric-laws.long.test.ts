import { describe, expect, it } from 'vitest';
import { type Laws, lawsOf } from '../../src/core/metrics/laws.ts';
import type { Metric } from '../../src/core/metrics/metric.ts';
import { metricsOf } from '../../src/core/metrics/registry.ts';
import { intervalOf, unpairedDifference } from '../../src/core/metrics/statistics/difference.ts';
import type { ScenarioResult } from '../../src/core/runner/scenario-result.ts';
import { swept, systems } from './systems.ts';

/** The metrics that obey a law and have samples in all the results. */
function obeying(law: keyof Laws, ...results: readonly ScenarioResult[]): readonly Metric[] {
  return metricsOf({}).filter(
    ({ name }) => lawsOf(name)![law] === true && results.every(({ metrics }) => name in metrics),
  );
}

/** The worst finished sample of each seed, with a sign that makes higher values worse. */
function worstBySeed({ runs }: ScenarioResult, { name, moreIsBetter }: Metric): readonly number[] {
  const bySeed = [...runs].map(({ metrics }) => (metrics[name] ?? []).flatMap(({ value }) => value ?? []));
  return bySeed.filter(({ length }) => length > 0).map((all) => (moreIsBetter ? -Math.min(...all) : Math.max(...all)));
}

/** A bound that a value misses by a factor of two. */
function missedBound({ unit, moreIsBetter }: Metric, value: number) {
  const higher = unit === 'share' ? (1 + value) / 2 : 2 * value;
  const limit = moreIsBetter ? higher : value / 2;
  const text = {
    ms: `${limit.toFixed(3)}ms`,
    share: `${(100 * limit).toFixed(6)}%`,
    '1/s': `${limit.toFixed(6)}/s`,
    count: limit,
  };
  return { [moreIsBetter ? 'atLeast' : 'atMost']: text[unit] };
}

describe.each(systems)('$title', ({ use, fields, fault, key, other, slower, offered, timing }) => {
  it.each([
    ['the key node', (seconds: number) => [fault(key, seconds)]],
    ['a majority', (seconds: number) => [fault('majority', seconds)]],
    ['two nodes', (seconds: number) => [fault(key, 1), fault(other, seconds)]],
  ])("a time after a fault of %s leaves out the fault's length", (_, faults) => {
    const short = swept({ ...fields, faults: faults(2) }, 2);
    const long = swept({ ...fields, faults: faults(5) }, 2);
    for (const metric of obeying('faultLength', short, long)) {
      const growthUs = Math.max(0, ...worstBySeed(long, metric)) - Math.max(0, ...worstBySeed(short, metric));
      expect.soft(growthUs, metric.name).toBeLessThan(1_000_000);
    }
  });

  it('harmless faults do not turn a missed bound into a silent pass', () => {
    const faults = [fault(key, 2)];
    const before = swept({ ...fields, faults });
    const bounds = obeying('harmlessFault', before).flatMap((metric) =>
      (['p50', 'mean'] as const).flatMap((statistic) => {
        const value = before.metrics[metric.name]![statistic]!;
        // A rate without faults takes a later period if the first is too short, and more faults shorten that one.
        if (metric.name.endsWith('.without-faults')) return [];
        const isPerfect = metric.moreIsBetter ? value === 1 : value === 0;
        return isPerfect || !Number.isFinite(value)
          ? []
          : [[`${metric.name}.${statistic}`, missedBound(metric, value)]];
      }),
    );
    const harmless = { at: '7s', repeatEvery: '400ms', pause: other, for: '1ms' };
    const after = swept({ ...fields, faults: [...faults, harmless], expect: { metrics: Object.fromEntries(bounds) } });
    const warned = after.diagnostics.filter(({ severity }) => severity !== 'note').map(({ line }) => line);
    const silent = after.expectations.filter(
      ({ kind, verdict, line }) => kind === 'metric' && verdict === 'pass' && !warned.includes(line),
    );
    expect(bounds.length).toBeGreaterThan(0);
    expect(silent.map(({ name }) => name)).toEqual([]);
  });

  it('a rate without faults is that of a healthy run, and no rate exceeds the offered load', () => {
    const healthy = swept(fields, 4);
    const faulty = swept({ ...fields, faults: [fault(key, 0.15)] }, 4);
    for (const { name, unit, per } of obeying('rate', faulty)) {
      const mean = faulty.metrics[name]!.mean!;
      if (per === 'cluster') expect.soft(mean, name).toBeLessThan(1.05 * offered);
      if (!name.endsWith('.without-faults')) continue;
      // Overdrafts become more frequent as the balances diverge, so aborts need a healthy run of a similar length.
      const control = unit === 'share' ? swept({ ...fields, run: { for: '1s', settle: '1s' } }, 4) : healthy;
      const whole = control.metrics[name.replace('.without-faults', '')]!.mean!;
      // The mean latency of a whole run includes the wait for the first leader.
      const margin = { share: 0.1, ms: 0.4 * whole, '1/s': 0.1 * whole, count: 0 }[unit];
      expect.soft(Math.abs(mean - whole), name).toBeLessThanOrEqual(margin);
    }
  });

  it('a slower system has no better recovery figure beyond chance', () => {
    const scenario = { ...fields, faults: [fault(key, 2)] };
    const usual = swept(scenario, 5);
    const changes = [...slower.map((options) => ({ protocol: { use, ...options } })), { disk: { sync: '10ms' } }];
    for (const change of changes) {
      const slow = swept({ ...scenario, ...change }, 5);
      for (const metric of obeying('slowerSystem', usual, slow)) {
        const [before, after] = [worstBySeed(usual, metric), worstBySeed(slow, metric)];
        if (Math.min(before.length, after.length) < 2) continue;
        const { high } = intervalOf(unpairedDifference(before, after), 0.001);
        // A slow sync also delays the message that triggers the fault, while the timeouts are already running.
        const shiftUs = timing && 'disk' in change && metric.unit === 'ms' ? 10_000 : 0;
        expect.soft(high + shiftUs, `${metric.name} with ${JSON.stringify(change)}`).toBeGreaterThanOrEqual(0);
      }
    }
  });
});
