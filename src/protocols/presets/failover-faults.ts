// scripts/compare-presets.js loads this file on its own, so it must not import anything.

/**
 * The rows of the table in test/fidelity/failovers.md. Each fault lasts until the end of the run, unless it
 * is instantaneous or has `for`.
 */
export const FAILOVER_FAULTS: readonly string[] = [
  'crash: leader',
  'kill: leader',
  'stop: leader',
  'pause: leader',
  'restart: leader',
  'kill: leader, for: 100ms',
  'stop: leader, for: 100ms',
  'restore: leader, empty: true, for: 100ms',
  'deploy: leader, set: { … }, graceful: true',
  'slow: leader, by: 10x',
  'clock: leader, jump: 1h',
  'clock: leader, jump: -1h',
  'clock: leader, drift: 10%',
  'disk: leader, stall: true',
  'disk: leader, sync: 3s',
  'disk: leader, fail-sync: true',
  'disk: leader, full: true',
  'disk: leader, lying-sync: true',
  'disk: leader, corrupt: tail',
  'flood: leader, rate: 20/s',
  'byzantine: leader, silent: true',
  'isolate: leader',
  'partition: [[leader], rest]',
  'block: { from: leader, to: all }',
  'block: { from: all, to: leader }',
  'block: { from: leader, to: follower }',
  'link: { from: leader, to: all }, delay: 200ms',
  'link: { from: leader, to: all }, loss: 20%',
  'kill: follower',
  'isolate: follower',
  'disk: follower, stall: true',
  'kill: store',
  'block: { from: leader, to: store }',
];
