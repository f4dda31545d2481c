import { expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { asStoredBy } from '../../operations/store/migrations/as-stored.ts';
import { swept } from '../../report/swept.ts';

function textOf(settings: string, faults: string): string {
  return `protocol: { preset: patroni, ${settings} }
nodes: 2
clients: { count: 1, rate: 1/s, mix: { write: 1 } }
run: { for: 110s, settle: 30s, start: 0 }
expect: { eventually: [] }
faults: [${faults}]`;
}

function run(settings: string, faults: string, release?: string) {
  const text = `scenario: test\n${textOf(settings, faults)}`;
  const { scenarios } = loadScenarios({
    file: 'test.yaml',
    text: asStoredBy(release, text),
    registry: defaultRegistry(),
  });
  return runSeed(scenarios[0]!, 1).result;
}

it.each([
  ['35s', true],
  ['48s', true],
  ['65s', false],
])('promotes a standby that returns only if the primary, lost at %s, had not dropped it', (at, isPromoted) => {
  const faults = `{ at: 25s, crash: n2, for: 75s }, { at: ${at}, crash: n1, for: forever }`;
  expect(run('synchronous_mode: on', faults).marks.includes('primary-replaced')).toBe(isPromoted);
});

it.each([
  [10, '8s', false],
  [10, '11s', true],
  [3, '500ms', false],
  [3, '4s', true],
])('with retry_timeout %i, a store outage of %s demotes the primary: %s', (timeout, length, isDemoted) => {
  const { marks } = run(`retry_timeout: ${timeout}`, `{ at: 49900ms, kill: view1, for: ${length} }`);
  expect(marks.includes('primary-demoted-itself')).toBe(isDemoted);
});

it('lets a restarted primary drop an absent standby after one loop_wait', () => {
  const faults = '{ at: 21s, crash: n2, for: forever }, { at: 21s, crash: n1, for: 2s }';
  expect(run('synchronous_mode: on', faults).metrics['longest-outage']![0]!.value).toBeLessThan(13_000_000);
});

it('repeats the run that 1.2.0 stored', () => {
  const faults = '{ at: 25s, crash: n2, for: 75s }, { at: 35s, crash: n1, for: forever }';
  const former = run('synchronous_mode: on, leaderLock: false', faults).hash;
  expect(run('synchronous_mode: on', faults, '1.2.0').hash).toBe(former);
  expect(run('synchronous_mode: on', faults).hash).not.toBe(former);
});

it.each([
  ['use_pg_rewind', 'off', 'isolate: n1, for: 45s', true],
  ['use_pg_rewind', 'off', 'isolate: n2, for: 45s', false],
  ['stopping synchronous standby', 'on', 'stop: n2, for: 5s', true],
  ['stopping synchronous standby', 'on', 'kill: n2, for: 5s', false],
  ['stopping synchronous standby', 'off', 'stop: n2, for: 5s', false],
  ['real failover', 'on', 'crash: n1, for: 45s', true],
  ['real failover', 'on', 'crash: n1, for: 2s', false],
])('notes the difference "%s" only where it applies: mode %s, %s', (words, mode, fault, isNoted) => {
  const { diagnostics } = swept(textOf(`synchronous_mode: ${mode}`, `{ at: 25s, ${fault} }`));
  expect(diagnostics.some(({ message }) => message.includes(words))).toBe(isNoted);
});
