/**
 * The faults of the crash-recovery model, for use in `survives`: process crashes, restarts and pauses, clock errors,
 * and message loss, delay, duplication and partitions. A protocol that tolerates more faults adds them to this list.
 */
export const crashRecovery: readonly string[] = [
  'crash',
  'restart',
  'pause',
  'partition',
  'isolate',
  'block',
  'heal',
  'link',
  'clock',
  'flood',
  'message',
];
