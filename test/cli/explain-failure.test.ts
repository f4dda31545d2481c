import { expect, test } from 'vitest';
import { explainJob } from '../../src/jobs/explain/explain-failure.js';
import { failureOf } from '../../src/jobs/explain/failure.js';
import { subjectOf } from '../../src/jobs/subject.js';
import { runSeed } from '../../src/runner/run.js';
import { Sweep } from '../../src/runner/sweep/sweep.js';
import { scenarioOf } from '../runner/scenario-of.js';

test('a failure is explained first without its decisive fault, and then with it', () => {
  const text = [
    'nodes: 3',
    'clients: { count: 3, rate: 40/s }',
    'run: { for: 4s, settle: 1s }',
    'faults: [{ at: 2s, crash: leader, for: 1s }]',
    'expect: { eventually: [{ progress: true, within: 10ms, after: crash }] }',
  ].join('\n');
  const scenario = scenarioOf(text);
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  sweep.add(runSeed(scenario, 1).result);
  const failure = structuredClone(failureOf(sweep.finish()));
  const source = { file: scenario.file, text: `scenario: test\nprotocol: raft\n${text}` };
  const subject = subjectOf(
    scenario,
    { source, changes: { overrides: [], bug: null, variant: null }, index: 0 },
    false,
  );
  const steps = [...explainJob(subject, { ...failure, strict: false }, { stop: null })];
  const [short, whole, ...more] = steps.filter((step) => typeof step !== 'string');
  expect(short).toMatchObject({ decisive: null, violation: { property: 'progress' } });
  expect(short!.timeline.length).toBeGreaterThan(0);
  expect(whole).toMatchObject({ decisive: { verb: 'crash' }, violation: { property: 'progress' } });
  expect(more).toEqual([]);
});
