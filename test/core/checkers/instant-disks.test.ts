import { expect, it } from 'vitest';
import { hardCase } from '../runner/scenario-of.ts';

// A single-node quorum decides in the same handler that wrote, which is correct if the disk needs no sync.
it.each([
  ['raft', 1, 1],
  ['raft', 1, 3],
  ['multi-paxos', 1, 1],
  ['multi-paxos', 1, 3],
  ['paxos', 0, 1],
  ['paxos', 0, 3],
  ['primary-backup', 1, 1],
  ['primary-backup', 1, 2],
  ['two-phase-commit', 1, 1],
  ['three-phase-commit', 1, 1],
])('%s with disks that need no sync, %i clients, %i nodes', (protocol, clients, nodes) => {
  for (let seed = 1; seed <= 5; seed += 1) {
    const { result } = hardCase(
      seed,
      `protocol: ${protocol}`,
      `nodes: ${nodes}`,
      `clients: ${clients}`,
      'disk: { sync: 0 }',
      'run: { for: 1500ms, settle: 1s }',
      'faults: [{ at: 500ms, crash: any, for: 300ms }]',
      'expect: { always: all, eventually: [] }',
    );
    expect(result.violations).toEqual([]);
  }
});
