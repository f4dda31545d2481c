import { DescriptorTable } from '../os/descriptors.ts';
import { FileSystem } from '../os/fs/file-system.ts';
import {
  baseImage,
  type DirectoryImage,
  directoryImage,
  type FileImage,
  fileImage,
  type Image,
  withImage,
} from '../os/fs/image.ts';
import type { Inode } from '../os/fs/inodes.ts';
import type { OpenFile, OpenMode } from '../os/fs/open-file.ts';
import type { Storage, Sync } from '../os/fs/storage.ts';
import type { Project } from './port.ts';

/** The directory in which programs find the project's files. */
export const APP = '/app';
/** Lower descriptors belong to the standard streams. */
const FIRST_FD = 3;

/** The permission bits and times of a file or directory. Times are in milliseconds since the start of the run. */
export interface Attributes {
  readonly permissions: number;
  readonly atime: number;
  readonly mtime: number;
  readonly ctime: number;
  readonly birthtime: number;
}

export interface FileInfo extends Attributes {
  readonly inode: number;
  readonly size: number;
  readonly isDirectory: boolean;
  readonly links: number;
}

/** Returns the files of a node before the run. A file of the project is read when the node first uses its contents. */
export function projectImage(project: Project | null): DirectoryImage {
  const imageAt = (path: string): Image | undefined => {
    const kind = project?.kindOf(path) ?? null;
    if (kind === null) return undefined;
    if (kind === 'directory') {
      const keys = () => project!.read(path) as readonly string[];
      return { type: 'directory', isMirror: true, entries: { get: (name) => imageAt(`${path}/${name}`), keys } };
    }
    let contents: FileImage | undefined;
    const read = () => (contents ??= fileImage((project!.read(path) as string | null) ?? ''));
    return {
      type: 'file',
      isMirror: true,
      mode: kind === 'executable' ? 0o755 : 0o644,
      get size() {
        return read().size;
      },
      get pages() {
        return read().pages;
      },
    };
  };
  return withImage(baseImage(), APP, imageAt(APP) ?? directoryImage());
}

/** The files of one process. Paths are absolute and normalised, with one character per byte. */
export class NodeFiles {
  readonly storage: Storage;
  readonly descriptors = new DescriptorTable<OpenFile>(1024 + FIRST_FD);
  readonly #system: FileSystem;
  readonly #epochUs: number;

  constructor(storage: Storage, epochUs: number) {
    this.storage = storage;
    this.#system = new FileSystem(storage);
    this.#epochUs = epochUs;
  }

  open(path: string, mode: OpenMode): number {
    this.descriptors.lowestFree(FIRST_FD);
    return this.descriptors.add(this.#system.open(this.storage.root, path, mode), { lowest: FIRST_FD });
  }

  sync(fd: number, blocks: boolean): Sync {
    return this.descriptors.get(fd).sync({ blocks });
  }

  /** @param file a path or a descriptor */
  describe(file: string | number): FileInfo {
    const { number: inode, size, type, links, mode, atimeUs, mtimeUs, ctimeUs, birthUs } = this.#inodeOf(file);
    const sinceStart = (us: number) => Math.floor((us - this.#epochUs) / 1000);
    return {
      ...{ inode, size, isDirectory: type === 'directory', links, permissions: mode },
      ...{
        atime: sinceStart(atimeUs),
        mtime: sinceStart(mtimeUs),
        ctime: sinceStart(ctimeUs),
        birthtime: sinceStart(birthUs),
      },
    };
  }

  setAttributes(file: string | number, { permissions, atime, mtime }: Partial<Attributes>): void {
    this.storage.setAttributes(this.#inodeOf(file), {
      ...(permissions !== undefined && { mode: permissions }),
      ...(atime !== undefined && { atimeUs: this.#epochUs + atime * 1000 }),
      ...(mtime !== undefined && { mtimeUs: this.#epochUs + mtime * 1000 }),
    });
  }

  /** Returns the sorted names in a directory and whether each is a directory, or null if the path is a file. */
  list(path: string): readonly (readonly [name: string, isDirectory: boolean])[] | null {
    const found = this.#inodeOf(path);
    if (found.type !== 'directory') return null;
    return found
      .names()
      .sort()
      .map((name) => [name, found.get(name)?.type === 'directory']);
  }

  makeDirectory(path: string): void {
    this.#system.makeDirectory(this.storage.root, path);
  }

  removeDirectory(path: string): void {
    this.#system.removeDirectory(this.storage.root, path);
  }

  unlink(path: string): void {
    this.#system.unlink(this.storage.root, path);
  }

  link(from: string, to: string): void {
    this.#system.link(this.storage.root, from, this.storage.root, to);
  }

  rename(from: string, to: string): void {
    this.#system.rename(this.storage.root, from, this.storage.root, to);
  }

  #inodeOf(file: string | number): Inode {
    return typeof file === 'number' ? this.descriptors.get(file).inode : this.#system.lookUp(this.storage.root, file);
  }
}

export function isInProject(path: string): boolean {
  return path === APP || path.startsWith(`${APP}/`);
}
