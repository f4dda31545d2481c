/** Finds the native programs that scenarios name, without loading the native host. */
import { accessSync, closeSync, constants, openSync, readSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { allSearchDirectories, InstalledSoftware, searchDirectories } from './installed-software.ts';

/** Whether a file is an ELF executable or a script with `#!`. */
export function isProgram(path: string): boolean {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return false;
  const [fd, start] = [openSync(path, 'r'), Buffer.alloc(4)];
  readSync(fd, start);
  closeSync(fd);
  return start.toString('latin1') === '\x7fELF' || start.toString('latin1', 0, 2) === '#!';
}

export function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.R_OK | constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** The native programs of the scenarios in one directory. */
export class NativePrograms {
  private readonly directory: string;
  private installed: InstalledSoftware | null = null;
  private readonly recordedPath: string | undefined;

  constructor(directory: string, recordedPath?: string) {
    this.recordedPath = recordedPath;
    this.directory = resolve(directory);
  }

  get software(): InstalledSoftware {
    this.installed ??= new InstalledSoftware(this.directory, this.recordedPath);
    return this.installed;
  }

  /** The real directories in which programs are looked for. */
  get searchDirectories(): readonly string[] {
    return [...(this.recordedPath === undefined ? [] : this.software.directories), ...searchDirectories()];
  }

  /** Returns the real path of a program next to the scenario or in PATH, or null. npm's directories come last. */
  find(program: string): string | null {
    const inPath = program.includes('/')
      ? []
      : [...this.searchDirectories, ...allSearchDirectories()].map((each) => join(each, program)).filter(isExecutable);
    return [resolve(this.directory, program), ...inPath].find(isProgram) ?? null;
  }

  mount(path: string): void {
    this.software.mount(resolve(this.directory, path));
  }

  /** Lets programs read further installations. Returns a value for PATH that begins with the directories that it lacked. */
  searchPathWith(directories: readonly string[]): string {
    const { software } = this;
    const usual = software.searchPath.split(':');
    for (const each of directories) software.mountInstallation(each);
    const added = directories.map((each) => software.searchEntryOf(each)).filter((each) => !usual.includes(each));
    return [...new Set(added), ...usual].join(':');
  }

  /** Lets a program read its own installation, and returns the path at which it sees itself. */
  install(path: string): string {
    const { software } = this;
    for (const each of [path, realpathSync(path)]) software.mountInstallation(dirname(each));
    return software.pathOf(path);
  }
}
