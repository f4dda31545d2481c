// `fault-tolerance` is measured against a limit that grows with the timeouts.
import { expect, it } from 'vitest';
import { scenariosIn } from '../../../src/operations/store/formats/read-report.ts';
import { baseline } from '../../../src/report/reporters/baseline.ts';
import type { ReportContext } from '../../../src/report/reporters/reporter.ts';
import type { ReportedScenario } from '../../../src/report/results/reported-scenario.ts';
import { compareScenarios } from '../../../src/tools/compare/compare.ts';
import { swept } from '../../relations/systems.ts';

async function baselineOf(electionTimeout: string, down: string): Promise<ReportedScenario> {
  const fields = {
    protocol: { use: 'raft', electionTimeout },
    nodes: 3,
    clients: { count: 1, rate: '5/s' },
    run: { for: '12s', settle: '0s' },
    faults: [{ at: '4s', crash: 'all', for: down }],
    expect: { eventually: [] },
  };
  const text = [...baseline.report!([swept(fields, 10)], { version: 'new' } as ReportContext)].join('');
  return (await scenariosIn(JSON.parse(text), 'baseline'))[0]!;
}

function outcomeOf(before: ReportedScenario, after: ReportedScenario): string | undefined {
  const { metrics } = compareScenarios([before], [after], () => 0.1).scenarios[0]!;
  return metrics.find(({ name }) => name === 'fault-tolerance')?.outcome;
}

const FAST = '150..300ms';
const SLOW = '1..2s';

it('reports no change of fault-tolerance that its limit has caused', async () => {
  const [fast, slow] = [await baselineOf(FAST, '2500ms'), await baselineOf(SLOW, '2500ms')];
  const unrecorded = { ...fast, toleratedOutageMs: undefined };
  expect([outcomeOf(unrecorded, slow), outcomeOf(slow, unrecorded)]).toEqual([undefined, undefined]);
  const sameLimit = { ...fast, toleratedOutageMs: slow.toleratedOutageMs };
  expect([outcomeOf(sameLimit, slow), outcomeOf(slow, sameLimit)]).toEqual(['better', 'regression']);
  expect([outcomeOf(fast, slow), outcomeOf(slow, fast)]).toEqual([undefined, undefined]);
});

it.each([FAST, SLOW])('reports a longer outage under a timeout of %s', async (electionTimeout) => {
  const [short, long] = [await baselineOf(FAST, '500ms'), await baselineOf(electionTimeout, '6s')];
  expect([outcomeOf(short, long), outcomeOf(long, short)]).toEqual(['regression', 'better']);
  const unrecorded = { ...short, toleratedOutageMs: undefined };
  expect([outcomeOf(unrecorded, long), outcomeOf(long, unrecorded)]).toEqual(['regression', 'better']);
});
