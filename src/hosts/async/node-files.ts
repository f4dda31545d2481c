import { FileSystem, type OpenMode, ROOT, sizeOf } from '../../os/fs/file-system.js';
import { type FileRecord, Storage } from '../../os/fs/storage.js';
import { Directory, type Inode } from '../../os/fs/tree.js';
import type { Machine } from '../../os/machine.js';
import type { Log } from '../../sim/disk/disk-types.js';
import { type Attributes, AttributeTable } from './file-attributes.js';
import type { Project } from './port.js';

/** The directory in which programs find the project's files. */
export const APP = '/app';

/**
 * The project files that have been copied to a node's disk. This state must survive crashes, because the disk's log of
 * changes refers to it.
 */
export class ProjectCopy {
  /** The project paths that the node has looked up. */
  readonly seen = new Set<string>();
  /** The contents by path, in the order of their installation. The path of a directory ends with a slash. */
  readonly installed: Record<string, string> = {};
  readonly attributes = new AttributeTable();
}

export interface FileInfo extends Attributes {
  readonly inode: number;
  readonly size: number;
  readonly isDirectory: boolean;
  readonly links: number;
}

/**
 * The files of one process. Paths are absolute and normalised, with one character per byte. A file of the project is
 * copied to the node when the node first uses its path, so changes never reach the real file.
 */
export class NodeFiles {
  readonly system: FileSystem;
  readonly storage: Storage;
  readonly #nowMs: () => number;
  readonly #copy: ProjectCopy;
  readonly #project: Project | null;

  constructor(cache: Machine, log: Log<FileRecord>, copy: ProjectCopy, project: Project | null, nowMs: () => number) {
    cache.storage ??= new Storage(log, () => cache.random(), { durability: 'posix', installed: copy.installed });
    const { storage } = cache;
    storage.onChange = (change) => copy.attributes.follow(change, nowMs());
    this.system = new FileSystem(storage);
    this.storage = storage;
    this.#nowMs = nowMs;
    this.#copy = copy;
    this.#project = project;
  }

  open(path: string, mode: OpenMode): number {
    return this.system.open(ROOT, this.#loaded(path), mode);
  }

  read(fd: number, into: Uint8Array, at: number | null): number {
    const count = this.system.read(fd, into, at);
    this.#copy.attributes.followRead(this.#inodeOf(fd).inode, this.#nowMs());
    return count;
  }

  /** @param file a path or a descriptor */
  describe(file: string | number): FileInfo {
    const found = this.#inodeOf(file);
    const { inode } = found;
    const isDirectory = found instanceof Directory;
    const path = typeof file === 'number' ? this.system.opened(file).path : file;
    // A directory's link count includes its own `.` and the `..` of each subdirectory.
    const links = isDirectory ? 2 + [...this.#entriesOf(found, path).values()].filter(Boolean).length : found.links;
    return { inode, size: sizeOf(found), isDirectory, links, ...this.#copy.attributes.of(inode, isDirectory) };
  }

  setAttributes(file: string | number, attributes: Partial<Attributes>): void {
    this.#copy.attributes.set(this.#inodeOf(file).inode, { ...attributes, ctime: this.#nowMs() });
  }

  /** Returns the sorted names in a directory and whether each is a directory, or null if the path is a file. */
  list(path: string): readonly (readonly [name: string, isDirectory: boolean])[] | null {
    const found = this.#inodeOf(path);
    return found instanceof Directory ? [...this.#entriesOf(found, path)].sort(([a], [b]) => (a < b ? -1 : 1)) : null;
  }

  makeDirectory(path: string): void {
    this.system.makeDirectory(ROOT, this.#loaded(path));
  }

  removeDirectory(path: string): void {
    this.system.removeDirectory(ROOT, this.#loadedTree(path));
  }

  unlink(path: string): void {
    this.#relink(path, () => this.system.unlink(ROOT, path));
  }

  link(from: string, to: string): void {
    this.#relink(from, () => this.system.link(ROOT, from, ROOT, this.#loaded(to)));
  }

  rename(from: string, to: string): void {
    this.#relink(from, () => this.system.rename(ROOT, this.#loadedTree(from), ROOT, this.#loadedTree(to)));
  }

  /** Applies a change to a file's links, and updates the file's `ctime`. */
  #relink(path: string, change: () => void): void {
    const { inode } = this.#inodeOf(path);
    change();
    this.#copy.attributes.set(inode, { ctime: this.#nowMs() });
  }

  /** Returns whether each entry is a directory, by name. This copies none of the project's files. */
  #entriesOf(directory: Directory, path: string): ReadonlyMap<string, boolean> {
    const unseen = this.#projectNames(path).filter((name) => !this.#copy.seen.has(`${path}/${name}`));
    return new Map([
      ...unseen.map((name) => [name, this.#project!.kindOf(`${path}/${name}`) === 'directory'] as const),
      ...[...directory.entries].map(([name, inode]) => [name, inode instanceof Directory] as const),
    ]);
  }

  #inodeOf(file: string | number): Inode {
    return typeof file === 'number' ? this.system.opened(file).inode : this.system.lookUp(ROOT, this.#loaded(file));
  }

  /** On first use of a path, copies the file or directory and its parent directories from the project to the node. */
  #loaded(path: string): string {
    const { seen, installed, attributes } = this.#copy;
    if (seen.has(path) || !isInProject(path)) return path;
    if (path !== APP) this.#loaded(path.slice(0, path.lastIndexOf('/')));
    seen.add(path);
    const found = this.#project?.read(path) ?? (path === APP ? [] : null);
    if (found === null) return path;
    const [key, data] = typeof found === 'string' ? [path, found] : [`${path}/`, ''];
    installed[key] = data;
    this.storage.tree.install(key, data);
    if (this.#project?.kindOf(path) === 'executable') attributes.set(this.#inodeOf(path).inode, { permissions: 0o755 });
    return path;
  }

  #loadedTree(path: string): string {
    this.#loaded(path);
    for (const name of this.#projectNames(path)) this.#loadedTree(`${path}/${name}`);
    return path;
  }

  #projectNames(path: string): readonly string[] {
    const found = `${path}/` in this.#copy.installed ? this.#project?.read(path) : null;
    return Array.isArray(found) ? found : [];
  }
}

export function isInProject(path: string): boolean {
  return path === APP || path.startsWith(`${APP}/`);
}
