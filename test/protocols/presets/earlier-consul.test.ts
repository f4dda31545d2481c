import { expect, it } from 'vitest';
import { swept } from '../../report/swept.ts';

const ELECTION_TIMEOUT_MS = 1000;

it.each([
  { settings: 'raft_prevote_disabled: true, leave_on_terminate: true', handsOver: true, hasNote: true },
  { settings: 'raft_prevote_disabled: true, leave_on_terminate: false', handsOver: false, hasNote: false },
  { settings: 'leave_on_terminate: true', handsOver: true, hasNote: false },
])('the preset consul notes a handover that an earlier version may lack: $settings', (row) => {
  const { report, metrics } = swept(`protocol: { preset: consul, raft_multiplier: 1, ${row.settings} }
clients: 0
run: { for: 12s }
faults: [{ at: 6s, stop: leader }]`);
  expect(metrics['failover-time']!.max! < ELECTION_TIMEOUT_MS).toBe(row.handsOver);
  expect(report.includes('before October 2021')).toBe(row.hasNote);
});
