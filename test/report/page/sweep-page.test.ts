// The HTML report shows the terminal's figures and counterexample, and keeps a sweep's failure apart from a seed's.
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { ScenarioResult } from '../../../src/core/runner/scenario-result.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import type { FailureDetail } from '../../../src/report/failure.ts';
import { defaultReport, plainPainter } from '../../../src/report/index.ts';
import { sweepPage } from '../../../src/report/page/sweep-page.ts';
import type { ReportContext } from '../../../src/report/reporters/reporter.ts';
import { scenariosOf } from '../../core/runner/scenario-of.ts';
import { reportOfSeed } from '../counterexample/reports.ts';

const SEEDS = [1, 2, 3];
const crash = {
  scenario: 'crash',
  protocol: 'raft',
  nodes: 3,
  clients: { count: 2, rate: '10/s' },
  run: { for: '2s', settle: '1s' },
  faults: [{ at: '1s', crash: 'leader' }],
};

function swept(fields: object): ScenarioResult {
  const [scenario] = scenariosOf(JSON.stringify({ ...crash, ...fields }));
  const sweep = new Sweep({ ...scenario!, file: 'crash.yaml' }, { seedsArePartial: false });
  for (const seed of SEEDS) sweep.add(runSeed(scenario!, seed).result);
  return sweep.finish();
}

function pageOf(result: ScenarioResult, detail: FailureDetail | null = null) {
  const origin = {
    source: { file: 'crash.yaml', text: '', protocol: null, isPlayable: true },
    choice: { variant: null, bug: null, overrides: [], strict: false },
  };
  const context: Partial<ReportContext> = { failureOf: () => detail, player: { page: '', originOf: () => origin } };
  return sweepPage([result], context as ReportContext).scenarios[0]!;
}

describe('the page of a sweep that misses a bound', () => {
  const result = swept({ expect: { metrics: { 'recovery-time.max': { atMost: '50ms' } } } });
  const page = pageOf(result);

  it('shows no seed as failed', () => {
    expect(page).toMatchObject({ verdict: 'fail', failedSeeds: 0, seeds: '3 of 3 beyond a bound' });
    expect(page.failure!.violation).toBeNull();
  });

  it("has the terminal's figures, and no percentile for which the samples are too few", () => {
    const text = defaultReport([result], { painter: plainPainter, columns: 200 });
    const [table] = page.figures.tables;
    expect(table!.headings).toEqual(['p50', 'max']);
    const printed = [...text.matchAll(/^ {2}(\S+) .* ([\d.]+) +([\d.]+) (m?s)$/gm)];
    expect(table!.rows.map(({ name, cells }) => [name, ...cells.map(({ text }) => text)])).toEqual(
      printed.map(([, name, median, most, unit]) => [name, `${median} ${unit}`, `${most} ${unit}`]),
    );
    expect(page.figures.service).not.toEqual([]);
    for (const { name, value } of page.figures.service) expect(text).toContain(`${name} ${value}`);
  });

  it('draws every recovery time, and marks the bound', () => {
    const { name, bins, bounds } = page.figures.distributions[0]!;
    expect(name).toBe('recovery-time');
    expect(bins.reduce((sum, { count }) => sum + count, 0)).toBe(SEEDS.length);
    expect(bounds).toMatchObject([{ verdict: 'fail', limits: [{ us: 50_000, isUpper: true }] }]);
  });
});

describe('the page of a sweep that fails only because an expected violation does not occur', () => {
  const metrics = { 'recovery-time.min': { atMost: '5s' }, 'leader-changes.max': { atLeast: 1 } };
  const page = pageOf(swept({ expect: { metrics, violated: ['linearizable'] } }));

  it('counts no seed as failed, passed or beyond a bound', () => {
    expect(page).toMatchObject({ verdict: 'fail', seeds: '3 ran' });
  });

  it('extends the axis from 0 to beyond a bound that no sample comes near', () => {
    const { bins } = page.figures.distributions[0]!;
    expect(bins[0]!.from).toBe(0);
    expect(bins.at(-1)!.to).toBeGreaterThan(5_000_000);
  });
});

it('draws the rows of the counterexample that the terminal prints, and folds the figures', () => {
  const faults = [
    { at: '1s', clock: 'leader', drift: '-50%' },
    { at: '1s', isolate: 'leader' },
  ];
  const scenario = JSON.stringify({ ...crash, protocol: { use: 'raft', reads: 'lease' }, faults });
  const { result, detail } = reportOfSeed(scenario, 2);
  const { failure, foldsFigures, seeds } = pageOf(result, detail);
  expect([foldsFigures, seeds]).toEqual([true, '1 of 1 failed']);
  expect(failure!.diagram!.rows.map(({ text }) => text)).toEqual(detail.argument!.map(({ text }) => text));
  expect(failure!.causes.join()).toContain('needs the clock fault');
  expect(failure!.assumption).toContain('clockDrift');
});
