import { hashText } from '../../../core/sim/hash.ts';
import { textOf } from '../data.ts';
import { PAGE_BYTES } from './image.ts';
import type { Directory, Inode, RegularFile } from './inodes.ts';

const ZERO_PAGE = new Uint8Array(PAGE_BYTES);

/** The files that a program truncates before it reads them, such as SQLite's `-shm`, with the sizes that it keeps. */
export type ScratchFiles = Readonly<Record<string, number>>;

/** Tells the states of a node's files apart by their names, modes and contents. Times are ignored. */
export class Fingerprints {
  /** A page never changes once its file has shared it. */
  private readonly pages = new WeakMap<Uint8Array, string>();
  private readonly scratch: ScratchFiles;

  constructor(scratch: ScratchFiles = {}) {
    this.scratch = scratch;
  }

  /** @param hasMemory false to leave out the files that a power failure erases */
  of(root: Directory, hasMemory: boolean): string {
    return hashText([...this.linesOf(root, '', hasMemory)].sort().join('\0'));
  }

  private *linesOf(directory: Directory, prefix: string, hasMemory: boolean): Generator<string> {
    if (directory.isVolatile && !hasMemory) return;
    for (const [name, inode] of directory.usedEntries) {
      if (inode?.type === 'file' && inode.sink !== null) continue;
      const path = `${prefix}/${name}`;
      yield inode === null ? path : `${path} ${inode.mode} ${inode.nameCount} ${this.contentsOf(inode)}`;
      if (inode?.type === 'directory') yield* this.linesOf(inode, path, hasMemory);
    }
  }

  private contentsOf(inode: Inode): string {
    if (inode.type === 'symlink') return `link to ${inode.target}`;
    if (inode.type !== 'file') return inode.type;
    const keptBytes = this.scratch[inode.path];
    if (keptBytes !== undefined) return textOf(inode.slice(0, keptBytes)).padEnd(keptBytes, '\0');
    // The files from before the run include large programs, which need not be read.
    return inode.isChanged || inode.size === 0 ? this.ofFile(inode) : `inode ${inode.number}`;
  }

  private ofFile(file: RegularFile): string {
    const { size, pages } = file.share();
    const zeros = this.ofPage(ZERO_PAGE);
    const filled = [...pages].filter(([, page]) => this.ofPage(page) !== zeros);
    return [size, ...filled.map(([number, page]) => `${number}:${this.ofPage(page)}`).sort()].join();
  }

  private ofPage(page: Uint8Array): string {
    return this.pages.getOrInsertComputed(page, () => hashText(textOf(page)));
  }
}
