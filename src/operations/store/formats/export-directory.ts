/**
 * Writes files into a directory that may hold the user's own files. A manifest lists what was written, and only those
 * files are ever replaced.
 */
import {
  closeSync,
  ftruncateSync,
  lstatSync,
  mkdirSync,
  openSync,
  readFileSync,
  rmdirSync,
  type Stats,
  symlinkSync,
  unlinkSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import type { Interruptible } from '../../../core/runner/turns.ts';
import { reasonOf } from '../../../io/sink.ts';
import type { Entry, WriteEntries } from '../../jobs/programs/exports.ts';

const DIRECTORY = 'directory';
const CHUNKS_A_TURN = 64;
/** Each path that was written, with the stamp that it had afterwards. */
const manifest = v.object({ kind: v.literal('splitbrain-files'), files: v.array(v.tuple([v.string(), v.string()])) });

class Refusal extends Error {}

export const writeEntries: WriteEntries = function* (directory, kind, entries) {
  try {
    mkdirSync(directory, { recursive: true });
    yield* new ExportDirectory(directory, join(directory, `.splitbrain-${kind}.json`)).replace(entries);
    return null;
  } catch (error) {
    if (error instanceof Refusal) return `${error.message} Move it, or choose another directory.`;
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    return `Cannot write to ${directory}: ${reasonOf(error, directory)}.`;
  }
};

class ExportDirectory {
  private readonly root: string;
  private readonly manifestPath: string;
  private readonly written: Map<string, string>;

  constructor(root: string, manifestPath: string) {
    this.root = root;
    this.manifestPath = manifestPath;
    this.written = new Map(readManifest(manifestPath));
  }

  /** Checks every path before it changes anything. */
  *replace(entries: readonly Entry[]): Interruptible<void> {
    for (const { path, type } of entries) {
      const stats = this.statsOf(path);
      if (stats === undefined || (stats.isDirectory() && type === DIRECTORY) || this.isOwn(path)) continue;
      const why = this.written.has(path) ? 'has changed since splitbrain wrote it' : 'was not written by splitbrain';
      throw new Refusal(`${this.real(path)} ${why}.`);
    }
    for (const path of [...this.written.keys()].reverse()) if (this.isOwn(path)) this.remove(path);
    const files: [string, string][] = [];
    try {
      for (const entry of entries) {
        yield 'events';
        const existed = this.statsOf(entry.path) !== undefined;
        if (existed && entry.type === DIRECTORY && !this.written.has(entry.path)) continue;
        try {
          if (!(existed && entry.type === DIRECTORY)) yield* create(this.real(entry.path), entry);
        } finally {
          // A file that a full disk has cut short must still be replaceable.
          const stats = existed && entry.type !== DIRECTORY ? undefined : this.statsOf(entry.path);
          if (stats !== undefined) files.push([entry.path, stampOf(stats)]);
        }
      }
    } finally {
      writeFileSync(this.manifestPath, `${JSON.stringify({ kind: 'splitbrain-files', files })}\n`);
    }
  }

  private real(path: string): Buffer {
    return Buffer.concat([Buffer.from(join(this.root, '/')), Buffer.from(path, 'latin1')]);
  }

  /** Returns nothing unless each parent is a real directory, so that no path leads out of the root. */
  private statsOf(path: string): Stats | undefined {
    const names = path.split('/');
    if (names.some((name) => /^\.{0,2}$|\0/.test(name) || (process.platform === 'win32' && /[\\:]/.test(name))))
      throw new Refusal(`${this.manifestPath} cannot list the path ${JSON.stringify(path)}.`);
    let stats: Stats | undefined;
    for (let depth = 1; depth <= names.length; depth += 1) {
      if (depth > 1 && !stats?.isDirectory()) return undefined;
      stats = lstatSync(this.real(names.slice(0, depth).join('/')), { throwIfNoEntry: false });
    }
    return stats;
  }

  private isOwn(path: string): boolean {
    const stats = this.statsOf(path);
    return stats !== undefined && this.written.get(path) === stampOf(stats);
  }

  /** A directory stays if the user has put files into it. */
  private remove(path: string): void {
    try {
      (this.written.get(path) === DIRECTORY ? rmdirSync : unlinkSync)(this.real(path));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOTEMPTY') throw error;
    }
  }
}

function readManifest(path: string): readonly [string, string][] {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return [];
  try {
    return v.parse(manifest, stats.isFile() ? JSON.parse(readFileSync(path, 'utf8')) : null).files;
  } catch {
    throw new Refusal(`${path} was not written by splitbrain, or is damaged.`);
  }
}

function stampOf(stats: Stats): string {
  return stats.isDirectory() ? DIRECTORY : `${stats.size} ${stats.mtimeMs}`;
}

/** The owner can always read and replace what is written. Other permissions are kept, because PostgreSQL checks them. */
function* create(path: Buffer, entry: Entry): Interruptible<void> {
  if (entry.type === 'directory') return void mkdirSync(path, { mode: (entry.mode & 0o777) | 0o700 });
  if (entry.type === 'symlink') return symlinkSync(Buffer.from(entry.target, 'latin1'), path);
  const fd = openSync(path, 'wx', (entry.mode & 0o777) | 0o600);
  try {
    let count = 0;
    for (const [offset, bytes] of entry.content.chunks()) {
      for (let done = 0; done < bytes.length;) done += writeSync(fd, bytes, done, bytes.length - done, offset + done);
      if (++count % CHUNKS_A_TURN === 0) yield 'events';
    }
    ftruncateSync(fd, entry.content.size);
  } finally {
    closeSync(fd);
  }
}
