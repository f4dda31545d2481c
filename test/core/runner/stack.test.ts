import { expect, it, onTestFinished } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { raft } from '../../../src/protocols/consensus/raft/index.ts';
import { scenarioOf } from './scenario-of.ts';

it.each(['0s', '2s'])("a metric's exception has none of the caller's frames, with a settle phase of %s", (settle) => {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 100;
  onTestFinished(() => {
    Error.stackTraceLimit = stackTraceLimit;
  });
  const broken = {
    metrics: { broken: { unit: 'count', about: 'Throws.' } },
    create: () => ({
      samples(): never {
        throw new Error('no samples');
      },
    }),
  } as const;
  const scenario = scenarioOf(`run: { for: 500ms, settle: ${settle} }`, { ...raft, metrics: [broken] });
  const { message } = runSeed(scenario, 1).result.violations[0]!;
  expect(message).toMatch(/no samples\n +at /);
  expect(message).not.toContain('runSeed');
});
