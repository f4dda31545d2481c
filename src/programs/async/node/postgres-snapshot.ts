// Saves and restores the state of a program that was compiled with Emscripten: its memory and its in-memory files.

const PAGE_BYTES = 65_536;

interface FileNode {
  readonly id: number;
  readonly mode: number;
  readonly usedBytes: number;
  /** The entries of a directory, or the data of a file. */
  readonly contents?: Record<string, FileNode> | Uint8Array | null;
}

interface FileStream {
  readonly node: FileNode;
  readonly shared: object;
  readonly isAppend: boolean;
  readonly position: number;
}

export interface Emscripten {
  readonly HEAPU8: Uint8Array;
  readonly FS: {
    readonly root: FileNode;
    readonly streams: readonly (FileStream | null)[];
    readonly nameTable: readonly unknown[];
    nextInode: number;
    isDir(mode: number): boolean;
    unlink(path: string): void;
    createDevice(directory: string, name: string, read: () => number): void;
    write(
      stream: FileStream,
      buffer: unknown,
      offset: number,
      length: number,
      position?: number,
      ...rest: unknown[]
    ): number;
  };
}

/** Returns the function that restores the current state. */
export function snapshotOf(program: Emscripten): () => void {
  const restoreMemory = saveMemory(program);
  const restoreFiles = saveFiles(program.FS);
  return () => {
    restoreMemory();
    restoreFiles();
  };
}

/**
 * Saves the memory page by page, and returns the function that restores it. Most pages are zero and never change, and
 * comparing a page is cheaper than copying it.
 */
function saveMemory(program: Emscripten): () => void {
  const zero = Buffer.alloc(PAGE_BYTES);
  const pages = () => {
    const { buffer, length } = program.HEAPU8;
    return Array.from({ length: length / PAGE_BYTES }, (_, at) => Buffer.from(buffer, at * PAGE_BYTES, PAGE_BYTES));
  };
  const saved = pages().map((page) => (page.equals(zero) ? zero : Buffer.from(page)));
  return () => {
    for (const [at, page] of pages().entries()) if (!page.equals(saved[at] ?? zero)) page.set(saved[at] ?? zero);
  };
}

/** The files are too large to compare, so writes to existing files are undone from a journal. */
function saveFiles(FS: Emscripten['FS']): () => void {
  const entriesOf = ({ mode, contents }: FileNode) =>
    FS.isDir(mode) && contents ? [contents as Record<string, FileNode>] : [];
  const walk = (node: FileNode): FileNode[] => [
    node,
    ...entriesOf(node).flatMap((entries) => Object.values(entries).flatMap(walk)),
  ];
  const withCopy = (object: object) => [object, { ...object }] as const;
  const nodes = walk(FS.root);
  const streams = FS.streams.filter((stream) => stream !== null);
  const objects = [...nodes, ...streams, ...streams.map(({ shared }) => shared)].map(withCopy);
  const tables = [...nodes.flatMap(entriesOf), FS.streams, FS.nameTable].map(withCopy);
  const { nextInode, write } = FS;
  const journal: (readonly [Uint8Array, number, Uint8Array])[] = [];
  FS.write = (stream, buffer, offset, length, position, ...rest) => {
    const { contents, id, usedBytes } = stream.node;
    const at = position ?? (stream.isAppend ? usedBytes : stream.position);
    if (id < nextInode && ArrayBuffer.isView(contents) && at < contents.length)
      journal.push([contents, at, contents.slice(at, at + length)]);
    return write(stream, buffer, offset, length, position, ...rest);
  };
  return () => {
    for (const [contents, at, bytes] of journal.splice(0).reverse()) contents.set(bytes, at);
    for (const [table, copy] of tables)
      for (const key of Object.keys(table)) if (!(key in copy)) Reflect.deleteProperty(table, key);
    for (const [object, copy] of [...objects, ...tables]) Object.assign(object, copy);
    FS.nextInode = nextInode;
  };
}
