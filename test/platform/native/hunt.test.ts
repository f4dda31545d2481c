import { expect, it } from 'vitest';
import { library } from '../built.js';
import { compiled, find, isSupported, scenario, shell } from './scenarios.js';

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

it.runIf(isSupported && find('gcc'))('names the window of a kill, with the native stack', async () => {
  const source = `#include <fcntl.h>
    void replace() { rename("data", "old"); creat("data", 0600); }
    int main() { if (access("old", 0) == 0) return access("data", 0) != 0; creat("data", 0600); replace(); }`;
  const file = compiled(source, { faults: [{ when: { rename: 'old' }, kill: 'n1', for: '20ms' }] });
  const { text } = (await library.shrink(file, { seed: 1, maxRuns: 2 })).shrunk!;
  expect(text).toMatch(/killed after renaming \S+data to \S+old, before creating \S+data\.\n# +at replace /);
});
