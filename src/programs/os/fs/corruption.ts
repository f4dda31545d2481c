import type { Corruption, DiskDamage } from '../../../core/sim/disk/disk-health.ts';
import { matchesPath } from '../../../core/sim/disk/path-pattern.ts';
import { drawIndex, type RandomStream } from '../../../core/sim/random/random.ts';
import type { ChangeLog } from './change-log.ts';
import type { ByteRange } from './file-crash.ts';
import type { RegularFile } from './inodes.ts';

/** The last write to each file, oldest first. */
export type LastWrites = Map<RegularFile, ByteRange>;

interface Damage {
  readonly how: Corruption;
  readonly random: RandomStream;
  /** A pattern that the file's path must match. */
  readonly path: string;
  readonly timeUs: number;
}

/** Damages one of the files that a node has written. Returns null if there is no such file. */
export function corruptFile(
  lastWrites: LastWrites,
  log: ChangeLog,
  { how, random, path, timeUs }: Damage,
): DiskDamage | null {
  const files = [...lastWrites].filter(
    ([file, { at }]) => file.nameCount > 0 && at < file.size && matchesPath(path, file.path),
  );
  if (files.length === 0) return null;
  const [file, { at, length }] = files.at(how === 'tail' ? -1 : drawIndex(random, files.length))!;
  const [from, to] = [how === 'tail' ? at : 0, Math.min(file.size, at + length)];
  const offset = from + drawIndex(random, to - from);
  if (how === 'truncate') {
    const { size } = file;
    // A crash must not bring the removed bytes back, so the truncation and the changes before it are durable.
    const step = { sequence: ++log.sequence, timeUs };
    log.unsynced.addData(file, { ...step, at: offset, length: null, sizeBefore: size, before: file.resize(offset) });
    log.unsynced.sync(file, step.sequence, false);
    for (const mapping of file.mappings) mapping.follow(offset, size);
    return { file: file.path, index: offset, truncated: true };
  }
  file.write(offset, Uint8Array.of(file.slice(offset, 1)[0]! ^ (1 << drawIndex(random, 8))));
  for (const mapping of file.mappings) mapping.follow(offset, offset + 1);
  return { file: file.path, index: offset };
}
