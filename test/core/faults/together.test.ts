import { describe, expect, it } from 'vitest';
import { hardCase, type Recorded } from '../runner/scenario-of.ts';

function runOf(protocol: string, faults: readonly string[], ...rest: readonly string[]) {
  return hardCase(
    1,
    `protocol: ${protocol}`,
    'nodes: 3',
    'clients: { count: 1, rate: 10/s }',
    'run: { for: 2s, settle: 2s }',
    `faults: [${faults.map((fault) => `{ ${fault} }`).join(', ')}]`,
    ...rest,
  );
}

function rowsOf({ trace }: Recorded, wanted: string) {
  return trace.filter(({ kind }) => kind === wanted);
}

describe('a restarted process does not meet a disk fault that ends at the same instant', () => {
  it.each([
    ['by its duration', 'for: 500ms', 'sync: 5s, for: 500ms', []],
    ['if the disk is full', 'for: 500ms', 'full: true, for: 500ms', []],
    ['by the settle phase', 'for: 1s', 'sync: 5s', []],
    ['by a heal', 'for: 500ms', 'sync: 5s', ['at: 1500ms, heal: all']],
  ])('%s', (_, crash, disk, others) => {
    const faults = [`at: 1s, crash: coordinator1, ${crash}`, `at: 1s, disk: coordinator1, ${disk}`, ...others];
    const run = runOf('two-phase-commit', faults);
    expect(rowsOf(run, 'restart')).toHaveLength(1);
    expect(run.result.marks).not.toContain('sync-slowed');
    expect(run.result.verdict).toBe('pass');
  });
});

it.each([
  ['a graceful stop keeps', [], false],
  ['a power cut after a graceful stop loses', ['at: 1600ms, restart: all'], true],
])('%s what a lying disk has acknowledged', (_, others, isLost) => {
  const faults = ['at: 500ms, disk: all, lying-sync: true', 'at: 1s, stop: all, for: 800ms', ...others];
  const run = runOf('raft', faults, 'expect: { always: [linearizable] }');
  expect(rowsOf(run, 'crash').some(({ lostWrites }) => lostWrites !== 0)).toBe(isLost);
  expect(run.result.verdict).toBe(isLost ? 'fail' : 'pass');
});

it('replacing the lying disk of a stopped node is one crash', () => {
  const faults = ['at: 500ms, disk: n1, lying-sync: true', 'at: 1s, stop: n1', 'at: 1500ms, restore: n1'];
  const crashes = rowsOf(runOf('raft', faults, 'expect: { always: [linearizable] }'), 'crash');
  expect(crashes.filter(({ timeUs }) => timeUs === 1_500_000)).toHaveLength(1);
});

it('the earlier deadline of two stops applies', () => {
  const faults = ['at: 1s, pause: n1', 'at: 1100ms, stop: n1', 'at: 1200ms, stop: n1, grace: 100ms'];
  expect(rowsOf(runOf('raft', faults), 'crash')).toMatchObject([{ timeUs: 1_300_000 }]);
});

it('the starts of a trigger do not pile up while no node holds the role', () => {
  const faults = ['when: { send: RequestVote, every: true }, slow: leader, by: 2x'];
  expect(rowsOf(runOf('raft', faults), 'fault').filter(({ phase }) => phase === 'start')).toHaveLength(1);
});

it('the repeats of an unfulfilled request replace each other', () => {
  const faults = ['at: 0s, crash: n3, for: forever', 'at: 1s, repeatEvery: 100ms, reconfigure: { transfer: n3 }'];
  const requests = rowsOf(runOf('raft', faults), 'send').filter(({ from, to }) => from === to);
  expect(requests.map(({ timeUs }) => timeUs / 1000).filter((ms) => ms > 2000)).toEqual([2400, 2900, 3400, 3900]);
});

it.each(['any', 'all', 'all, graceful: true'])("'keep' limits the restarts and rollbacks of 'deploy: %s'", (target) => {
  const nemesis = `nemesis: [{ deploy: ${target}, down: 1200ms, times: 2, between: [0s, 200ms], for: 1500ms, keep: majority }]`;
  const run = runOf('raft', [], nemesis);
  const changes = run.trace.filter(
    ({ kind, timeUs }) => (kind === 'crash' || kind === 'restart') && timeUs < 2_000_000,
  );
  expect(changes.length).toBeGreaterThan(2);
  expect(changes.map(({ kind }) => kind).join(' ')).not.toContain('crash crash');
});
