// Scenarios whose figures follow from their settings.
import { describe, expect, it } from 'vitest';
import { defineMetrics } from '../../../src/core/metrics/metric.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { ScenarioResult } from '../../../src/core/runner/scenario-result.ts';
import { loadScenarios } from '../../../src/core/scenario/load.ts';
import { scenariosIn } from '../../../src/operations/store/formats/read-report.ts';
import { registryWith } from '../../../src/protocols/registry-with.ts';
import { plainPainter } from '../../../src/report/painter.ts';
import { reportDocument } from '../../../src/report/reporters/json-report.ts';
import { defaultReport } from '../../../src/report/terminal/default-report.ts';
import { compareScenarios } from '../../../src/tools/compare/compare.ts';
import { compareMetric } from '../../../src/tools/compare/compare-metric.ts';
import { swept } from '../../relations/systems.ts';

const warningsOf = ({ diagnostics }: ScenarioResult) =>
  diagnostics.flatMap(({ severity, message }) => (severity === 'warning' ? message : [])).join('\n');
const textOf = (result: ScenarioResult) => defaultReport([result], { painter: plainPainter, columns: 80 });
const raft = { protocol: 'raft', nodes: 3, clients: { count: 2, rate: '20/s' }, run: { for: '5s' } };

describe('metrics', () => {
  const inDoubt = (decisionTimeout: string) =>
    swept({
      protocol: { use: 'two-phase-commit', decisionTimeout },
      clients: { count: 1, rate: '10/s' },
      run: { for: '4s' },
      faults: [{ when: { deliver: 'Vote', nth: 5 }, crash: 'receiver', for: '2s' }],
      expect: { metrics: { 'blocked-time.max': { atMost: '1s' } } },
    });

  it('measure the time in doubt from the vote', () => {
    const slow = inDoubt('2500ms');
    expect(slow.metrics['in-doubt-time']!.max).toBeCloseTo(2500, -2);
    const fast = inDoubt('300ms');
    expect(fast.metrics['in-doubt-time']!.max).toBeCloseTo(2100, -2);
  });

  it('show the doubt that a fault causes, which the percentiles of all votes hide', () => {
    const result = inDoubt('2500ms');
    expect(result.metrics['in-doubt-time']!.p90).toBeLessThan(20);
    expect(textOf(result)).toMatch(/in-doubt-time\.longest\D+2\.5\d /);
  });

  it('say when a fault interrupts nothing', () => {
    const reportOn = (crash: string) => textOf(swept({ ...raft, faults: [{ at: '1s', crash, for: '1s' }] }));
    expect(reportOn('follower')).toContain('the service was not interrupted');
    expect(reportOn('leader')).not.toContain('the service was not interrupted');
  });

  it('do not blame the end of the run for a fault that is too short to detect', () => {
    const result = swept({ protocol: 'heartbeat', faults: [{ at: '1s', pause: 'n1', for: '20ms' }] });
    expect(textOf(result)).toMatch(/ never +never\s[\s\S]* {2}not suspected while the fault lasted: /);
  });

  it('split the redundancy time into the fault and the catch-up, and print one sample once', () => {
    const result = swept({ ...raft, faults: [{ at: '1s', crash: 'follower', for: '3s' }] }, 1);
    expect(result.metrics['redundancy-time']!.max! - result.metrics['catch-up-time']!.max!).toBeCloseTo(3000);
    expect(textOf(result)).toMatch(/catch-up-time\D+[\d.]+ ms\n/);
    expect(textOf(result)).not.toMatch(/redundancy|without faults,| p50/);
  });

  it('leave the time without a quorum out of a decision', () => {
    const { metrics } = swept({
      protocol: 'paxos',
      faults: [{ when: { deliver: 'Prepare' }, crash: 'majority', for: '2s' }],
    });
    expect(metrics['decision-time']!.max! - metrics['quorum-to-decision-time']!.max!).toBeCloseTo(2000);
  });

  it.each([
    [['acceptor1', 'acceptor2'], 700],
    [['acceptor1', 'proposer2', 'learner1'], 0],
  ])('count the quorum of a decision among the acceptors, if %j crash', (crash, excludedMs) => {
    const { metrics } = swept({
      protocol: 'paxos',
      nodes: { proposer: 2, acceptor: 3, learner: 1 },
      network: { latency: '10ms' },
      faults: [
        { at: '20ms', crash, for: '700ms' },
        { at: '0s', link: { from: 'all', to: 'all' }, delay: '200ms', for: '1s' },
      ],
    });
    expect(metrics['decision-time']!.min).toBeGreaterThan(720);
    // The delay exceeds the timeout, so only its end allows a decision.
    const { max } = metrics['quorum-to-decision-time']!.lowerLimits!;
    expect(metrics['decision-time']!.max! - max!).toBeCloseTo(excludedMs);
  });

  it('keep the start-up and the effects of a fault out of the rates without faults', () => {
    const early = swept({ ...raft, faults: [{ at: '500ms', crash: 'follower' }] });
    expect(early.metrics['throughput.without-faults']!.mean).toBeLessThan(42);
    const { metrics } = swept({
      protocol: { use: 'heartbeat', period: '1s', shift: '500ms' },
      run: { start: 0 },
      faults: [{ at: '2800..2900ms', isolate: 'n1', for: '400ms' }],
    });
    expect(metrics['mistake-rate']!.min).toBeGreaterThan(0);
    expect(metrics['mistake-rate.without-faults']!.max).toBe(0);
  });

  it.each(['catch-up-time', 'in-doubt-time', 'quorum-to-decision-time'])(
    'refuse a metric of a protocol that is named %s',
    (name) => {
      const own = defineMetrics({ [name]: { unit: 'count', about: 'Seven.' } }, () => ({
        samples: () => ({ [name]: [7] }),
      }));
      const protocol = { ...swept(raft, 0).scenario.protocol, name: 'own', metrics: [own] };
      const text = JSON.stringify({
        ...raft,
        scenario: 'own',
        protocol: { use: './own.js' },
        faults: [{ at: '1s', crash: 'follower', for: '1s' }],
        expect: { metrics: { [name]: { atMost: 7 } } },
      });
      const { problems } = loadScenarios({ file: '', text, registry: registryWith([], protocol) });
      expect(problems).toMatchObject([{ message: expect.stringContaining(`a metric named '${name}' already exists`) }]);
    },
  );

  it.each([
    ['settleStartUs', 'pass'],
    ['settleUs', 'fail'],
  ])('that read the member %s of a run %s', (member, verdict) => {
    const own = defineMetrics({ early: { unit: 'count', about: 'Early events.' } }, () => ({
      samples: (run) => ({ early: [0 < Reflect.get(run, member) ? 1 : 0] }),
    }));
    const { scenario } = swept(raft, 0);
    const { result } = runSeed({ ...scenario, protocol: { ...scenario.protocol, metrics: [own] } }, 1);
    expect(result.verdict).toBe(verdict);
  });

  it('meet a bound that they equal', () => {
    const metrics = { 'lost-writes': { atMost: 0 }, availability: { atLeast: '100%' } };
    expect(swept({ ...raft, expect: { metrics } }, 1).verdict).toBe('pass');
  });
});

describe('a comparison', () => {
  it('applies no tolerance to the length of a fault', async () => {
    const reportWith = (electionTimeout: string) => {
      const result = swept(
        {
          ...raft,
          protocol: { use: 'raft', electionTimeout },
          run: { for: '32s' },
          faults: [{ at: '2s', crash: 'all', for: '30s' }],
        },
        10,
      );
      return scenariosIn(reportDocument([result], { version: '1' }) as never, 'report.json');
    };
    const { scenarios } = compareScenarios(await reportWith('150..300ms'), await reportWith('1000..1300ms'), () => 0.1);
    const recovery = scenarios[0]!.metrics.find(({ name }) => name === 'recovery-time')!;
    expect(recovery.change.estimate).toBeLessThan(0.1);
    expect(recovery.outcome).toBe('regression');
  });

  it('finds a longer doubt after a fault among many healthy transactions', async () => {
    const reportWith = (decisionTimeout: string) => {
      const scenario = {
        ...raft,
        protocol: { use: 'two-phase-commit', decisionTimeout },
        faults: [{ when: { sent: 'Vote', nth: 10 }, isolate: 'sender', for: '3s' }],
      };
      return scenariosIn(reportDocument([swept(scenario, 10)], { version: '1' }) as never, 'report.json');
    };
    const { scenarios } = compareScenarios(await reportWith('100ms'), await reportWith('1100ms'), () => 0.1);
    expect(scenarios[0]!.metrics.find(({ name }) => name === 'in-doubt-time.longest')!.outcome).toBe('regression');
  });

  it('multiplies a p-value by the number of tests', () => {
    const after = new Map([13, 9, 14, 12, 10, 15, 11, 13, 12, 14].entries());
    const before = new Map([...after.keys()].map((seed) => [seed, 10]));
    const series = { name: 'rounds', unit: 'count', moreIsBetter: false, before, after } as const;
    const among = (tests: number) => compareMetric(series, { tests, tolerance: 0.1, replayOf: String });
    expect(among(20).pValue).toBeCloseTo(20 * among(1).pValue, 10);
    expect([among(1).outcome, among(20).outcome]).toEqual(['regression', 'unchanged']);
  });
});

describe('a fault', () => {
  it('repeats at an exact interval until the settle phase', () => {
    const [result] = swept({ ...raft, faults: [{ at: '1s', repeatEvery: '2s', pause: 'n1', for: '800ms' }] }, 1).runs;
    expect(result!.faults.map(({ startUs, endUs }) => [startUs, endUs])).toEqual([
      [1_000_000, 1_800_000],
      [3_000_000, 3_800_000],
    ]);
  });

  it('restarts nodes gracefully, without an election timeout', () => {
    const outage = (graceful: boolean) =>
      swept({ ...raft, faults: [{ at: '1s', deploy: 'all', graceful, down: '200ms', for: 'forever' }] }).metrics[
        'longest-outage'
      ]!;
    expect(outage(true).max).toBeLessThan(150);
    expect(outage(false).min).toBeGreaterThan(150);
  });

  it('transfers leadership to a role', () => {
    const { metrics, verdict } = swept({ ...raft, faults: [{ at: '1s', reconfigure: { transfer: 'follower' } }] });
    expect(metrics['leader-changes']).toMatchObject({ min: 1, max: 1 });
    expect(verdict).toBe('pass');
  });

  it('gets a warning if it follows the decision', () => {
    const faults = [
      { when: { deliver: 'Prepare' }, crash: 'n5', for: '100ms' },
      { at: '5s', crash: { any: 3 }, for: 'forever' },
      { at: '4s', restart: 'n1' },
    ];
    expect(warningsOf(swept({ protocol: 'paxos', nodes: 5, faults }))).toMatch(
      /^faults\[1\] .* started after the decision/,
    );
  });
});
