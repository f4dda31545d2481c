// The experiments on programs that have a restart policy, a new release or a start order.
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { Sweep } from '../../../../src/core/runner/sweep/sweep.ts';
import { project, scenarioOf } from '../../../programs/async/simulate.ts';
import { isSupported } from '../../../programs/native/scenarios.ts';
import { outcomeOf } from './outcome.ts';

function scenarioWith(run: object, nodes: object, faults: readonly object[] = []) {
  const fields = { protocol: { speaks: 'sockets', run }, nodes, run: { for: '1s', settle: '1s', tests: [] } };
  return scenarioOf(project({}), { ...fields, faults, expect: { always: [] } });
}

describe.runIf(isSupported)('a native program', () => {
  it.each([
    [
      'has recovered if it fails only once',
      'test -e /home/failed && exec sleep 1000; : > /home/failed;',
      ['restarted'],
    ],
    ['is undecided if it fails after every start', '', ['undecided', 'restarted']],
  ])('that its policy restarts %s', async (_, start, found) => {
    const db = { run: ['sh', '-c', `${start} sleep 1.5; exit 1`], restart: 'always' };
    expect(outcomeOf(await scenarioWith({ db }, { db: 1 })).found).toEqual(found);
  });

  it.each([
    ['gets a note, because the metrics do not cover it', 'sleep 1000', 'needed-more-time'],
    ['must keep running for a recovery period', 'sleep 1.5; exit 1', 'exception'],
  ])('whose release starts after the run %s', async (_, release, found) => {
    const db = { run: ['sh', '-c', "trap 'sleep 5; exit 0' TERM; sleep 1000 & wait"] };
    const deploy = { at: '900ms', deploy: 'db', for: 'forever', graceful: true, set: { run: ['sh', '-c', release] } };
    expect(outcomeOf(await scenarioWith({ db }, { db: 1 }, [deploy])).found[0]).toBe(found);
  });

  it('that waits to start on several nodes counts once in each seed', async () => {
    const roles = { db: { run: 'sleep 1000' }, api: { run: 'sleep 1000', after: 'db' } };
    const scenario = await scenarioWith(roles, { db: 1, api: 3 });
    const sweep = new Sweep(scenario, { seedsArePartial: false });
    for (const seed of [1, 2]) sweep.add(runSeed(scenario, seed).result);
    expect(sweep.finish().diagnostics[0]!.message).toContain('the run is incomplete in 2 seeds');
  });
});
