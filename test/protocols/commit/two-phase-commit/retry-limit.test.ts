import { expect, it } from 'vitest';
import { run } from '../../../../src/operations/run.ts';
import { hardCase } from '../../../core/runner/scenario-of.ts';

const TIMEOUT_US = 100_000;

function withRetries(retries: number, ...faults: readonly string[]) {
  return hardCase(
    1,
    `protocol: { use: two-phase-commit, cooperative: false, decisionTimeout: 100ms, decisionRetries: ${retries} }`,
    'steps: [request c1 coordinator1 transfer participant1 participant2, flush except Decision]',
    'run: { for: 2s, settle: 1s }',
    `faults: [{ at: 0s, crash: participant2, for: 1500ms }, ${faults.join(', ')}]`,
  );
}

// Greenplum's defaults before and after greenplum-db/gpdb pull 9416.
it.each([2, 10])('a coordinator gives up one timeout after the last of %i retries', (retries) => {
  const { trace } = withRetries(retries);
  const marks = (name: string) => trace.filter((row) => row.kind === 'mark' && row.name === name);
  expect(marks('decision-resent')).toHaveLength(retries);
  expect(marks('decision-abandoned').map(({ timeUs }) => Math.floor(timeUs / TIMEOUT_US))).toEqual([retries + 1]);
});

it('the report names the participant and the transaction that remain in doubt', () => {
  expect(withRetries(2).result.violations).toMatchObject([
    {
      property: 'ac5-termination',
      message: expect.stringContaining('participant2 has been in doubt about transaction T1'),
    },
  ]);
});

it('the cause of the lasting doubt is the abandoned decision', async () => {
  const scenario = {
    scenario: 'abandoned',
    protocol: { use: 'two-phase-commit', cooperative: false, decisionTimeout: '100ms', decisionRetries: 2 },
    clients: { count: 1, workload: 'bank', rate: '5/s', mix: { transfer: 1 } },
    run: { for: '3s', settle: '8s' },
    faults: [
      {
        when: { send: 'Decision', to: 'participant2', where: { outcome: 'commit' } },
        isolate: 'participant2',
        for: '1s',
      },
    ],
  };
  const { text } = await run(scenario, { seeds: 1, jobs: 1 });
  expect(text).toContain("Cause: the coordinator used up 'decisionRetries'");
  expect(text).not.toContain('has the default deadline');
});

it('a restarted coordinator completes the transaction that it had abandoned', () => {
  expect(withRetries(2, '{ at: 1800ms, restart: coordinator }').result.violations).toEqual([]);
});
