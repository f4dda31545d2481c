import type { DiskTrouble } from '../../sim/hardware-faults.ts';
import { defineFault } from '../definition.ts';
import { crash } from './crash.ts';
import { pause } from './pause.ts';

/** The disk failures that persist for the duration of the fault. Slow disks are handled separately. */
const troubles: readonly DiskTrouble[] = ['stall', 'fail-sync', 'lying-sync', 'full'];

export const disk = defineFault({
  verb: 'disk',
  noun: 'disk fault',
  about: 'A disk is slow, blocked, failing or full, or it loses or corrupts data.',
  example: '{ at: 2s, disk: leader, slow: 10x, for: 4s }',
  subject: 'target',
  modifiers: {
    slow: {
      kind: 'factor',
      about: 'each sync takes this many times as long; a duration sets `sync`',
      default: null,
      orDuration: 'sync',
    },
    sync: { kind: 'duration', about: 'each sync takes at least this long', default: null, positive: true },
    stall: { kind: 'flag', about: 'no sync completes while the fault lasts', default: null },
    'fail-sync': { kind: 'flag', about: 'the next sync fails, which crashes the process', default: null },
    'lying-sync': { kind: 'flag', about: 'syncs report success, but a crash loses their writes', default: null },
    corrupt: {
      kind: 'choice',
      about:
        "flips bits in the last durable record or in a random one, which a checksum detects at the next start; flips a bit in a program's file, or truncates it",
      default: null,
      of: ['tail', 'random', 'truncate'],
    },
    full: { kind: 'flag', about: 'the next write fails, which crashes the process', default: null },
    error: {
      kind: 'choice',
      about:
        "a program's writes that need space fail with ENOSPC, or its syncs fail with EIO; the process keeps running",
      default: null,
      of: ['ENOSPC', 'EIO'],
    },
    path: {
      kind: 'text',
      about: "limits `corrupt` or `error` to the program's files that match a pattern, such as '*.wal'",
      default: null,
      narrows: ['corrupt', 'error'],
    },
    once: { kind: 'flag', about: 'only one call fails with `error`', default: null, narrows: ['error'] },
    'may-exit': {
      kind: 'flag',
      about: 'a process that has received the `error` may exit with a failure, and is then started again',
      default: null,
      narrows: ['error'],
    },
  },
  needs: 'one',
  momentary: false,
  momentaryWith: ['corrupt'],
  altersDisks: true,
  isLasting: (given) => (given.corrupt !== undefined || given['lying-sync'] === true ? true : undefined),
  disablesLater: isUseless,
  degrades: true,
  /**
   * A slow or stalled disk is equivalent to a pause, and a failing disk is equivalent to a crash. Only data loss and
   * corruption are more severe.
   */
  noWorseThan(given) {
    if (isSlow(given) || given.stall === true) return pause.verb;
    return isUseless(given) ? crash.verb : 'disk';
  },
  start({ hardware }, { id, nodes, entry: { modifiers } }) {
    const { slow, sync, corrupt, error, path, once, 'may-exit': mayExit } = modifiers;
    for (const node of nodes) {
      if (isSlow(modifiers)) hardware.slowDisk(node, slow ?? 1, sync);
      if (corrupt !== undefined) hardware.flipBits(node, corrupt, path);
      if (error !== undefined) hardware.startErrors(node, { id, code: error, path: path ?? null, once, mayExit });
      for (const trouble of troubles) if (modifiers[trouble] === true) hardware.startTrouble(node, trouble);
    }
  },
  end({ hardware }, { id, nodes, entry: { modifiers } }) {
    const { slow, sync, error } = modifiers;
    for (const node of nodes) {
      if (isSlow(modifiers)) hardware.endSlowDisk(node, slow ?? 1, sync);
      if (error !== undefined) hardware.endErrors(node, id);
      for (const trouble of troubles) if (modifiers[trouble] === true) hardware.endTrouble(node, trouble);
    }
  },
});

export function isSlow({ slow, sync }: { readonly slow?: number; readonly sync?: number }): boolean {
  return slow !== undefined || sync !== undefined;
}

/** Whether the disk fault prevents every write from becoming durable. */
function isUseless(given: { readonly [Name in DiskTrouble]?: boolean }): boolean {
  return given.stall === true || given['fail-sync'] === true || given.full === true;
}
