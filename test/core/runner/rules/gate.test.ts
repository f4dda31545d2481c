import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { Sweep } from '../../../../src/core/runner/sweep/sweep.ts';
import { reportDocument } from '../../../../src/report/reporters/json-report.ts';
import { compare } from '../../../../src/tools/compare/node/index.ts';
import { sized } from '../../../size.ts';
import { scenarioOf } from '../scenario-of.ts';

interface Report {
  readonly scenarios: readonly {
    readonly expectations: { name: string; verdict: string }[];
    readonly metrics: Record<string, unknown>;
    readonly runs: { metrics: Record<string, unknown[]>; latency: unknown }[];
  }[];
}

const scenario = scenarioOf(`nodes: 3
clients: { count: 1, rate: 20/s }
run: { for: 500ms, settle: 300ms }
expect: { never: [torn-write], metrics: { availability: { atLeast: 1% } } }`);
const sweep = new Sweep(scenario, { seedsArePartial: false });
for (let seed = 1; seed <= 10; seed += 1) sweep.add(runSeed(scenario, seed).result);
const baseline = reportDocument([sweep.finish()], { version: 'test' }) as unknown as Report;

async function verdictAfter(change: (scenario: Report['scenarios'][number]) => void, before = baseline) {
  const changed = structuredClone(before);
  change(changed.scenarios[0]!);
  return (await compare(before, changed)).verdict;
}

it('passes an unchanged report', async () => {
  expect(await verdictAfter(() => {})).toBe('pass');
});

it('is inconclusive if any check or metric of the baseline is removed or loses its evidence', async () => {
  const { expectations, metrics } = baseline.scenarios[0]!;
  const checks = expectations.filter(({ verdict }) => verdict === 'pass').map(({ name }) => ({ check: name }));
  // A part of the latency is compared only if the scenario lists it.
  const compared = Object.keys(metrics).filter((metric) => !metric.startsWith('operation-latency.'));
  const items = fc.subarray<{ check?: string; metric?: string }>(
    [...checks, ...compared.map((metric) => ({ metric }))],
    { minLength: 1, maxLength: 2 },
  );
  const rule = fc.property(items, fc.boolean(), async (removed, leavesEntry) => {
    const verdict = await verdictAfter((report) => {
      for (const { check, metric = '' } of removed) {
        const index = report.expectations.findIndex(({ name }) => name === check);
        if (index >= 0 && leavesEntry) report.expectations[index]!.verdict = 'not-judged';
        else if (index >= 0) report.expectations.splice(index, 1);
        if (!leavesEntry) delete report.metrics[metric];
        for (const run of report.runs) {
          run.metrics[metric] = [];
          if (metric === 'operation-latency') run.latency = null;
        }
      }
    });
    expect(verdict).toBe('inconclusive');
  });
  await fc.assert(rule, { seed: 56, numRuns: sized(60, 1000) });
});

it.each([
  [1, 0.999, 'fail'],
  [0.99, 0.9891, 'pass'],
  [0.99, 0.988, 'fail'],
  [0.5, 0.46, 'pass'],
])('applies the tolerance to the error rate when availability falls from %d to %d', async (before, after, verdict) => {
  const setTo = (value: number) => (report: Report['scenarios'][number]) => {
    for (const run of report.runs) run.metrics['availability'] = [{ value, fault: null }];
  };
  const earlier = structuredClone(baseline);
  setTo(before)(earlier.scenarios[0]!);
  expect(await verdictAfter(setTo(after), earlier)).toBe(verdict);
});
