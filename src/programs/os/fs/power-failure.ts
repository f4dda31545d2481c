// Chooses what a power failure leaves of a node's unsynced changes.

import type { CrashState } from '../../../sim/disk/disk-health.js';
import { FILES } from '../../../sim/disk/file-record.js';
import type { DiskDevice, UndoneChange } from '../../../sim/disk/file-store.js';
import { drawIndex, randomStream } from '../../../sim/random/random.js';
import type { ChangeLog } from './change-log.js';

/** Leaves the state that the scenario has chosen. */
export function leaveState(log: ChangeLog, { journal }: DiskDevice, state: CrashState): readonly UndoneChange[] {
  const { unsynced } = log;
  log.seed = null;
  log.writeBack();
  // The program has got past its blocking syncs, so they have completed.
  for (const sync of log.syncs) if (sync.blocks && sync.record <= log.lastRecord && !journal.isLying) log.settle(sync);
  if (typeof state === 'number') return unsynced.crash(randomStream(String(state), FILES));
  const torn = state === 'partial' ? unsynced.tearLatest() : [];
  if (state === 'latest') unsynced.keepLatest();
  else if (state !== 'lost') unsynced.sync(null, log.sequence, false);
  return [...unsynced.crash(null), ...torn];
}

/** Leaves a state that depends on the seed. See `FileStore.crash`. */
export function leaveRandomState(
  log: ChangeLog,
  { journal }: DiskDevice,
  kept: number,
  isTorn: boolean,
): readonly UndoneChange[] {
  if (log.seed === null) return [];
  const random = randomStream(String(log.seed), FILES);
  log.seed = null;
  log.writeBack();
  const outcome = isTorn ? 'some' : (['none', 'all', 'some', 'some', 'some', 'some'] as const)[drawIndex(random, 6)];
  if (outcome === 'all' && !journal.isLying) log.unsynced.sync(null, log.sequence, false);
  // What a program does after a blocking sync has happened only if that sync has completed.
  for (const sync of log.syncs.filter(({ record }) => record > journal.durable)) {
    const completes = sync.record <= journal.durable + kept || (sync.blocks && outcome === 'some' && random() < 0.5);
    if (completes && !journal.isLying) log.settle(sync);
    else if (sync.blocks) {
      log.unsynced.revert(sync.sequence);
      break;
    }
  }
  return log.unsynced.crash(outcome === 'none' ? null : random);
}
