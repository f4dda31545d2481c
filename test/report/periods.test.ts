// What reports say about the periods behind their figures, and about periods that the end of a run cuts short.
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { Sweep } from '../../src/core/runner/sweep/sweep.ts';
import { defaultReport, formatTimeline, jsonReport, plainPainter } from '../../src/report/index.ts';
import { shownPeriodsOf } from '../../src/report/measured-periods.ts';
import { scenariosOf } from '../core/runner/scenario-of.ts';

const layout = { painter: plainPainter, columns: 200 };

function scenariosWith(fields: object) {
  const base = {
    scenario: 'periods',
    protocol: 'raft',
    nodes: 3,
    clients: { count: 3, rate: '10/s' },
    run: { for: '2s', settle: '1s' },
    faults: [{ at: '1s', crash: 'leader' }],
  };
  return scenariosOf(JSON.stringify({ ...base, ...fields }));
}

function swept(fields: object) {
  return scenariosWith(fields).map((scenario) => {
    const sweep = new Sweep({ ...scenario, file: 'periods.yaml' }, { seedsArePartial: false });
    for (const seed of [1, 2]) sweep.add(runSeed(scenario, seed).result);
    return sweep.finish();
  });
}

const reportOf = (fields: object) => defaultReport(swept(fields), layout);

describe('a measured period', () => {
  it('is marked in the timeline, with the operation that ends it', () => {
    const [scenario] = scenariosWith({});
    const { result, record } = runSeed(scenario!, 1, { record: true });
    const timeline = formatTimeline(record!.trace, { ...layout, periods: shownPeriodsOf(scenario!, result) });
    expect(timeline).toMatch(/ crashes\n.*┌ start of .*recovery-time/);
    expect(timeline).toMatch(/(\S+ s) +└ recovery-time \d+ ms +from 1\.000 s to \1; c\d's (write|cas) .*, invoked at /);
  });

  it('names only the operations of its own client', () => {
    const faults = [{ at: '1s', crash: 'all', for: '1500ms' }];
    const inStep = { clients: { count: 3, think: 0 }, network: { latency: '10ms' }, disk: { sync: 0 } };
    const [scenario] = scenariosWith({ ...inStep, faults, run: { for: '3s', settle: '1s' } });
    const { result, record } = runSeed(scenario!, 1, { record: true });
    const timeline = formatTimeline(record!.trace, { ...layout, periods: shownPeriodsOf(scenario!, result) });
    expect(timeline).toMatch(/client-outage of (c\d).* \1's /);
    expect(timeline).not.toMatch(/client-outage of (c\d).* (?!\1)c\d's /);
  });

  it('is named by a bound that it fails, with the command that shows it', () => {
    const report = reportOf({ expect: { metrics: { 'failover-time': { atMost: '1ms' } } } });
    expect(report).toMatch(
      /Period: +failover-time is \d+ ms in seed (\d), from 1\.000 s to 1\.\d+ s\nReproduce: .* --seed \1 --from 1s --until 1\.\d+s$/,
    );
  });
});

describe('a recovery that the end of the run cuts short', () => {
  const cutShort = {
    run: { for: '3s', settle: '10ms' },
    faults: [{ at: '1s', crash: 'majority' }],
    expect: { eventually: [{ progress: true, within: 'forever' }] },
  };

  it('is shown as a lower limit, with the answer that the extra time saw', () => {
    const results = swept(cutShort);
    const report = defaultReport(results, layout);
    expect(report).toMatch(/recovery-time .* ≥ 2\.01 s\n/);
    expect(report).toMatch(
      /2 runs were given extra time without random loss, and the service answered again by\s+3\.\d+ s/,
    );
    const [{ metrics, runs }] = JSON.parse(jsonReport(results, { version: '0' })).scenarios;
    expect(metrics['recovery-time']).toMatchObject({ max: null, lowerLimits: { max: 2010 } });
    expect(runs[0].metrics['recovery-time']).toMatchObject([{ period: { fromMs: 1000, untilMs: 3010 } }]);
    expect(runs[0].resumedMs).toBeGreaterThan(3010);
  });

  it('is shown as a lower limit in a table of variants', () => {
    expect(reportOf({ ...cutShort, matrix: { nodes: [3, 5] }, nodes: undefined })).toContain('at least 2.01 s');
  });
});

describe('a table of variants', () => {
  const matrix = { 'protocol.preVote': [true, false] };

  it('names every bound that the first failing variant misses', () => {
    const metrics = { 'failover-time': { atMost: '1ms' }, 'recovery-time': { atMost: '1ms' } };
    expect(reportOf({ matrix, expect: { metrics } })).toContain('fails failover-time and recovery-time.');
  });
});

it('gives each entry of faults its own table', () => {
  const faults = ['crash', 'pause', 'isolate', 'kill'].map((verb, index) => {
    return { at: `${index + 1}s`, [verb]: 'follower', for: '100ms' };
  });
  expect(reportOf({ faults, run: { for: '5s', settle: '1s' } }).match(/^after /gm)).toHaveLength(4);
});
