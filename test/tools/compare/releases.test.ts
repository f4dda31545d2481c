import { describe, expect, it } from 'vitest';
import { scenariosIn } from '../../../src/operations/store/formats/read-report.ts';
import { reportDocument } from '../../../src/report/reporters/json-report.ts';
import type { ScenarioComparison } from '../../../src/report/results/comparison.ts';
import type { ReportedScenario } from '../../../src/report/results/reported-scenario.ts';
import { compareScenarios } from '../../../src/tools/compare/compare.ts';
import { swept } from '../../relations/systems.ts';

const CRASH = { crash: 'leader' };
const LOSS = { link: { from: 'leader', to: 'all' }, loss: '95%' };

async function reportOf(fault: object, electionTimeout = '150..300ms', seeds = 10): Promise<ReportedScenario> {
  const fields = {
    protocol: { use: 'raft', electionTimeout },
    nodes: 3,
    clients: { count: 1, rate: '20/s' },
    run: { for: '3s', settle: '0s' },
    faults: [{ at: '1500ms', for: '1s', ...fault }],
    expect: { eventually: [] },
  };
  const [report] = await scenariosIn(reportDocument([swept(fields, seeds)], { version: 'new' }) as never, 'report');
  return { ...report!, hash: electionTimeout };
}

function released(report: ReportedScenario, revision = 3): ReportedScenario {
  return { ...report, version: 'old', metricRevisions: { ...report.metricRevisions, 'recovery-time': revision } };
}

function compared(before: ReportedScenario, after: ReportedScenario) {
  const [{ verdict, metrics, remarks }] = compareScenarios([before], [after], () => 0.1).scenarios as [
    ScenarioComparison,
  ];
  const outcomeOf = (metric: string) => metrics.find(({ name }) => name === metric)?.outcome;
  return { verdict, outcomeOf, said: remarks.map(({ message }) => message).join('\n') };
}

describe('a baseline of an earlier release', () => {
  it.each([3, 4])('of revision %i still shows a regression after a single clean fault', async (revision) => {
    const { outcomeOf } = compared(released(await reportOf(CRASH), revision), await reportOf(CRASH, '600..800ms'));
    expect(outcomeOf('recovery-time')).toBe('regression');
  });

  it('is not compared if its service recovered before the failover', async () => {
    const report = await reportOf(CRASH);
    const runs = report.runs.map((run) => ({ ...run, samples: { ...run.samples, 'recovery-time.leader': [1] } }));
    const { said } = compared(released({ ...report, runs }, 4), await reportOf(CRASH, '600..800ms'));
    expect(said).toContain('not compared, because the definitions differ: recovery-time');
  });

  it('is not compared under loss, where the definitions differ', async () => {
    const { outcomeOf, said } = compared(released(await reportOf(LOSS)), await reportOf(LOSS, '600..800ms'));
    expect(outcomeOf('recovery-time')).toBeUndefined();
    expect(said).toContain('not compared, because the definitions differ: recovery-time');
  });

  it.each([
    ['the revision has risen', 3, true],
    ['the revision was not raised', 5, true],
    ['a correction has changed the runs', 3, false],
  ])('passes after a mere upgrade if %s', async (_case, revision, keepsHashes) => {
    const now = await reportOf(LOSS);
    const runs = now.runs.map((run) => ({
      ...run,
      hash: keepsHashes ? run.hash : 'other',
      samples: { ...run.samples, 'recovery-time': [1] },
    }));
    const { verdict, said } = compared(released({ ...now, runs }, revision), now);
    expect([verdict, said]).toEqual(['pass', expect.stringContaining('the definitions differ: recovery-time')]);
  });
});

it('a slower recovery is found although most faults interrupt nothing', async () => {
  const reportWith = (electionTimeout: string) => reportOf({ crash: 'any' }, electionTimeout, 50);
  const { outcomeOf } = compared(await reportWith('150..300ms'), await reportWith('400..550ms'));
  expect(outcomeOf('recovery-time.interrupted')).toBe('regression');
});
