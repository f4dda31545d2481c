// The operations of `node:fs`. Each takes effect at once; fs.ts derives the callback and promise forms from them.
import { posix } from 'node:path';
import type { OpenMode } from '../../../../../os/fs/file-system.js';
import type { NodeFiles } from '../../../node-files.js';
import { abortError, codedError, describeCode, invalidType, systemError } from '../errors.js';
import { bufferOf, system } from '../support.js';
import { Dir, Dirent, Stats } from './stats.js';

export type Path = string | Buffer | URL;
/** A path, a descriptor or a FileHandle. */
type File = Path | number | { readonly fd: number };

interface Options {
  readonly encoding?: BufferEncoding | 'buffer' | null;
  readonly flag?: string | number;
  readonly flush?: boolean;
  readonly recursive?: boolean;
  readonly force?: boolean;
  readonly bigint?: boolean;
  readonly withFileTypes?: boolean;
  readonly throwIfNoEntry?: boolean;
  readonly signal?: AbortSignal;
}

const STANDARD_STREAMS = [0, 1, 2];
const COPYFILE_EXCL = 1;

/** The number of the last sync that an operation has started. */
export const lastSync = { number: 0 };

function optionsOf(given: Options | string | null | undefined): Options {
  const options = (typeof given === 'string' ? { encoding: given } : (given ?? {})) as Options;
  if (options.signal?.aborted) throw abortError(options.signal);
  return options;
}

function textOf(path: unknown): string {
  if (path instanceof URL) return decodeURIComponent(path.pathname);
  if (typeof path === 'string' || Buffer.isBuffer(path)) return String(path);
  throw invalidType('path', 'of type string or an instance of Buffer or URL');
}

/** Makes a system call, and converts its errors to Node's. The action receives absolute paths with one character per byte. */
function call<Result>(
  syscall: string,
  given: readonly Path[],
  action: (files: NodeFiles, ...paths: string[]) => Result,
): Result {
  const [path, dest] = given.map(textOf);
  const paths = given.map((each) => Buffer.from(posix.resolve('/app', textOf(each))).toString('latin1'));
  try {
    if (path === '') throw { code: 'ENOENT' };
    return action(system.port.files(), ...paths);
  } catch (error) {
    const { code, message } = error as { code: string; message?: string };
    if (error instanceof Error) throw error;
    if (message !== undefined) system.giveUp(`${system.net.hostName} ${message}`);
    // Packages read their own version, and continue without it.
    if (
      code === 'ENOENT' &&
      system.port.project === null &&
      /^\/app\/node_modules\/(?!.*package\.json$)/.test(paths[0]!)
    )
      system.unsupported(`Reading ${path} in a page`);
    const places = [path, dest].flatMap((each) => (each === undefined ? [] : `'${each}'`)).join(' -> ');
    const fields = { ...(path !== undefined && { path }), ...(dest !== undefined && { dest }) };
    throw systemError(syscall, code, `${code}: ${describeCode(code)}, ${syscall} ${places}`.trim(), fields);
  }
}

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

function withFile<Result>(file: File, flags: string | number, action: (fd: number) => Result): Result {
  if (typeof file === 'number') return action(file);
  if (typeof file === 'object' && file !== null && 'fd' in file) return action(file.fd);
  const fd = calls.open(file, flags);
  try {
    return action(fd);
  } finally {
    calls.close(fd);
  }
}

function decoded(bytes: Buffer, encoding: Options['encoding']): string | Buffer {
  return encoding && encoding !== 'buffer' ? bytes.toString(encoding) : bytes;
}

const offsetOf = (position: unknown) =>
  position === null || position === undefined || Number(position) < 0 ? null : Number(position);
const millisecondsOf = (time: Date | number | string) => (time instanceof Date ? time.getTime() : Number(time) * 1000);

/** Returns the part of a buffer and the file offset from `(offset, length, position)` or from an object with those. */
function rangeOf(buffer: Buffer, args: readonly unknown[]): readonly [Buffer, number | null] {
  const [first] = args;
  const named = typeof first === 'object' && first !== null ? (first as Record<string, unknown>) : null;
  const [offset, length, position] = named === null ? args : [named.offset, named.length, named.position];
  const start = Number(offset ?? 0);
  const end = start + Number(length ?? buffer.length - start);
  if (start < 0 || end > buffer.length)
    throw codedError('ERR_OUT_OF_RANGE', 'The value of "length" is out of range.', RangeError);
  return [buffer.subarray(start, end), offsetOf(position)];
}

function stat(syscall: string, path: Path, given?: Options): Stats | undefined {
  if (optionsOf(given).throwIfNoEntry === false && !exists(path)) return undefined;
  return call(syscall, [path], (files, at) => new Stats(files.describe(at), given?.bigint));
}

export function exists(path: Path): boolean {
  try {
    return stat('stat', path) !== undefined;
  } catch {
    return false;
  }
}

function writeFile(file: File, data: unknown, given: Options | string | undefined, usualFlag: string): void {
  const { encoding, flag = usualFlag, flush } = optionsOf(given);
  const bytes = bufferOf(data, encoding);
  withFile(file, flag, (fd) => {
    calls.write(fd, bytes);
    if (flush) calls.fsync(fd);
  });
}

function entriesOf(path: string, isRecursive: boolean): readonly Dirent[] {
  const names = call('scandir', [path], (files, at) => {
    const found = files.list(at);
    if (found === null) throw { code: 'ENOTDIR' };
    return [...found].map((name) => Buffer.from(name, 'latin1').toString());
  });
  const entries = names.map((name) => new Dirent(name, path, () => calls.stat(posix.join(path, name))!));
  const inner = (entry: Dirent) => (entry.isDirectory() ? entriesOf(posix.join(path, entry.name), true) : []);
  return isRecursive ? [...entries, ...entries.flatMap(inner)] : entries;
}

export const calls = {
  open: (path: Path, flags?: string | number | null): number =>
    call('open', [path], (files, at) => {
      const mode = modeOf(flags ?? 'r');
      const isChanged = mode.truncate || (mode.create && !exists(path));
      const fd = files.open(at, mode);
      if (isChanged) files.touch(fd, Date.now());
      return fd;
    }),
  close(fd: number): void {
    if (!STANDARD_STREAMS.includes(fd)) call('close', [], (files) => files.system.close(fd));
  },
  read(fd: number, buffer: ArrayBufferView, ...range: unknown[]): number {
    if (fd === 0) system.unsupported('Reading the standard input');
    const [into, offset] = rangeOf(bufferOf(buffer), range);
    return call('read', [], (files) => files.system.read(fd, into, offset));
  },
  write(fd: number, data: unknown, ...rest: unknown[]): number {
    const [bytes, offset] =
      typeof data === 'string' ? [bufferOf(data, rest[1] as string), offsetOf(rest[0])] : rangeOf(bufferOf(data), rest);
    if (STANDARD_STREAMS.includes(fd)) process.stdout.write(bytes);
    else {
      call('write', [], (files) => {
        files.system.write(fd, bytes, offset);
        files.touch(fd, Date.now());
        if (files.system.opened(fd).mode.sync) calls.fsync(fd);
      });
    }
    return bytes.length;
  },
  writev: (fd: number, buffers: readonly ArrayBufferView[], position?: number): number =>
    calls.write(fd, Buffer.concat(buffers.map((each) => bufferOf(each))), { position }),
  fsync(fd: number): void {
    if (!STANDARD_STREAMS.includes(fd)) lastSync.number = call('fsync', [], (files) => files.system.sync(fd));
  },
  fdatasync: (fd: number): void => calls.fsync(fd),
  ftruncate: (fd: number, size = 0): void => call('ftruncate', [], (files) => files.system.truncate(fd, size)),
  truncate: (path: Path, size = 0): void => withFile(path, 'r+', (fd) => calls.ftruncate(fd, size)),
  stat: (path: Path, options?: Options) => stat('stat', path, options),
  lstat: (path: Path, options?: Options) => stat('lstat', path, options),
  fstat: (fd: number, options?: Options): Stats =>
    call('fstat', [], (files) => new Stats(files.describe(fd), options?.bigint)),
  // There are no permissions or symbolic links.
  access: (path: Path): void => void stat('access', path),
  chmod: (path: Path): void => void stat('chmod', path),
  chown: (path: Path): void => void stat('chown', path),
  fchmod: (fd: number): void => void calls.fstat(fd),
  fchown: (fd: number): void => void calls.fstat(fd),
  realpath: (path: Path): string => stat('lstat', path)! && posix.resolve('/app', textOf(path)),
  readlink: (path: Path): never =>
    call('readlink', [path], (files, at) => {
      files.describe(at);
      throw { code: 'EINVAL' };
    }),
  utimes: (path: Path, _accessed: unknown, modified: Date | number): void =>
    call('utime', [path], (files, at) => files.touch(at, millisecondsOf(modified))),
  futimes: (fd: number, _accessed: unknown, modified: Date | number): void =>
    call('futime', [], (files) => files.touch(fd, millisecondsOf(modified))),

  readFile(file: File, given?: Options | string): string | Buffer {
    const { encoding, flag = 'r' } = optionsOf(given);
    return withFile(file, flag, (fd) => {
      const bytes = Buffer.alloc(fd === 0 ? 1 : calls.fstat(fd).size);
      return decoded(bytes.subarray(0, calls.read(fd, bytes)), encoding);
    });
  },
  writeFile: (file: File, data: unknown, options?: Options | string) => writeFile(file, data, options, 'w'),
  appendFile: (file: File, data: unknown, options?: Options | string) => writeFile(file, data, options, 'a'),
  copyFile: (from: Path, to: Path, mode = 0): void =>
    calls.writeFile(to, calls.readFile(from), { flag: mode & COPYFILE_EXCL ? 'wx' : 'w' }),

  readdir(path: Path, given?: Options | string): readonly (string | Buffer | Dirent)[] {
    const { withFileTypes, recursive = false, encoding } = optionsOf(given);
    const entries = entriesOf(textOf(path), recursive);
    const nameOf = ({ parentPath, name }: Dirent) => posix.relative(textOf(path), posix.join(parentPath, name));
    return withFileTypes ? entries : entries.map((entry) => decoded(Buffer.from(nameOf(entry)), encoding ?? 'utf8'));
  },
  opendir: (path: Path, options?: Options): Dir =>
    new Dir(textOf(path), entriesOf(textOf(path), options?.recursive ?? false)),
  /** With `recursive`, returns the first directory that it had to create. */
  mkdir(path: Path, options?: Options | number): string | undefined {
    const isRecursive = typeof options === 'object' && options?.recursive;
    if (isRecursive && exists(path) && calls.stat(path)!.isDirectory()) return undefined;
    const parent = posix.dirname(textOf(path));
    const first = isRecursive && !exists(parent) ? calls.mkdir(parent, options) : undefined;
    call('mkdir', [path], (files, at) => {
      files.makeDirectory(at);
      files.touch(at, Date.now());
    });
    return isRecursive ? (first ?? posix.resolve('/app', textOf(path))) : undefined;
  },
  mkdtemp(prefix: Path): string {
    const path = textOf(prefix) + crypto.randomUUID().slice(0, 6);
    calls.mkdir(path);
    return path;
  },
  rmdir(path: Path, options?: Options): void {
    if (options?.recursive) calls.rm(path, options);
    else call('rmdir', [path], (files, at) => files.removeDirectory(at));
  },
  unlink: (path: Path): void => call('unlink', [path], (files, at) => files.unlink(at)),
  rm(path: Path, { recursive, force }: Options = {}): void {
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
