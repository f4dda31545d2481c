import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { scenariosOf } from './scenario-of.ts';

/** Returns a run's samples in milliseconds by metric and fault, with null for unfinished samples. */
function measured(protocol: string, faults: readonly string[], nodes = 5, countsLowerLimits = false) {
  const text = [
    'scenario: offices',
    `protocol: ${protocol}`,
    `nodes: ${nodes}`,
    'clients: { count: 2, rate: 40/s }',
    'run: { for: 4s, settle: 1s }',
    'faults:',
    ...faults.map((fault) => `  - ${fault}`),
    'expect: { always: all, eventually: [] }',
  ].join('\n');
  const { metrics } = runSeed(scenariosOf(text)[0]!, 1).result;
  return (metric: string) =>
    (metrics[metric] ?? []).map(({ value, fault, isCutShort, observedUs }) => {
      const timeUs = isCutShort && countsLowerLimits ? observedUs! : value;
      return [fault, timeUs && Math.round(timeUs / 1000)] as const;
    });
}

const forASecond = (fault: string) => `{ at: 2s, ${fault}, for: 1s }`;

/** `election-time` stands in for `failover-time` where the same node may be elected again. */
const leaderRole = ['detection-time', 'failover-time', 'recovery-time.leader'];
const termEnded = leaderRole.with(1, 'election-time');

describe('any fault that disables the leader has samples', () => {
  it.each([
    ...[
      'crash: leader',
      'pause: leader',
      'disk: leader, full: true',
      'disk: leader, fail-sync: true',
      'disk: leader, stall: true',
      'disk: leader, slow: 1000x',
      'link: { from: leader, to: all }, loss: 100%',
      'link: { from: leader, to: all }, loss: 97%',
      'link: { from: all, to: leader }, corrupt: 100%',
      'link: { from: all, to: leader }, loss: 90%',
      'link: { from: all, to: all }, loss: 90%',
      'link: { from: all, to: all }, corrupt: 90%',
      'link: { from: leader, to: all }, delay: 20s',
      'link: { from: leader, to: all }, delay: 400ms',
      'link: { from: leader, to: all }, rate: 10B/s',
      'crash: { all: follower }',
      'pause: { all: follower }',
      'isolate: { all: follower }',
      'disk: { all: follower }, full: true',
      'disk: { all: follower }, stall: true',
    ].map(forASecond),
    '{ when: { send: AppendEntries, nth: 200 }, crash: leader, for: 1s }',
    '{ when: { send: AppendEntries, nth: 200 }, restart: leader }',
    '{ when: { write: log, nth: 50 }, crash: leader, for: 1s }',
    '{ at: 2s, disk: leader, full: true, for: forever }',
  ])('%s', (fault) => {
    // If every link is lossy, the election may succeed only once the fault has ended.
    const samples = measured('raft', [fault], 5, fault.includes('from: all, to: all'));
    for (const metric of fault.includes(': leader') && !fault.includes('restart') ? leaderRole : termEnded) {
      expect(samples(metric)).toEqual([[0, expect.any(Number)]]);
      expect(samples(metric)[0]![1]).toBeGreaterThan(10);
    }
    expect(samples('recovery-time.other')).toEqual([]);
    expect(samples('leaderless-time')[0]![1]).toBeGreaterThan(samples('failover-time')[0]?.[1] ?? 100);
  });

  it.each([
    ['raft', 5, 'isolate: [leader, any]'],
    ['multi-paxos', 5, 'disk: leader, stall: true'],
    ['multi-paxos', 5, 'crash: [n2, n3, n4, n5]'],
    ['primary-backup', 3, 'disk: primary, fail-sync: true'],
  ])('%s of %i: %s', (protocol, nodes, fault) => {
    const samples = measured(protocol, [forASecond(fault)], nodes);
    for (const metric of leaderRole) expect(samples(metric).map(([id]) => id)).toEqual([0]);
  });
});

it.each([
  ['two-phase-commit', 'disk: coordinator, full: true'],
  ['three-phase-commit', 'crash: coordinator'],
  ['two-phase-commit', 'disk: coordinator, stall: true'],
  ['three-phase-commit', 'link: { from: coordinator, to: all }, loss: 100%'],
])('there is no failover from a coordinator of %s: %s', (protocol, fault) => {
  const samples = measured(protocol, [forASecond(fault)], 3);
  expect(samples('recovery-time.leader')).toEqual([[0, expect.any(Number)]]);
  expect(samples('failover-time')).toEqual([]);
  const gone = measured(protocol, ['{ at: 2s, crash: coordinator, for: forever }'], 3);
  expect(gone('failover-time')).toEqual([]);
  expect(gone('recovery-time')).toEqual([[0, null]]);
});

describe('a fault that leaves the leader working has no samples', () => {
  it.each([
    ['raft', 'crash: { any: 2, of: follower }'],
    ['raft', 'disk: { any: 2, of: follower }, full: true'],
    ['raft', 'disk: leader, slow: 10x'],
    ['raft', 'link: { from: leader, to: all }, delay: 20ms'],
    ['raft', 'link: { from: leader, to: all }, loss: 5%'],
    ['raft', 'link: { from: leader, to: { any: 2, of: follower } }, loss: 100%'],
    ['raft', 'link: { from: leader, to: all }, rate: 1MB/s'],
    ['raft', 'clock: leader, drift: 1%'],
    ['primary-backup', 'crash: { all: backup }'],
    ['primary-backup', 'isolate: { all: backup }'],
    ['primary-backup', 'isolate: view1'],
    ['two-phase-commit', 'crash: { any: 1, of: participant }'],
  ])('%s: %s', (protocol, fault) => {
    const samples = measured(protocol, [forASecond(fault)], protocol === 'raft' ? 5 : 3);
    for (const metric of leaderRole) expect(samples(metric)).toEqual([]);
    expect(samples('leaderless-time')[0]![1]).toBeLessThan(300);
  });
});

describe('the loss of leadership is attributed to the fault that caused it', () => {
  it('the crash that removes the majority, not earlier crashes', () => {
    const crash = (at: string) => `{ at: ${at}, crash: { any: 1, of: follower }, for: 1500ms }`;
    const samples = measured('raft', [crash('1500ms'), crash('2s'), crash('2200ms')]);
    for (const metric of termEnded) expect(samples(metric).map(([fault]) => fault)).toEqual([2]);
    expect(samples('recovery-time.other').map(([fault]) => fault)).toEqual([0, 1]);
  });

  it('a disk that fails at the next write, even if another fault started in between', () => {
    const faults = [
      '{ at: 1s, disk: leader, full: true, for: 3s }',
      '{ at: 1500ms, link: { from: leader, to: all }, delay: 1ms, for: 2s }',
    ];
    const text = (rate: string) =>
      `scenario: late\nprotocol: raft\nnodes: 3\nclients: { count: 1, rate: ${rate} }\nrun: { for: 4s, settle: 1s }\n` +
      `faults: [${faults.join(', ')}]\nexpect: { always: all, eventually: [] }`;
    for (let seed = 1; seed <= 3; seed += 1) {
      const { result, record } = runSeed(scenariosOf(text('0.7/s'))[0]!, seed, { record: true });
      const broke = record!.trace.find(({ kind }) => kind === 'disk-failure');
      const successor = record!.trace.find(
        ({ kind, role, timeUs }) => kind === 'role' && role === 'leader' && timeUs > (broke?.timeUs ?? 0),
      );
      const period = broke && { fromUs: broke.timeUs, untilUs: successor!.timeUs };
      const expected = period && [{ fault: 0, value: period.untilUs - period.fromUs, period }];
      expect(result.metrics['failover-time']).toEqual(expected);
    }
  });

  it('an undetected pause does not count towards the failover after a later crash', () => {
    const samples = measured('raft', ['{ at: 1s, pause: leader, for: 20ms }', '{ at: 2s, crash: leader, for: 1s }']);
    expect(samples('failover-time')).toEqual([[1, expect.any(Number)]]);
  });

  it('a primary that is cut off from its backups and then continues has a recovery, but no failover', () => {
    const samples = measured('primary-backup', [forASecond('partition: [[n1], [n2, n3]]')], 3);
    expect(samples('recovery-time.other')).toEqual([[0, expect.any(Number)]]);
    expect(samples('failover-time')).toEqual([]);
  });
});

describe('an initial leader', () => {
  it.each(['0s', '100ms..300ms'])('is active as soon as a majority is running: start %s', (start) => {
    const text =
      'scenario: start\nprotocol: two-phase-commit\nnodes: 3\n' +
      `run: { for: 2s, settle: 1s, start: ${start} }\nexpect: { eventually: [] }`;
    for (let seed = 1; seed <= 3; seed += 1) {
      const [vacant] = runSeed(scenariosOf(text)[0]!, seed).result.metrics['leaderless-time']!;
      expect(vacant!.value).toBeLessThanOrEqual(300_000);
      expect(vacant!.value! > 0).toBe(start !== '0s');
    }
  });
});

describe('two nodes that both claim leadership', () => {
  it('are a partitioned former leader and its successor', () => {
    const split = (fault: string) => measured('raft', [forASecond(fault)])('split-brain-time')[0]![1];
    expect(split('isolate: leader')).toBeGreaterThan(100);
    expect(split('crash: leader')).toBe(0);
    expect(measured('two-phase-commit', [forASecond('crash: coordinator')], 3)('split-brain-time')).toEqual([]);
  });
});

it.each([
  ['raft', [], 0],
  ['raft', ['isolate: follower'], 0],
  ['raft', ['crash: leader'], 1],
  ['raft', ['crash: leader', 'pause: leader'], 2],
  ['primary-backup', ['crash: primary'], 1],
])('counts the changes of leader in %s under %j', (protocol, faults, changes) => {
  const entries = faults.map((fault, index) => `{ at: ${1 + 2 * index}s, ${fault}, for: 1s }`);
  const text = `scenario: a\nprotocol: ${protocol}\nrun: { for: 5s, settle: 1s }\nfaults: [${entries}]`;
  expect(runSeed(scenariosOf(text)[0]!, 1).result.metrics['leader-changes']).toMatchObject([{ value: changes }]);
});

it('the phases of a failover add up to it', () => {
  const samples = measured('primary-backup', [forASecond('crash: primary')], 3);
  const [whole, detection, promotion] = ['', '.detection', '.promotion'].map(
    (part) => samples(`failover-time${part}`)[0]![1]!,
  );
  expect(Math.abs(detection! + promotion! - whole!)).toBeLessThanOrEqual(1);
});

it('a failover starts with the pause that causes it, even if the leader resumes before it is replaced', () => {
  const samples = measured('primary-backup', ['{ at: 2010ms, pause: primary, for: 112ms }'], 3);
  expect(samples('failover-time')[0]![1]).toBeGreaterThan(112);
});

it('a failover that the run does not complete is censored', () => {
  expect(measured('raft', ['{ at: 2s, crash: [n1, n2, n3, n4], for: forever }'])('failover-time')).toEqual([[0, null]]);
});
