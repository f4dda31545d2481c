// The operations of `node:fs`. Each takes effect at once; fs.ts derives the callback and promise forms from them.
import { posix } from 'node:path';
import type { OpenMode } from '../../../../os/fs/open-file.ts';
import type { Sync } from '../../../../os/fs/storage.ts';
import { codedError, invalidType } from '../errors.ts';
import { bufferOf, system } from '../support.ts';
import { checkObject, checkOptions, integer, invalidValue, ofType, outOfRange } from '../validate.ts';
import { Dir } from './dir.ts';
import { exists, masked, metadataCalls, READ, requireAccess, setPermissions, stat, WRITE } from './metadata.ts';
import { Dirent } from './stats.ts';
import { asSystemCall, bytesOf, call, type Options, optionsOf, type Path, textOf } from './system-call.ts';

/** A path, a descriptor or a FileHandle. */
type File = Path | number | { readonly fd: number };

const STANDARD_STREAMS = [0, 1, 2];
const COPYFILE_EXCL = 1;

/** The last sync that an operation has started, and whether the current operation is synchronous. */
export const syncs: { last: Sync | null; areBlocking: boolean } = { last: null, areBlocking: false };

/** Converts flags, such as 'a+' or `O_RDWR | O_APPEND`, with the values that Linux uses. */
function modeOf(flags: string | number): OpenMode {
  if (typeof flags === 'number') {
    const has = (bit: number) => (flags & bit) !== 0;
    const access = { read: !has(1), write: has(3), append: has(0o2000), sync: has(0o10000) };
    return { ...access, create: has(0o100), exclusive: has(0o200), truncate: has(0o1000), directory: has(0o200000) };
  }
  if (!/^(rs?|sr|wx?|xw|a[xs]?|[xs]a)\+?$/.test(flags))
    throw codedError('ERR_INVALID_ARG_VALUE', `The argument 'flags' is invalid. Received '${flags}'`, TypeError);
  const has = (letter: string) => flags.includes(letter);
  const access = { read: has('r') || has('+'), write: !has('r') || has('+'), append: has('a'), sync: has('s') };
  return { ...access, create: !has('r'), exclusive: has('x'), truncate: has('w') };
}

function sync(syscall: string, fd: number): void {
  if (STANDARD_STREAMS.includes(fd)) return;
  call(syscall, [], (files) => {
    syncs.last = files.sync(fd, syncs.areBlocking);
    if (syncs.areBlocking) system.port.blockUntil(syncs.last);
    if (syncs.last.error !== null) throw { code: syncs.last.error };
  });
}

function withFile<Result>(
  file: File,
  flags: string | number,
  action: (fd: number) => Result,
  mode?: Options['mode'],
): Result {
  if (typeof file === 'number') return action(file);
  if (typeof file === 'object' && file !== null && 'fd' in file) return action(file.fd);
  const fd = calls.open(file, flags, mode);
  try {
    return action(fd);
  } finally {
    calls.close(fd);
  }
}

function decoded(bytes: Buffer, encoding: Options['encoding']): string | Buffer {
  return encoding && encoding !== 'buffer' ? bytes.toString(encoding) : bytes;
}

/** A write with any other position goes to the descriptor's own offset. */
function writeOffsetOf(position: unknown): number | null {
  const offset = typeof position === 'bigint' ? Number(position) : position;
  return Number.isSafeInteger(offset) && (offset as number) >= 0 ? (offset as number) : null;
}

function readOffsetOf(position: unknown): number | null {
  const offset = integer(typeof position === 'bigint' ? Number(position) : (position ?? -1), 'position', -1);
  return offset === -1 ? null : offset;
}

/** Parses `(offset, length, position)`, or an object with these fields, into a slice of the buffer and the position. */
function rangeOf(view: unknown, args: readonly unknown[]): readonly [Buffer, position: unknown] {
  if (!ArrayBuffer.isView(view)) throw invalidType('buffer', 'an instance of Buffer, TypedArray, or DataView');
  const buffer = bufferOf(view);
  const [first] = args;
  const named = typeof first === 'object' && first !== null ? (first as Record<string, unknown>) : null;
  const [offset, length, position] = named === null ? args : [named.offset, named.length, named.position];
  const start = integer(offset ?? 0, 'offset');
  const size = Number(length ?? buffer.length - start);
  if (size < 0 || start + size > buffer.length) throw outOfRange('length', `>= 0 && <= ${buffer.length - start}`, size);
  return [buffer.subarray(start, start + size), position];
}

/** Repeats a short write, as Node does, so that a full disk gives an error. */
export function writeAll(fd: number, bytes: Buffer, position: number | null = null): void {
  let done = 0;
  do done += calls.write(fd, bytes.subarray(done), { position: position === null ? null : position + done });
  while (done < bytes.length);
}

function writeFile(file: File, data: unknown, given: Options | string | undefined, usualFlag: string): void {
  const { encoding, flag = usualFlag, flush, mode } = optionsOf(given);
  ofType('boolean', flush ?? false, 'options.flush');
  const bytes = bytesOf(data, encoding);
  const write = (fd: number) => {
    writeAll(fd, bytes);
    if (flush) calls.fsync(fd);
  };
  withFile(file, flag, write, mode);
}

function entriesOf(path: string, isRecursive: boolean): readonly Dirent[] {
  const entries = call('scandir', [path], (files, at) => {
    const found = files.list(at);
    if (found === null) throw { code: 'ENOTDIR' };
    return [...found].map(
      ([name, isDirectory]) => new Dirent(Buffer.from(name, 'latin1').toString(), path, isDirectory),
    );
  });
  const inner = (entry: Dirent) => (entry.isDirectory() ? entriesOf(posix.join(path, entry.name), true) : []);
  return isRecursive ? [...entries, ...entries.flatMap(inner)] : entries;
}

function encodedName(name: string, { encoding }: Options): string | Buffer {
  return decoded(Buffer.from(name), encoding ?? 'utf8');
}

function withEncodedName(entry: Dirent, options: Options): Dirent {
  return Object.assign(entry, { name: encodedName(entry.name, options) });
}

export const calls = {
  ...metadataCalls,
  open: (path: Path, flags?: string | number | null, permissions?: Options['mode'] | null): number =>
    call('open', [path], (files, at) => {
      const mode = modeOf(flags ?? 'r');
      const created = mode.create && !exists(path) ? masked(permissions ?? 0o666) : null;
      if (created === null && !mode.exclusive)
        requireAccess(files, at, (mode.read ? READ : 0) | (mode.write ? WRITE : 0));
      const fd = files.open(at, mode);
      if (created !== null) setPermissions(files, fd, created);
      return fd;
    }),
  close(fd: number): void {
    if (!STANDARD_STREAMS.includes(fd)) call('close', [], (files) => files.descriptors.close(fd));
  },
  read(fd: number, buffer: ArrayBufferView, ...range: unknown[]): number {
    if (fd === 0) system.unsupported('Reading the standard input');
    if (buffer?.byteLength === 0 && Number(range[1]) > 0)
      throw invalidValue('buffer', 'is empty and cannot be written');
    const [into, position] = rangeOf(buffer, range);
    const offset = into.length === 0 ? null : readOffsetOf(position);
    return call('read', [], (files) => files.descriptors.get(fd).read(into, offset));
  },
  write(fd: number, data: unknown, ...rest: unknown[]): number {
    const [bytes, position] =
      typeof data === 'string' ? [bufferOf(data, rest[1] as string), rest[0]] : rangeOf(data, rest);
    const offset = writeOffsetOf(position);
    if (STANDARD_STREAMS.includes(fd)) {
      process.stdout.write(bytes);
      return bytes.length;
    }
    return call('write', [], (files) => {
      const count = files.descriptors.get(fd).write(bytes, offset);
      if (files.descriptors.get(fd).mode.sync) sync('write', fd);
      return count;
    });
  },
  writev: (fd: number, buffers: readonly ArrayBufferView[], position?: number): number =>
    calls.write(fd, Buffer.concat(buffers.map((each) => rangeOf(each, [])[0])), { position }),
  fsync: (fd: number): void => sync('fsync', fd),
  fdatasync: (fd: number): void => sync('fdatasync', fd),
  ftruncate: (fd: number, size = 0): void => {
    const length = Math.max(0, integer(size, 'len', Number.MIN_SAFE_INTEGER));
    call('ftruncate', [], (files) => files.descriptors.get(fd).truncate(length));
  },
  truncate: (path: Path, size = 0): void => withFile(path, 'r+', (fd) => calls.ftruncate(fd, size)),
  realpath: (path: Path, options?: Options | string): string | Buffer =>
    stat('lstat', path)! && encodedName(posix.resolve('/app', textOf(path)), optionsOf(options)),
  readlink: (path: Path): never =>
    call('readlink', [path], (files, at) => {
      files.describe(at);
      throw { code: 'EINVAL' };
    }),

  readFile(file: File, given?: Options | string): string | Buffer {
    const { encoding, flag = 'r', buffer } = optionsOf(given);
    if (buffer !== undefined) system.unsupported("The option 'buffer' of readFile");
    return withFile(file, flag, (fd) => {
      const bytes = Buffer.alloc(fd === 0 ? 1 : calls.fstat(fd).size);
      return decoded(bytes.subarray(0, calls.read(fd, bytes)), encoding);
    });
  },
  writeFile: (file: File, data: unknown, options?: Options | string) => writeFile(file, data, options, 'w'),
  appendFile: (file: File, data: unknown, options?: Options | string) => writeFile(file, data, options, 'a'),
  copyFile(from: Path, to: Path, mode = 0): void {
    asSystemCall('copyfile', [from, to], () => {
      calls.writeFile(to, calls.readFile(from), { flag: mode & COPYFILE_EXCL ? 'wx' : 'w' });
      calls.chmod(to, calls.stat(from)!.mode);
    });
  },

  readdir(path: Path, given?: Options | string): readonly (string | Buffer | Dirent)[] {
    const options = optionsOf(given);
    const entries = entriesOf(textOf(path), options.recursive ?? false);
    const nameOf = ({ parentPath, name }: Dirent) => posix.relative(textOf(path), posix.join(parentPath, name));
    return entries.map((entry) =>
      options.withFileTypes ? withEncodedName(entry, options) : encodedName(nameOf(entry), options),
    );
  },
  opendir(path: Path, given?: Options | string): Dir {
    const options = optionsOf(given);
    const entries = asSystemCall('opendir', [path], () => entriesOf(textOf(path), options.recursive ?? false));
    return new Dir(
      textOf(path),
      entries.map((entry) => withEncodedName(entry, options)),
    );
  },
  /** With `recursive`, returns the first directory that it had to create. */
  mkdir(path: Path, options?: Options | Options['mode'] | null): string | undefined {
    const { recursive: isRecursive, mode } =
      typeof options === 'object' ? (options ?? {}) : { recursive: false, mode: options };
    checkOptions({ recursive: isRecursive }, { recursive: 'boolean' });
    if (isRecursive && exists(path) && calls.stat(path)!.isDirectory()) return undefined;
    const parent = posix.dirname(textOf(path));
    const first = isRecursive && !exists(parent) ? calls.mkdir(parent, options) : undefined;
    call('mkdir', [path], (files, at) => {
      files.makeDirectory(at);
      setPermissions(files, at, masked(mode ?? 0o777));
    });
    return isRecursive ? (first ?? posix.resolve('/app', textOf(path))) : undefined;
  },
  mkdtemp(prefix: Path, options?: Options | string): string | Buffer {
    const path = textOf(prefix) + crypto.randomUUID().slice(0, 6);
    asSystemCall('mkdtemp', [`${textOf(prefix)}XXXXXX`], () => calls.mkdir(path, 0o700));
    return encodedName(path, optionsOf(options));
  },
  rmdir(path: Path, options?: Options): void {
    if (options?.recursive !== undefined) throw invalidValue('options.recursive', 'is no longer supported');
    call('rmdir', [path], (files, at) => files.removeDirectory(at));
  },
  unlink: (path: Path): void => call('unlink', [path], (files, at) => files.unlink(at)),
  rm(path: Path, options: Options = {}): void {
    checkObject(options, 'options');
    checkOptions(options, { recursive: 'boolean', force: 'boolean' });
    const { recursive, force } = options;
    if (force && !exists(path)) return;
    if (!calls.lstat(path)!.isDirectory()) calls.unlink(path);
    else if (!recursive)
      throw codedError('ERR_FS_EISDIR', `Path is a directory: rm returned EISDIR (is a directory) ${path}`);
    else {
      for (const { parentPath, name } of entriesOf(textOf(path), false))
        calls.rm(posix.join(parentPath, name), { recursive });
      calls.rmdir(path);
    }
  },
  rename: (from: Path, to: Path): void => call('rename', [from, to], (files, a, b) => files.rename(a, b)),
  link: (from: Path, to: Path): void => call('link', [from, to], (files, a, b) => files.link(a, b)),
};
