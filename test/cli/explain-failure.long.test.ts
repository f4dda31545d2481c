import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { Sweep } from '../../src/core/runner/sweep/sweep.ts';
import { explainJob } from '../../src/operations/jobs/explain/explain-failure.ts';
import { failureOf } from '../../src/operations/jobs/explain/failure.ts';
import { subjectOf } from '../../src/operations/jobs/subject.ts';
import { written } from '../api/built.ts';
import { scenarioOf } from '../core/runner/scenario-of.ts';
import { splitbrain } from './binary.ts';

test('no fault is decisive if the run fails in another way without it', () => {
  const file = written({
    'a.yaml': 'scenario: a\nprotocol: { main: ./a.js }\nnodes: 1\nfaults: [{ at: 1s, kill: n1, for: 1ms }]\n',
    'a.js': `export default (node) => {
      if (node.incarnation > 1) throw new Error('The restart failed');
      setTimeout(() => { throw new RangeError('A timer failed'); }, 2000);
    };`,
  });
  const { stdout } = splitbrain(['run', file, '--seed', '1'], { directory: dirname(file) });
  expect(stdout).toContain('The restart failed');
  expect(stdout).not.toContain('the run passes');
});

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
