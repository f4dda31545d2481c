import { FileSystem, type OpenMode, ROOT, sizeOf } from '../../os/fs/file-system.js';
import { PageCache } from '../../os/fs/page-cache.js';
import { type FileRecord, Storage } from '../../os/fs/storage.js';
import { Directory, type Inode } from '../../os/fs/tree.js';
import type { Log } from '../../sim/disk/disk-types.js';
import type { Project } from './port.js';

/** The directory in which programs find the project's files. */
export const APP = '/app';

/** The project paths that a node has looked up. It must outlive crashes, because the disk's log refers to them. */
export interface ProjectCopy {
  readonly seen: Set<string>;
  /** The contents by path, in the order of their installation. The path of a directory ends with a slash. */
  readonly installed: Record<string, string>;
}

/** The state of a node's files that lasts until the node crashes. */
export class FileCache extends PageCache {
  /** Modification times by inode. They are not stored on the disk. */
  readonly times = new Map<number, number>();
  /** The random stream of the running process. It is used only when a file changes, so reading changes no run. */
  random!: () => number;
}

export interface FileInfo {
  readonly inode: number;
  readonly size: number;
  readonly isDirectory: boolean;
  readonly modifiedMs: number | undefined;
}

/**
 * The files of one process. Paths are absolute and normalised, with one character per byte. A file of the project is
 * copied to the node when the node first uses its path, so changes never reach the real file.
 */
export class NodeFiles {
  readonly system: FileSystem;
  readonly storage: Storage;
  readonly #times: Map<number, number>;
  readonly #copy: ProjectCopy;
  readonly #project: Project | null;

  constructor(cache: FileCache, log: Log<FileRecord>, copy: ProjectCopy, project: Project | null) {
    cache.storage ??= new Storage(log, () => cache.random(), { durability: 'posix', installed: copy.installed });
    const { storage, times } = cache;
    this.system = new FileSystem(storage);
    this.storage = storage;
    this.#times = times;
    this.#copy = copy;
    this.#project = project;
  }

  open(path: string, mode: OpenMode): number {
    return this.system.open(ROOT, this.#loaded(path), mode);
  }

  /** @param file a path or a descriptor */
  describe(file: string | number): FileInfo {
    const found = this.#inodeOf(file);
    const { inode } = found;
    return { inode, size: sizeOf(found), isDirectory: found instanceof Directory, modifiedMs: this.#times.get(inode) };
  }

  touch(file: string | number, modifiedMs: number): void {
    this.#times.set(this.#inodeOf(file).inode, modifiedMs);
  }

  /** Returns the names in a directory, or null if the path is a file. */
  list(path: string): readonly string[] | null {
    const found = this.#inodeOf(path);
    if (!(found instanceof Directory)) return null;
    const unseen = this.#projectNames(path).filter((name) => !this.#copy.seen.has(`${path}/${name}`));
    return [...new Set([...found.entries.keys(), ...unseen])].sort();
  }

  makeDirectory(path: string): void {
    this.system.makeDirectory(ROOT, this.#loaded(path));
  }

  removeDirectory(path: string): void {
    this.system.removeDirectory(ROOT, this.#loadedTree(path));
  }

  unlink(path: string): void {
    this.system.unlink(ROOT, this.#loaded(path));
  }

  link(from: string, to: string): void {
    this.system.link(ROOT, this.#loaded(from), ROOT, this.#loaded(to));
  }

  rename(from: string, to: string): void {
    this.system.rename(ROOT, this.#loadedTree(from), ROOT, this.#loadedTree(to));
  }

  #inodeOf(file: string | number): Inode {
    return typeof file === 'number' ? this.system.opened(file).inode : this.system.lookUp(ROOT, this.#loaded(file));
  }

  /** Copies the project's file or directory at each prefix of the path to the node, unless that has been done. */
  #loaded(path: string): string {
    const { seen, installed } = this.#copy;
    if (seen.has(path) || !isInProject(path)) return path;
    if (path !== APP) this.#loaded(path.slice(0, path.lastIndexOf('/')));
    seen.add(path);
    const found = this.#project?.read(path) ?? (path === APP ? [] : null);
    if (found === null) return path;
    const [key, data] = typeof found === 'string' ? [path, found] : [`${path}/`, ''];
    installed[key] = data;
    this.storage.tree.install(key, data);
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
