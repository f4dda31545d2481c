import { expect, it } from 'vitest';
import type { Subject } from '../../../src/operations/jobs/subject.ts';
import { explainFailures } from '../../../src/operations/sweeps/explain-failures.ts';
import type { WorkerPool } from '../../../src/operations/workers/pool.ts';
import { Stop } from '../../../src/operations/workers/stop.ts';
import { failed } from '../../report/fixtures.ts';

it.each([
  ['interrupt', 'the command was interrupted'],
  ['expire', 'time ran out'],
] as const)('says why a trace is missing after %s()', async (method, reason) => {
  const [stop, warnings] = [new Stop(undefined), [] as string[]];
  stop[method]();
  const pool = { run: async () => ({ kind: 'stopped', cause: 'aborted', started: true }) } as unknown as WorkerPool;
  const subjects = [{ scenario: failed.scenario } as Subject];
  await explainFailures([failed], {
    subjects,
    strict: false,
    jobs: 1,
    stop,
    pool,
    onWarning: (text) => warnings.push(text),
  });
  expect(warnings).toEqual([expect.stringContaining(`is missing: ${reason}`)]);
});
