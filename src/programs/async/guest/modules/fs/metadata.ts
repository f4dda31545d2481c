// The operations on permissions, owners and times. Every file belongs to the process's user, who is not root.
import type { Attributes, NodeFiles } from '../../../node-files.ts';
import { invalidType } from '../errors.ts';
import { system } from '../support.ts';
import { integer, invalidValue, UINT32_MAX } from '../validate.ts';
import { EPOCH_MS, Stats, USER_ID } from './stats.ts';
import { call, type Options, optionsOf, type Path } from './system-call.ts';

export const [READ, WRITE] = [4, 2];

type Mode = number | string;
type Time = Date | number | string;

function permissionsOf(mode: Mode): number {
  const bits = typeof mode === 'string' && /^[0-7]+$/.test(mode) ? Number.parseInt(mode, 8) : mode;
  if (typeof bits === 'string') throw invalidValue('mode', 'must be an integer or an octal string');
  return integer(bits, 'mode', 0, UINT32_MAX) & 0o7777;
}

/** Returns the permissions of a new file or directory. */
export const masked = (mode: Mode): number => permissionsOf(mode) & ~process.umask();

/** Only the permissions of files are enforced, so a directory must keep those that its owner needs. */
export function setPermissions(files: NodeFiles, file: string | number, permissions: number): void {
  if (files.describe(file).isDirectory && (permissions & 0o700) !== 0o700)
    system.unsupported('A directory that its owner cannot read, write or search');
  files.setAttributes(file, { permissions });
}

export function requireAccess(files: NodeFiles, path: string, wanted: number): void {
  if (((files.describe(path).permissions >> 6) & wanted) !== wanted) throw { code: 'EACCES' };
}

function setOwner(files: NodeFiles, file: string | number, ids: readonly number[]): void {
  files.describe(file);
  if (ids.some((id) => id !== -1 && id !== USER_ID)) throw { code: 'EPERM' };
  files.setAttributes(file, {});
}

function timesOf(accessed: Time, modified: Time): Partial<Attributes> {
  const sinceStart = (time: Time) => {
    if (time instanceof Date) return time.getTime() - EPOCH_MS;
    if (!Number.isFinite(typeof time === 'string' ? Number(time) : time))
      throw invalidType('time', 'an instance of Date or a time in seconds');
    return Number(time) * 1000 - EPOCH_MS;
  };
  return { atime: sinceStart(accessed), mtime: sinceStart(modified) };
}

export function stat(syscall: string, path: Path, given?: Options): Stats | undefined {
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

export const metadataCalls = {
  stat: (path: Path, options?: Options) => stat('stat', path, options),
  // There are no symbolic links.
  lstat: (path: Path, options?: Options) => stat('lstat', path, options),
  fstat: (fd: number, options?: Options): Stats =>
    call('fstat', [], (files) => new Stats(files.describe(fd), options?.bigint)),
  access: (path: Path, mode?: number | null): void =>
    call('access', [path], (files, at) => requireAccess(files, at, integer(mode ?? 0, 'mode', 0, 7))),
  chmod: (path: Path, mode: Mode): void =>
    call('chmod', [path], (files, at) => setPermissions(files, at, permissionsOf(mode))),
  fchmod: (fd: number, mode: Mode): void =>
    call('fchmod', [], (files) => setPermissions(files, fd, permissionsOf(mode))),
  chown: (path: Path, ...ids: number[]): void => call('chown', [path], (files, at) => setOwner(files, at, ids)),
  fchown: (fd: number, ...ids: number[]): void => call('fchown', [], (files) => setOwner(files, fd, ids)),
  utimes: (path: Path, accessed: Time, modified: Time): void =>
    call('utime', [path], (files, at) => files.setAttributes(at, timesOf(accessed, modified))),
  futimes: (fd: number, accessed: Time, modified: Time): void =>
    call('futime', [], (files) => files.setAttributes(fd, timesOf(accessed, modified))),
};
