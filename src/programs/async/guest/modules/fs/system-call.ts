import { posix } from 'node:path';
import type { NodeFiles } from '../../../node-files.js';
import { abortError, describeCode, invalidType, systemError } from '../errors.js';
import { system } from '../support.js';

export type Path = string | Buffer | URL;

export interface Options {
  readonly encoding?: BufferEncoding | 'buffer' | null;
  readonly flag?: string | number;
  readonly mode?: number | string;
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
  const options = (typeof given === 'string' ? { encoding: given } : (given ?? {})) as Options;
  if (options.signal?.aborted) throw abortError(options.signal);
  return options;
}

export function textOf(path: unknown): string {
  if (path instanceof URL) return decodeURIComponent(path.pathname);
  if (typeof path === 'string' || Buffer.isBuffer(path)) return String(path);
  throw invalidType('path', 'of type string or an instance of Buffer or URL');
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
  const [path, dest] = given.map(textOf);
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
    const places = [path, dest].flatMap((each) => (each === undefined ? [] : `'${each}'`)).join(' -> ');
    const fields = { ...(path !== undefined && { path }), ...(dest !== undefined && { dest }) };
    const error = systemError(syscall, code, `${code}: ${describeCode(code)}, ${syscall} ${places}`.trim(), fields);
    if (code === 'ENOENT' && SYSTEM_PATH.test(paths[0]!)) system.attributeToGap(error, `The system file ${path}`);
    throw error;
  }
}
