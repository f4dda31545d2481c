import {
  closeSync,
  existsSync,
  fchmodSync,
  fchownSync,
  lstatSync,
  mkdirSync,
  openSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { streamNamed } from './stream-names.ts';
import { OutputError, writeAll } from './write-all.ts';

/** A destination for a report. Every method throws an `OutputError` if it fails. */
export interface Sink {
  write(text: string): Promise<void>;
  /** Finalises the output that has been written. */
  close(): void;
}

/** Text is buffered up to about this length before it is written. */
const CHUNK = 1 << 16;

/** Returns the sink for a file, or for the stream that a path such as `/dev/stdout` names. */
export function fileSink(name: string): Sink {
  const descriptor = streamNamed(name);
  if (descriptor === null) return new FileSink(name);
  return {
    async write(text) {
      try {
        writeAll(descriptor, text);
      } catch (error) {
        throw new OutputError(name, (error as Error).message);
      }
    },
    close: () => {},
  };
}

/**
 * A file that is created or replaced atomically, so that a reader never finds half a report. A replaced file keeps its
 * permissions, and a symbolic link to it stays a link. Pipes and devices are written directly.
 */
class FileSink implements Sink {
  private readonly name: string;
  private readonly file: string;
  private readonly partial: string;
  private descriptor: number | null = null;
  private readonly discard = () => {
    if (this.partial !== this.file) rmSync(this.partial, { force: true });
  };

  constructor(name: string) {
    this.name = name;
    const replaced = statSync(name, { throwIfNoEntry: false })?.isFile() ?? true;
    const isLink = lstatSync(name, { throwIfNoEntry: false })?.isSymbolicLink() ?? false;
    this.file = replaced && isLink ? this.trying(() => realpathSync(name)) : name;
    this.partial = replaced ? partialPathOf(this.file) : name;
  }

  /** Opens the file at the first write, so that an unused sink leaves nothing behind. */
  private open(): number {
    if (this.descriptor !== null) return this.descriptor;
    process.once('exit', this.discard);
    const replaced = this.partial === this.file ? undefined : statSync(this.file, { throwIfNoEntry: false });
    this.descriptor = openSync(this.partial, 'w', replaced?.mode);
    if (replaced !== undefined) copyPermissions(replaced, this.descriptor);
    return this.descriptor;
  }

  async write(text: string): Promise<void> {
    this.trying(() => writeAll(this.open(), text));
  }

  close(): void {
    this.trying(() => {
      closeSync(this.open());
      if (this.partial !== this.file) renameSync(this.partial, this.file);
    });
    process.off('exit', this.discard);
  }

  private trying<Result>(action: () => Result): Result {
    try {
      return action();
    } catch (error) {
      if (this.descriptor !== null) this.discard();
      process.off('exit', this.discard);
      throw new OutputError(this.name, reasonOf(error, this.name));
    }
  }
}

/** Even in characters of four bytes, this much of a name leaves room for the ending. */
const LONGEST_STEM = 50;

/** A killed process leaves this file behind, so its name shows which output it belongs to. */
function partialPathOf(file: string): string {
  const stem = [...basename(file)].slice(0, LONGEST_STEM).join('');
  return join(dirname(file), `${stem}.${process.pid}-${Math.abs(hash(file))}.partial`);
}

const UNCHANGED = -1;

function copyPermissions({ mode, uid, gid }: Stats, descriptor: number): void {
  try {
    fchmodSync(descriptor, mode);
    // Any member of the group may restore it, even if the owner cannot be restored.
    fchownSync(descriptor, UNCHANGED, gid);
    fchownSync(descriptor, uid, UNCHANGED);
  } catch {
    // Some file systems have no modes, and only root may give a file away. Neither is a reason to lose the output.
  }
}

/** Computes a hash that distinguishes the temporary files of one process from each other. */
function hash(text: string): number {
  return [...text].reduce((sum, character) => (Math.imul(sum, 31) + character.codePointAt(0)!) | 0, 7);
}

/** Writes a report that comes in many small pieces. */
export async function writeChunks(sink: Sink, chunks: Iterable<string>): Promise<void> {
  let pending: string[] = [];
  let length = 0;
  for (const chunk of chunks) {
    pending.push(chunk);
    length += chunk.length;
    if (length < CHUNK) continue;
    await sink.write(pending.join(''));
    pending = [];
    length = 0;
  }
  await sink.write(pending.join(''));
}

/** Creates a directory and its parents, unless they exist. */
export function makeDirectory(path: string): void {
  try {
    mkdirSync(path, { recursive: true });
  } catch (error) {
    throw new OutputError(path, existsSync(path) ? 'it is a file, not a directory' : (error as Error).message);
  }
}

/** Appends to a file that other commands also write. */
export function appendTo(file: string, text: string, hint: string): void {
  writeWhole(file, text, { flag: 'a', hint });
}

/** Creates a file, failing if it exists. An incomplete file is removed. */
export function writeNewFile(file: string, text: string): void {
  writeWhole(file, text, { flag: 'wx', hint: null });
}

function writeWhole(
  file: string,
  text: string,
  { flag, hint }: { readonly flag: string; readonly hint: string | null },
) {
  let descriptor: number | null = null;
  try {
    descriptor = openSync(file, flag);
    writeAll(descriptor, text);
    closeSync(descriptor);
  } catch (error) {
    if (descriptor !== null && flag === 'wx') rmSync(file, { force: true });
    throw new OutputError(file, reasonOf(error, file), hint);
  }
}

/** Writes a whole file atomically. Readers see either the old content or the new content. */
export async function writeFileAtomically(file: string, chunks: Iterable<string>): Promise<void> {
  const sink = fileSink(file);
  await writeChunks(sink, chunks);
  sink.close();
}

/** Describes why a file cannot be written. */
export function reasonOf(error: unknown, file: string): string {
  const code = (error as NodeJS.ErrnoException).code;
  if (!existsSync(dirname(file))) return `the directory ${dirname(file)} does not exist`;
  if (code === 'EISDIR' || statSync(file, { throwIfNoEntry: false })?.isDirectory()) return 'it is a directory';
  if (code === 'EACCES' || code === 'EPERM' || code === 'EROFS') return 'permission denied';
  return (error as Error).message;
}
