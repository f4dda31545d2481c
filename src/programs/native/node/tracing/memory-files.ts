import { closeSync, ftruncateSync, readSync, writeSync } from 'node:fs';
import { LimitExceeded } from '../../../os/errno.ts';
import type { MemoryFiles } from '../../tracer.ts';
import { type Linux, SYS } from './linux.ts';

const [SEEK_DATA, SEEK_HOLE] = [3, 4];
/** A larger file is often sparse, so reading all of it would cost more than looking for its stores. */
const MOST_COMPARED_BYTES = 2 ** 20;

function resize(file: number, size: number): void {
  try {
    ftruncateSync(file, size);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EFBIG') throw error;
    throw new LimitExceeded('mapped a larger file than `ulimit -f` lets splitbrain create');
  }
}

/** Files in memory. A handle is one of the supervisor's descriptors. */
export function memoryFilesOf(linux: Linux): MemoryFiles {
  /** What each file held at the last comparison, unless the supervisor has changed it since. */
  const copies = new Map<number, Buffer>();
  const buffer = Buffer.allocUnsafe(MOST_COMPARED_BYTES);
  return {
    create(size) {
      const file = linux.memoryFile();
      if (file < 0) throw new LimitExceeded('mapped more files than `ulimit -n` lets splitbrain open');
      resize(file, size);
      return file;
    },
    resize(file, size) {
      copies.delete(file);
      resize(file, size);
    },
    read: (file, offset, into) => void into.fill(0, readSync(file, into, 0, into.length, offset)),
    write(file, offset, bytes) {
      copies.delete(file);
      writeSync(file, bytes, 0, bytes.length, offset);
    },
    mayHaveStores(file, size) {
      if (size > MOST_COMPARED_BYTES) return true;
      const contents = buffer.subarray(0, readSync(file, buffer, 0, size, 0));
      const copy = copies.get(file);
      if (copy?.equals(contents)) return false;
      if (copy?.length === contents.length) copy.set(contents);
      else copies.set(file, Buffer.from(contents));
      return true;
    },
    nextExtent(file, offset) {
      const start = linux.call(SYS.lseek, file, offset, SEEK_DATA, 0, 0, 0);
      return start < 0 ? null : [start, linux.call(SYS.lseek, file, start, SEEK_HOLE, 0, 0, 0)];
    },
    close(file) {
      copies.delete(file);
      closeSync(file);
    },
  };
}
