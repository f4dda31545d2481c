import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { asStoredBy } from '../../operations/store/migrations/as-stored.ts';

const STALL = '{ at: 30s, disk: LEADER, stall: true, for: 60s }';

describe.each([
  ['consul', 'leader'],
  ['patroni', 'primary'],
])('the preset %s', (preset, leader) => {
  function run(fault: string, { options = '', release }: { options?: string; release?: string } = {}) {
    const text = `scenario: hung-disk
protocol: { preset: ${preset}, ${options} }
clients: { count: 1, rate: 1/s, mix: { write: 1 } }
run: { for: 100s, start: 0 }
faults: [${fault.replace('LEADER', leader)}]`;
    const { scenarios } = loadScenarios({
      file: 'test.yaml',
      text: asStoredBy(release, text),
      registry: defaultRegistry(),
    });
    const { hash, marks, metrics, violations } = runSeed(scenarios[0]!, 1).result;
    expect(violations).toEqual([]);
    return { hash, marks, leaderChanges: metrics['leader-changes']![0]!.value };
  }
  const WAITING = { options: 'heartbeatsWaitForDisk: true' };

  it('does not replace a leader whose disk hangs, unless its heartbeats wait for the disk', () => {
    expect(run(STALL).leaderChanges).toBe(0);
    expect(run(STALL, WAITING).leaderChanges).toBe(1);
  });

  it('keeps its leader while all other disks hang', () => {
    const followers = leader === 'leader' ? 'follower' : 'backup';
    const { marks } = run(STALL.replace('LEADER', `{ all: ${followers} }`));
    expect(marks).not.toContain('leader-stepped-down');
    expect(marks).not.toContain('primary-stepped-down');
  });

  it('sends no keep-alive if the disks are fast', () => {
    const crash = '{ at: 30s, crash: LEADER, for: 60s }';
    expect(run(crash).hash).toBe(run(crash, WAITING).hash);
  });

  it('repeats the run that 0.8.0 stored', () => {
    const options =
      preset === 'patroni'
        ? `${WAITING.options}, demotedRetry: 10s, leaderLock: false`
        : `${WAITING.options}, quorumCheck: periodic, quorumTimeout: null`;
    expect(run(STALL, { release: '0.8.0' }).hash).toBe(run(STALL, { options }).hash);
  });
});
