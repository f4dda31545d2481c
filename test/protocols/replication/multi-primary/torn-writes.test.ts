import { expect, it } from 'vitest';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { scenariosOf } from '../../../core/runner/scenario-of.ts';

it('recovers the timestamp of a write that survived a crash', () => {
  const [scenario] = scenariosOf(`scenario: test
protocol: multi-primary
nodes: 2
clients: { count: 3, workload: register, rate: 100/s, keys: 1, timeout: 40ms, retry: { attempts: 1 } }
clocks: { offset: -2..2s }
disk: { sync: 2..5ms }
run: { for: 200ms, settle: 10ms }
faults:
  - { when: { write: latest, nth: 3, delay: 100us }, crash: sender, torn: true, for: 1ms }
expect: { always: [writes-follow-reads], eventually: [] }`);
  for (let seed = 1; seed <= 60; seed += 1) expect(runSeed(scenario!, seed).result.violations).toEqual([]);
});
