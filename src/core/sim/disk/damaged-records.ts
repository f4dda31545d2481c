import { drawIndex, type RandomStream } from '../random/random.ts';
import type { DiskDamage } from './disk-health.ts';
import type { StoredHandle } from './journal.ts';
import { StoredCell } from './stored-cell.ts';
import { StoredLog } from './stored-log.ts';

/** An entry of a log, or a whole cell or map. */
interface DiskRecord {
  readonly file: StoredHandle;
  readonly index: number | null;
}

/** The corrupted records of one disk. Damage lasts until a process is told of it, or its record is replaced or removed. */
export class DamagedRecords {
  private damaged: (DiskRecord & { readonly content: unknown })[] = [];

  /** Corrupts a durable record of these files, and returns its place, or null if they have none. */
  add(files: readonly StoredHandle[], where: 'tail' | 'random', random: RandomStream): DiskDamage | null {
    const record = where === 'tail' ? drawTail(files, random) : drawDurable(files, random);
    if (record === undefined) return null;
    this.damaged.push({ ...record, content: contentOf(record) });
    return placeOf(record);
  }

  /** Returns the first damaged record of each file, which is where a reader of that file stops. */
  find(): readonly DiskDamage[] {
    const first = new Map<StoredHandle, DiskRecord>();
    for (const record of this.damaged) {
      if (!Object.is(contentOf(record), record.content)) continue;
      const known = first.get(record.file);
      if (known === undefined || (record.index ?? 0) < (known.index ?? 0)) first.set(record.file, record);
    }
    return [...first.values()].map(placeOf);
  }

  clear(): void {
    this.damaged = [];
  }
}

function drawTail(files: readonly StoredHandle[], random: RandomStream): DiskRecord | undefined {
  const logs = files.filter((file) => file instanceof StoredLog);
  const tails = logs.map((file) => ({ file, index: file.survivingLength }));
  return drawRecord(tails.filter(isDurable), random);
}

/** Every durable record is equally likely. Unsynced records are rare, so the first draw usually finds one. */
function drawDurable(files: readonly StoredHandle[], random: RandomStream): DiskRecord | undefined {
  const records = files.flatMap(recordsOf);
  const drawn = drawRecord(records, random);
  return drawn === undefined || isDurable(drawn) ? drawn : drawRecord(records.filter(isDurable), random);
}

function drawRecord(records: readonly DiskRecord[], random: RandomStream): DiskRecord | undefined {
  return records.length === 0 ? undefined : records[drawIndex(random, records.length)];
}

function recordsOf(file: StoredHandle): readonly DiskRecord[] {
  if (!(file instanceof StoredLog)) return [{ file, index: null }];
  const length = file.length - file.firstIndex + 1;
  return Array.from({ length }, (_, offset) => ({ file, index: file.firstIndex + offset }));
}

function isDurable({ file, index }: DiskRecord): boolean {
  return !(file instanceof StoredLog) || (index! >= file.firstIndex && index! <= file.survivingLength);
}

/** A map is never rewritten as a whole, so no write repairs it. */
function contentOf({ file, index }: DiskRecord): unknown {
  if (file instanceof StoredLog) return file.at(index!);
  return file instanceof StoredCell ? file.durable : file;
}

function placeOf({ file, index }: DiskRecord): DiskDamage {
  return { file: file.name, index };
}
