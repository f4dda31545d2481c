import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { hashOf } from '../../../io/build-identity.ts';
import { withHome, withoutHome } from '../../../io/home.ts';
import type { NativeRecord } from '../../shared/binaries.ts';

/** Programs see the project and what splitbrain has built at these paths on every machine. */
const PORTABLE = /^\/(project|built)\//;
/** Every Linux machine has these directories. */
const STANDARD = /^(\/usr(\/local)?)?\/s?bin$/;

/** Returns the PATH of a recorded run, unless this machine lacks the software of that run or keeps it elsewhere. */
export function reusableSearchPath(recorded: NativeRecord | undefined): string | undefined {
  const isInstalled = Object.keys(recorded?.files ?? {}).every((path) => PORTABLE.test(path) || existsSync(path));
  return isInstalled ? recorded?.searchPath : undefined;
}

/** Returns a record that names neither the home directory nor the directories of PATH that the run did not use. */
export function storedRecord(record: NativeRecord): NativeRecord {
  const loaded = Object.keys(record.files);
  const isShown = (directory: string) =>
    PORTABLE.test(directory) || STANDARD.test(directory) || isUsed(directory, loaded);
  return mapPaths(record, withoutHome, (directory) =>
    isShown(directory) ? withoutHome(directory) : standInFor(directory),
  );
}

/** Reverses `storedRecord`. A stand-in remains if this machine's PATH lacks its directory. */
export function restoredRecord(record: NativeRecord): NativeRecord {
  const own = new Map((process.env['PATH'] ?? '').split(':').map((directory) => [standInFor(directory), directory]));
  return mapPaths(record, withHome, (directory) => own.get(directory) ?? withHome(directory));
}

function mapPaths(
  record: NativeRecord,
  ofFile: (path: string) => string,
  ofDirectory: (path: string) => string,
): NativeRecord {
  return {
    ...record,
    searchPath: record.searchPath.split(':').map(ofDirectory).join(':'),
    files: Object.fromEntries(Object.entries(record.files).map(([path, digest]) => [ofFile(path), digest])),
  };
}

/** A program searches every directory of PATH, so an unused one is replaced by a missing one of the same length. */
function standInFor(directory: string): string {
  return `/-${hashOf([directory])}`.padEnd(directory.length, '-').slice(0, directory.length);
}

/** Whether the run loaded a file of the directory's installation, or a file to which a link in the directory leads. */
function isUsed(directory: string, loaded: readonly string[]): boolean {
  const installation = /^(s?bin|shims)$/.test(basename(directory)) ? dirname(directory) : directory;
  if (loaded.some((path) => path.startsWith(`${installation}/`))) return true;
  try {
    const programs = readdirSync(directory).map((name) => join(directory, name));
    return programs.filter(existsSync).some((path) => loaded.includes(realpathSync(path)));
  } catch {
    return false;
  }
}
