import { posix } from 'node:path';
import type { NodeFiles } from '../../../node-files.ts';
import { abortError, codedError, describeCode, invalidType, systemError } from '../errors.ts';
import { bufferOf, system } from '../support.ts';
import { checkSignal, invalidValue } from '../validate.ts';

export type Path = string | Buffer | URL;

export interface Options {
  readonly encoding?: BufferEncoding | 'buffer' | null;
  readonly flag?: string | number;
  readonly mode?: number | string;
  readonly buffer?: unknown;
  readonly flush?: boolean;
  readonly recursive?: boolean;
  readonly force?: boolean;
  readonly bigint?: boolean;
  readonly withFileTypes?: boolean;
  readonly throwIfNoEntry?: boolean;
  readonly signal?: AbortSignal;
}

/**
 * Matches Linux's system directories, which are empty on a simulated node and nearly empty in a minimal container. If a
 * program fails because a file there is missing, the run is inconclusive.
 */
const SYSTEM_PATH = /^\/(bin|etc|lib|lib64|proc|sbin|sys|usr)(\/|$)/;

export function optionsOf(given: Options | string | null | undefined): Options {
  if (given != null && !['string', 'object', 'function'].includes(typeof given))
    throw invalidType('options', 'one of type string or object');
  const options = (typeof given === 'string' ? { encoding: given } : (given ?? {})) as Options;
  const { encoding } = options;
  if (encoding && encoding !== 'buffer' && !Buffer.isEncoding(encoding))
    throw invalidValue('encoding', 'is invalid encoding');
  checkSignal(options.signal);
  if (options.signal?.aborted) throw abortError(options.signal);
  return options;
}

export function textOf(path: unknown): string {
  const text = decodedPath(path);
  if (text.includes('\0')) throw invalidValue('path', 'must be a string, Uint8Array, or URL without null bytes');
  return text;
}

function decodedPath(path: unknown): string {
  if (typeof path === 'string') return path;
  if (path instanceof Uint8Array) return String(bufferOf(path));
  if (!(path instanceof URL)) throw invalidType('path', 'of type string or an instance of Buffer or URL');
  if (path.protocol !== 'file:')
    throw codedError('ERR_INVALID_URL_SCHEME', 'The URL must be of scheme file', TypeError);
  return decodeURIComponent(path.pathname);
}

/** Returns the bytes that a program wants to write. */
export function bytesOf(data: unknown, encoding?: string | null): Buffer {
  if (typeof data === 'string' || ArrayBuffer.isView(data)) return bufferOf(data, encoding);
  throw invalidType('data', 'of type string or an instance of Buffer, TypedArray, or DataView');
}

/** Runs an operation that Node makes as one system call, so that its errors name that call. */
export function asSystemCall<Result>(syscall: string, paths: readonly Path[], operation: () => Result): Result {
  try {
    return operation();
  } catch (error) {
    const { code, syscall: failed } = error as NodeJS.ErrnoException;
    throw failed === undefined ? error : errorOf(syscall, code!, paths);
  }
}

function errorOf(syscall: string, code: string, paths: readonly Path[]): Error {
  const [path, dest] = paths.map(textOf);
  const places = [path, dest].flatMap((each) => (each === undefined ? [] : `'${each}'`)).join(' -> ');
  const fields = { ...(path !== undefined && { path }), ...(dest !== undefined && { dest }) };
  const error = systemError(syscall, code, `${code}: ${describeCode(code)}, ${syscall} ${places}`.trim(), fields);
  if (code === 'ENOENT' && path !== undefined && SYSTEM_PATH.test(absolutePath(path)))
    system.attributeToGap(error, `The system file ${path}`);
  return error;
}

export function absolutePath(path: unknown): string {
  return posix.resolve('/app', textOf(path));
}

/** Makes a system call, and converts its errors to Node's. The action receives absolute paths with one character per byte. */
export function call<Result>(
  syscall: string,
  given: readonly Path[],
  action: (files: NodeFiles, ...paths: string[]) => Result,
): Result {
  const [path] = given.map(textOf);
  const paths = given.map((each) => Buffer.from(absolutePath(each)).toString('latin1'));
  const device = paths.find((each) => each.startsWith('/dev/'));
  if (device !== undefined) system.unsupported(`The device ${device}`);
  try {
    if (path === '') throw { code: 'ENOENT' };
    const files = system.port.files();
    if (path?.endsWith('/') && syscall !== 'mkdir' && !files.describe(paths[0]!).isDirectory) throw { code: 'ENOTDIR' };
    return action(files, ...paths);
  } catch (thrown) {
    const { code, message } = thrown as { code: string; message?: string };
    if (thrown instanceof Error) throw thrown;
    if (message !== undefined) system.giveUp(`${system.net.hostName} ${message}`);
    throw errorOf(syscall, code, given);
  }
}
