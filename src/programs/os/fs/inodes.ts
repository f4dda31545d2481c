/** The files and directories of a node, as its page cache holds them. Only `Storage` may change them. */
import { assert } from '../../../core/base/assert.ts';
import { type DirectoryImage, type FileImage, type Image, PAGE_BYTES, type SpecialImage } from './image.ts';

export type Inode = RegularFile | Directory | SymbolicLink | SpecialFile;

/** The user and group that own a file unless its image names others. */
export const USER_ID = 1000;
const USUAL_MODES = { file: 0o644, directory: 0o755, symlink: 0o777, socket: 0o755, fifo: 0o644, device: 0o666 };

/** A memory mapping of a file. */
export interface Mapping {
  /** Called after the file has changed in this range. */
  follow(from: number, to: number): void;
  /** Passes the stores to a writable mapping to `Storage.store`. Called before any use of the file. */
  collect?(): void;
}

/** Returns something to the state of its checkpoint. It may be called once. */
export type Restore = () => void;

abstract class BaseInode {
  readonly number: number;
  /** The permission bits. */
  mode: number;
  uid: number;
  gid: number;
  /** Times are in microseconds since 1970. */
  atimeUs: number;
  mtimeUs: number;
  ctimeUs: number;
  readonly birthUs: number;
  /** The number of names that refer to the inode. */
  nameCount = 0;
  /** The directory and the name under which the inode was last linked. */
  parent: Directory | null = null;
  name = '';
  isVolatile = false;

  constructor(number: number, image: Image, nowUs: number) {
    this.number = number;
    this.mode = image.mode ?? USUAL_MODES[image.type];
    this.uid = image.uid ?? USER_ID;
    this.gid = image.gid ?? USER_ID;
    this.atimeUs = this.mtimeUs = this.ctimeUs = this.birthUs = image.mtimeUs ?? nowUs;
  }

  get links(): number {
    return this.nameCount;
  }

  /** The root of the tmpfs that has the inode, or null for the disk. */
  get volume(): BaseInode | null {
    return this.isVolatile ? (this.parent?.volume ?? this) : null;
  }

  get path(): string {
    return this.parent === null ? '/' : this.parent.pathOf(this.name);
  }

  checkpointName(): Restore {
    const { nameCount, parent, name } = this;
    return () => Object.assign(this, { nameCount, parent, name });
  }
}

/** A sparse file. It shares the pages of its image until it writes to them. */
export class RegularFile extends BaseInode {
  readonly type = 'file';
  readonly mappings = new Set<Mapping>();
  /** How often writing the file back has failed, and how many of these failures a sync has reported. */
  readonly failures = { count: 0, reported: 0 };
  /** Up to this offset, `fallocate` has reserved space. */
  reservedBytes = 0;
  /** Whether the file was created without a name, and may still be given its first one. */
  awaitsName = false;
  /** Whether a program has called `sync_file_range` on the file since its last sync. */
  isRangeFlushed = false;
  /** If set, this function receives everything that programs write, and the file stores nothing. */
  sink: ((bytes: Uint8Array) => void) | null = null;
  #image: Pick<FileImage, 'size' | 'pages'>;
  #pages: Map<number, Uint8Array> | null = null;
  #size: number | null = null;

  constructor(number: number, image: FileImage, nowUs: number) {
    super(number, image, nowUs);
    this.#image = image;
  }

  get size(): number {
    return this.#size ?? this.#image.size;
  }

  /** The size of the pages that have contents. */
  get dataBytes(): number {
    return (this.#pages ?? this.#image.pages).size * PAGE_BYTES;
  }

  get pageNumbers(): Iterable<number> {
    return (this.#pages ?? this.#image.pages).keys();
  }

  get allocatedBytes(): number {
    return Math.max(this.dataBytes, Math.ceil(this.reservedBytes / PAGE_BYTES) * PAGE_BYTES);
  }

  /** Whether a range includes a page that is neither written nor reserved. */
  hasHoleIn(at: number, length: number): boolean {
    return this.roomAt(at, length, 0) < length;
  }

  /** Returns how many bytes of a range can be written if the disk has this much free space. */
  roomAt(at: number, length: number, freeBytes: number): number {
    if (freeBytes === Number.POSITIVE_INFINITY) return length;
    const pages = this.#pages ?? this.#image.pages;
    let page = Math.floor(at / PAGE_BYTES);
    for (let neededBytes = 0; page * PAGE_BYTES < at + length; page += 1) {
      if (!pages.has(page) && page * PAGE_BYTES >= this.reservedBytes) neededBytes += PAGE_BYTES;
      if (neededBytes > freeBytes) break;
    }
    return Math.max(0, Math.min(length, page * PAGE_BYTES - at));
  }

  /** Returns the number of bytes read. */
  read(at: number, into: Uint8Array): number {
    const count = Math.max(0, Math.min(into.length, this.size - at));
    const pages = this.#pages ?? this.#image.pages;
    for (let done = 0; done < count;) {
      const start = (at + done) % PAGE_BYTES;
      const length = Math.min(PAGE_BYTES - start, count - done);
      const page = pages.get(Math.floor((at + done) / PAGE_BYTES));
      if (page === undefined) into.fill(0, done, done + length);
      else into.set(page.subarray(start, start + length), done);
      done += length;
    }
    return count;
  }

  /** Returns a copy of the part of a range that lies within the file. */
  slice(at: number, length: number): Uint8Array {
    const bytes = new Uint8Array(Math.max(0, Math.min(length, this.size - at)));
    this.read(at, bytes);
    return bytes;
  }

  write(at: number, bytes: Uint8Array): void {
    for (let done = 0; done < bytes.length;) {
      const start = (at + done) % PAGE_BYTES;
      const length = Math.min(PAGE_BYTES - start, bytes.length - done);
      this.#ownPage(Math.floor((at + done) / PAGE_BYTES)).set(bytes.subarray(done, done + length), start);
      done += length;
    }
    this.#size = Math.max(this.size, at + bytes.length);
  }

  /** Returns the earlier contents of the pages that a shorter size affects, by offset. */
  resize(size: number): (readonly [at: number, bytes: Uint8Array])[] {
    const [before, removed] = [this.size, [] as (readonly [number, Uint8Array])[]];
    this.#size = size;
    if (size >= before) return removed;
    this.reservedBytes = Math.min(this.reservedBytes, size);
    this.#pages ??= new Map(this.#image.pages);
    const [first, end] = [Math.floor(size / PAGE_BYTES), Math.ceil(before / PAGE_BYTES)];
    const numbers =
      end - first < this.#pages.size
        ? Array.from({ length: end - first }, (_, at) => first + at)
        : [...this.#pages.keys()];
    for (const number of numbers) {
      const [page, at] = [this.#pages.get(number), number * PAGE_BYTES];
      if (page === undefined || number < first) continue;
      removed.push([at, page]);
      this.#pages.delete(number);
      if (at < size) this.#ownPage(number).set(page.subarray(0, size - at));
    }
    return removed;
  }

  #ownPage(number: number): Uint8Array {
    this.#pages ??= new Map(this.#image.pages);
    const page = this.#pages.get(number);
    if (page !== undefined && page !== this.#image.pages.get(number)) return page;
    const own = page === undefined ? new Uint8Array(PAGE_BYTES) : new Uint8Array(page);
    this.#pages.set(number, own);
    return own;
  }

  /** False while the file certainly has the contents with which it was loaded or created. */
  get isChanged(): boolean {
    return this.#size !== null;
  }

  checkpoint(): Restore {
    const image = this.share();
    const { reservedBytes } = this;
    return () => {
      this.#image = image;
      this.#pages = null;
      this.#size = image.size;
      this.reservedBytes = reservedBytes;
    };
  }

  /** Returns the contents without copying them. Later writes copy the pages that they change. */
  share(): Pick<FileImage, 'size' | 'pages'> {
    this.#image = { size: this.size, pages: this.#pages ?? this.#image.pages };
    this.#pages = null;
    return this.#image;
  }
}

export class Directory extends BaseInode {
  readonly type = 'directory';
  readonly size = PAGE_BYTES;
  readonly #load: (image: Image) => Inode;
  #image: DirectoryImage;
  /** The entries that have been looked up or changed. Null hides an entry of the image. */
  #entries = new Map<string, Inode | null>();

  constructor(number: number, image: DirectoryImage, nowUs: number, load: (image: Image) => Inode) {
    super(number, image, nowUs);
    this.#image = image;
    this.#load = load;
    this.isVolatile = image.isVolatile === true;
  }

  /** The count includes the directory's own `.` and the `..` of each subdirectory. */
  override get links(): number {
    return this.nameCount === 0 ? 0 : 2 + this.names().filter((name) => this.get(name)?.type === 'directory').length;
  }

  pathOf(name: string): string {
    return `${this.parent === null ? '' : this.path}/${name}`;
  }

  get(name: string): Inode | undefined {
    const known = this.#entries.get(name);
    if (known !== undefined) return known ?? undefined;
    const image = this.#image.entries.get(name);
    return image && this.#link(name, this.#load(image));
  }

  names(): string[] {
    const names = new Set([...this.#image.entries.keys(), ...this.#entries.keys()]);
    return [...names].filter((name) => this.#entries.get(name) !== null);
  }

  set(name: string, inode: Inode | undefined): void {
    const replaced = this.get(name);
    if (replaced !== undefined) replaced.nameCount -= 1;
    assert((replaced?.nameCount ?? 0) >= 0, 'an inode loses only names that it has');
    if (inode !== undefined) this.#link(name, inode);
    else if (this.#image.entries.get(name) === undefined) this.#entries.delete(name);
    else this.#entries.set(name, null);
  }

  #link(name: string, inode: Inode): Inode {
    this.#entries.set(name, inode);
    inode.nameCount += 1;
    inode.parent = this;
    inode.name = name;
    inode.isVolatile ||= this.isVolatile;
    return inode;
  }

  get usedEntries(): ReadonlyMap<string, Inode | null> {
    return this.#entries;
  }

  checkpoint(): Restore {
    const entries = new Map(this.#entries);
    return () => {
      this.#entries = entries;
    };
  }

  /** Discards every change. */
  reset(): void {
    this.#entries.clear();
  }

  /** Returns a snapshot of the entries, in which those that the node has never used are still images. */
  snapshot(convert: (inode: Inode) => Image): Map<string, Image> {
    const entries = new Map<string, Image>();
    for (const name of this.names()) {
      const inode = this.#entries.get(name);
      const image = inode ? convert(inode) : this.#image.entries.get(name);
      if (image !== undefined) entries.set(name, image);
    }
    return entries;
  }
}

export class SymbolicLink extends BaseInode {
  readonly type = 'symlink';
  readonly target: string;
  readonly size: number;

  constructor(number: number, image: Extract<Image, { type: 'symlink' }>, nowUs: number) {
    super(number, image, nowUs);
    this.target = image.target;
    this.size = image.target.length;
  }
}

/** A name for a socket, a FIFO or a device. The host keeps whatever is behind it. */
export class SpecialFile extends BaseInode {
  readonly type: SpecialImage['type'];
  readonly size = 0;

  constructor(number: number, image: SpecialImage, nowUs: number) {
    super(number, image, nowUs);
    this.type = image.type;
  }
}

/** Returns a snapshot of a file or a directory tree, including its unsynced changes. */
export function imageOf(inode: Inode, seen = new Map<Inode, Image>()): Image {
  const attributes = { mode: inode.mode, uid: inode.uid, gid: inode.gid, mtimeUs: inode.mtimeUs };
  const convert = (): Image => {
    if (inode.type === 'file') return { ...attributes, type: 'file', ...inode.share() };
    if (inode.type === 'symlink') return { ...attributes, type: 'symlink', target: inode.target };
    if (inode.type !== 'directory') return { ...attributes, type: inode.type };
    if (inode.isVolatile) return { ...attributes, type: 'directory', entries: new Map(), isVolatile: true };
    return { ...attributes, type: 'directory', entries: inode.snapshot((each) => imageOf(each, seen)) };
  };
  return seen.getOrInsertComputed(inode, convert);
}
