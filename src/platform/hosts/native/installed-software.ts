/** The read-only view of the real machine that native programs have. */
import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  lstatSync,
  openSync,
  readdirSync,
  readlinkSync,
  readSync,
  realpathSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { basename, delimiter, dirname, isAbsolute, join } from 'node:path';
import type { InstalledEntry, Software } from '../../../hosts/native/tracer.js';

/** Programs see the project here, so that a run does not depend on where the project is checked out. */
const PROJECT = '/project';
const SYSTEM = ['/usr', '/lib', '/lib64', '/bin', '/sbin', '/opt'];
/** The parts of /etc that belong to installed software, and say nothing about the machine or its users. */
const SYSTEM_SETTINGS =
  /^\/etc\/(ld\.so\.cache|alternatives|java[^/]*|python[^/]*|ssl\/(certs|openssl\.cnf)|os-release|protocols|services|mime\.types)(\/|$)/;
/** Names in a project that change between the runs of one seed. */
const CHANGING = ['.git', 'splitbrain-failures'];
const MANIFESTS = ['package.json', 'pyproject.toml', 'go.mod', 'Cargo.toml', 'pom.xml'];
const [DIRECTORY, LINK] = [0o40555, 0o120777];

const isWithin = (path: string, root: string) => path === root || path.startsWith(`${root}/`);
/** Converts between Node's strings and those of programs, which have one character per byte. */
const narrow = (text: string) => Buffer.from(text).toString('latin1');
const wide = (text: string) => Buffer.from(text, 'latin1').toString();

function projectOf(directory: string): string {
  const ancestors: string[] = [];
  for (let each = directory; each !== '/' && each !== homedir(); each = dirname(each)) ancestors.push(each);
  const having = (names: readonly string[]) =>
    ancestors.find((each) => names.some((name) => existsSync(join(each, name))));
  return having(['.git']) ?? having(MANIFESTS) ?? directory;
}

/** Returns the directories of PATH, without those that npm adds for one command. */
export function searchDirectories(): readonly string[] {
  const listed = (process.env['PATH'] ?? '').split(delimiter);
  return [...new Set(listed)].filter(
    (each) => isAbsolute(each) && !each.includes('/node_modules/') && existsSync(each),
  );
}

export class InstalledSoftware implements Software {
  readonly searchPath: string;
  readonly scenarioDirectory: string;
  private readonly project: string;
  private readonly mounts = new Set(SYSTEM);
  private readonly entries = new Map<string, InstalledEntry | null>();

  constructor(directory: string) {
    this.project = narrow(projectOf(realpathSync(directory)));
    this.scenarioDirectory = this.pathOf(realpathSync(directory));
    const directories = searchDirectories();
    for (const each of directories) this.mountInstallation(each);
    this.searchPath = directories.map((each) => this.searchEntryOf(each)).join(':');
  }

  /** Returns a real directory as it appears in a program's PATH. */
  searchEntryOf(directory: string): string {
    return wide(this.pathOf(directory));
  }

  /** Lets programs read a real file or directory, under its own path. */
  mount(path: string): void {
    for (const each of [path, realpathSync(path)]) this.mounts.add(narrow(each));
    this.entries.clear();
  }

  /** Lets programs read a directory of executables, and the rest of the installation that it belongs to. */
  mountInstallation(directory: string): void {
    for (const each of [directory, realpathSync(directory)]) {
      const parent = dirname(each);
      const isInstallation = /^(s?bin|shims)$/.test(basename(each)) && parent !== '/' && parent !== homedir();
      if (each !== '/') this.mount(isInstallation ? parent : each);
    }
  }

  /** Returns the path at which programs see a real path. */
  pathOf(path: string): string {
    return this.visiblePath(narrow(path));
  }

  visiblePath(realPath: string): string {
    return isWithin(realPath, this.project) ? PROJECT + realPath.slice(this.project.length) : realPath;
  }

  private realPathOf(path: string): string {
    return isWithin(path, PROJECT) ? this.project + path.slice(PROJECT.length) : path;
  }

  entry(path: string): InstalledEntry | null {
    let entry = this.entries.get(path);
    if (entry === undefined) {
      entry = this.find(path);
      this.entries.set(path, entry);
    }
    return entry;
  }

  private find(path: string): InstalledEntry | null {
    const realPath = this.realPathOf(path);
    const onTheWay = { size: 0, modifiedSeconds: 0, target: null, realPath, isAncestor: true };
    // Scripts and virtual environments contain the project's real path.
    if (path === this.project && path !== PROJECT) return { ...onTheWay, mode: LINK, target: PROJECT };
    const roots = [...this.mounts, PROJECT];
    const isReadable = roots.some((root) => isWithin(path, root)) || SYSTEM_SETTINGS.test(path);
    const leadsOn =
      path === '/' || [...roots, this.project, '/etc/ssl/certs'].some((root) => root.startsWith(`${path}/`));
    if ((!isReadable && !leadsOn) || CHANGING.includes(basename(path)) || /^\/(proc|sys|dev)(\/|$)/.test(path))
      return null;
    try {
      const stats = lstatSync(wide(realPath));
      const target = stats.isSymbolicLink() ? readlinkSync(wide(realPath), 'latin1') : null;
      if (stats.isDirectory()) return { ...onTheWay, mode: DIRECTORY, isAncestor: !isReadable };
      if (!stats.isFile() && target === null) return null;
      if (target === null) accessSync(wide(realPath), constants.R_OK);
      return {
        mode: stats.mode,
        size: stats.size,
        modifiedSeconds: Math.floor(stats.mtimeMs / 1000),
        target,
        realPath,
        isAncestor: !isReadable,
      };
    } catch {
      return null;
    }
  }

  list(path: string): readonly string[] {
    try {
      const names = [
        ...readdirSync(wide(this.realPathOf(path)), 'latin1'),
        ...(path === '/' ? [PROJECT.slice(1)] : []),
      ];
      return names.filter((name) => this.entry(join(path, name)) !== null).sort();
    } catch {
      return [];
    }
  }

  read(path: string, offset: number, length: number): Uint8Array {
    const bytes = Buffer.allocUnsafe(length);
    const fd = openSync(wide(this.realPathOf(path)), 'r');
    try {
      return new Uint8Array(bytes.buffer, bytes.byteOffset, readSync(fd, bytes, 0, length, offset));
    } finally {
      closeSync(fd);
    }
  }

  /** Every machine has its own settings and state, so programs cannot depend on those. */
  hides(path: string): boolean {
    return !/^\/(etc|var|run|proc|sys|dev)(\/|$)/.test(path) && !isWithin(path, PROJECT) && existsSync(wide(path));
  }
}
