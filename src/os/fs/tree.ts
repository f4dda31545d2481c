/** The contents of a node's file system, in memory. */

const PAGE = 1024;

/** A sparse file. */
export class RegularFile {
  readonly inode: number;
  size = 0;
  /** The number of names that the file has. */
  links = 0;
  private readonly pages = new Map<number, Uint8Array>();

  constructor(inode: number) {
    this.inode = inode;
  }

  /** @param data one character per byte */
  write(at: number, data: string): void {
    for (let done = 0; done < data.length; ) {
      const number = Math.floor((at + done) / PAGE);
      const page = this.pages.get(number) ?? new Uint8Array(PAGE);
      this.pages.set(number, page);
      for (let index = (at + done) % PAGE; index < PAGE && done < data.length; index += 1) {
        page[index] = data.charCodeAt(done++);
      }
    }
    this.size = Math.max(this.size, at + data.length);
  }

  /** Returns the number of bytes read. */
  read(at: number, into: Uint8Array): number {
    const count = Math.max(0, Math.min(into.length, this.size - at));
    for (let done = 0; done < count; ) {
      const start = (at + done) % PAGE;
      const length = Math.min(PAGE - start, count - done);
      const page = this.pages.get(Math.floor((at + done) / PAGE));
      if (page === undefined) into.fill(0, done, done + length);
      else into.set(page.subarray(start, start + length), done);
      done += length;
    }
    return count;
  }

  resize(size: number): void {
    if (size < this.size) {
      for (const number of this.pages.keys()) if (number * PAGE >= size) this.pages.delete(number);
      this.pages.get(Math.floor(size / PAGE))?.fill(0, size % PAGE);
    }
    this.size = size;
  }
}

export class Directory {
  readonly inode: number;
  readonly entries = new Map<string, Inode>();

  constructor(inode: number) {
    this.inode = inode;
  }
}

export type Inode = RegularFile | Directory;

/** A name in a directory. */
export interface Link {
  readonly directory: number;
  readonly name: string;
}

type DataChange = { readonly inode: number } & (
  | { readonly op: 'write'; readonly at: number; readonly data: string }
  | { readonly op: 'truncate'; readonly size: number }
);

type DirectoryChange =
  | { readonly op: 'create' | 'mkdir' | 'link'; readonly to: Link; readonly inode: number }
  | { readonly op: 'rename'; readonly from: Link; readonly to: Link; readonly newPath: string }
  | { readonly op: 'remove'; readonly from: Link };

/** A change to a file or a directory. Paths are included only for traces. */
export type Change = { readonly path: string } & (DataChange | DirectoryChange);

export const WORKING_DIRECTORY = 'home';
/** The inode numbers below this one belong to the directories that exist from the start. */
export const FIRST_INODE = 4;
/** Installed files have inode numbers that start at this value. */
const FIRST_INSTALLED = 2 ** 30;

export class FileTree {
  readonly root = new Directory(1);
  private readonly inodes = new Map<number, Inode>([[1, this.root]]);

  private nextInstalled = FIRST_INSTALLED;

  constructor() {
    for (const [index, name] of [WORKING_DIRECTORY, 'tmp'].entries()) {
      this.apply({ op: 'mkdir', path: `/${name}`, to: { directory: this.root.inode, name }, inode: 2 + index });
    }
  }

  /**
   * Adds a file and its missing directories, as if they had been on the disk before the run.
   *
   * @param path an absolute path without `.` or `..`; with a final slash, only directories are added
   * @param data one character per byte
   */
  install(path: string, data: string): void {
    const names = path.split('/').filter((name) => name !== '');
    let inode: Inode = this.root;
    for (const [index, name] of names.entries()) {
      if (!(inode instanceof Directory))
        throw new Error(`cannot install ${path}, because a part of its path is a file`);
      const op = index === names.length - 1 && !path.endsWith('/') ? 'create' : 'mkdir';
      if (op === 'create' || !inode.entries.has(name))
        this.apply({ op, path, to: { directory: inode.inode, name }, inode: this.nextInstalled++ });
      inode = inode.entries.get(name)!;
    }
    if (inode instanceof RegularFile) inode.write(0, data);
  }

  apply(change: Change): void {
    switch (change.op) {
      case 'write':
        this.file(change.inode)?.write(change.at, change.data);
        break;
      case 'truncate':
        this.file(change.inode)?.resize(change.size);
        break;
      case 'create':
      case 'mkdir':
        this.inodes.set(change.inode, new (change.op === 'mkdir' ? Directory : RegularFile)(change.inode));
        this.setEntry(change.to, this.inodes.get(change.inode));
        break;
      case 'link':
        this.setEntry(change.to, this.inodes.get(change.inode));
        break;
      case 'rename':
        this.setEntry(change.to, this.entriesOf(change.from).get(change.from.name));
        this.setEntry(change.from, undefined);
        break;
      case 'remove':
        this.setEntry(change.from, undefined);
    }
  }

  /** Returns undefined if a crash undid the creation of the file. */
  file(inode: number): RegularFile | undefined {
    return this.inodes.get(inode) as RegularFile | undefined;
  }

  /** Returns the path of every regular file. */
  paths(directory = this.root, prefix = ''): (readonly [string, RegularFile])[] {
    return [...directory.entries].flatMap(([name, inode]) =>
      inode instanceof Directory ? this.paths(inode, `${prefix}/${name}`) : [[`${prefix}/${name}`, inode] as const],
    );
  }

  private setEntry(link: Link, inode: Inode | undefined): void {
    const entries = this.entriesOf(link);
    const replaced = entries.get(link.name);
    if (replaced instanceof RegularFile) replaced.links -= 1;
    if (inode instanceof RegularFile) inode.links += 1;
    if (inode === undefined) entries.delete(link.name);
    else entries.set(link.name, inode);
  }

  private entriesOf({ directory }: Link): Map<string, Inode> {
    return (this.inodes.get(directory) as Directory).entries;
  }
}
