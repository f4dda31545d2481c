import { expect, it } from 'vitest';
import { library } from '../built.js';
import { isSupported, scenario, shell } from './scenarios.js';

it.runIf(isSupported)('hunts programs that report their own operations, and never restarts a test', async () => {
  const report = (type: string) => `echo '{"process":0,"type":"${type}","f":"write","value":1}' >> $SPLITBRAIN_EVENTS`;
  const load = ['mkdir started || exit 1', 'sync', report('invoke'), report('ok'), 'sleep 1'].join('\n');
  const fields = {
    nodes: { load: 1, server: 1 },
    clients: { from: 'load', workload: 'lin-kv' },
    run: { for: '2s', settle: '2s', tests: ['load'] },
  };
  const target = scenario({ load: shell(load), server: shell('sleep 100000') }, fields);
  const { failures, evidence } = await library.hunt(target, { seeds: 8, jobs: 1, bail: true });
  expect(failures).toEqual({});
  expect(evidence!.operations).toEqual({ invoked: 8, succeeded: 8 });
  expect(evidence!.faults.crash).toBeGreaterThan(0);
});
