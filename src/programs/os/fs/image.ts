/**
 * An image is a directory tree as plain data. It is never modified, so nodes and seeds share it, and a node reads each
 * part only when it first uses that part. One object under two names is a hard link.
 */
export type Image = FileImage | DirectoryImage | LinkImage | SpecialImage;

export const PAGE_BYTES = 4096;

export interface ImageAttributes {
  /** The permission bits. */
  readonly mode?: number;
  readonly uid?: number;
  readonly gid?: number;
  readonly mtimeUs?: number;
  /** Set if this is a view of the user's real project, which an export therefore omits. */
  readonly isMirror?: true;
}

export interface FileImage extends ImageAttributes {
  readonly type: 'file';
  readonly size: number;
  /** Pages of `PAGE_BYTES` by their number. Holes have none. */
  readonly pages: ReadonlyMap<number, Uint8Array>;
}

export interface DirectoryImage extends ImageAttributes {
  readonly type: 'directory';
  readonly entries: { get(name: string): Image | undefined; keys(): Iterable<string> };
  /** If set, the directory is in memory, like a tmpfs. A crash resets it to this image. */
  readonly isVolatile?: true;
}

export interface LinkImage extends ImageAttributes {
  readonly type: 'symlink';
  readonly target: string;
}

export interface SpecialImage extends ImageAttributes {
  readonly type: 'socket' | 'fifo' | 'device';
}

/** @param content bytes, or text with one character per byte */
export function fileImage(content: Uint8Array | string, attributes: ImageAttributes = {}): FileImage {
  const bytes = new Uint8Array(Math.ceil(content.length / PAGE_BYTES) * PAGE_BYTES);
  if (typeof content !== 'string') bytes.set(content);
  else for (let at = 0; at < content.length; at += 1) bytes[at] = content.charCodeAt(at);
  const pages = new Map<number, Uint8Array>();
  for (let at = 0; at < bytes.length; at += PAGE_BYTES) pages.set(at / PAGE_BYTES, bytes.subarray(at, at + PAGE_BYTES));
  return { ...attributes, type: 'file', size: content.length, pages };
}

export function directoryImage(
  entries: Readonly<Record<string, Image>> = {},
  attributes: ImageAttributes & Pick<DirectoryImage, 'isVolatile'> = {},
): DirectoryImage {
  return { ...attributes, type: 'directory', entries: new Map(Object.entries(entries)) };
}

/** Returns a copy of a tree that has `image` at `path`. Missing parents are created, and directories are merged. */
export function withImage(root: DirectoryImage, path: string, image: Image): DirectoryImage {
  const nested = (inner: Image, name: string): Image => (name === '' ? inner : directoryImage({ [name]: inner }));
  return merged(root, path.split('/').reduceRight(nested, image)) as DirectoryImage;
}

function merged(lower: Image | undefined, upper: Image): Image {
  if (lower?.type !== 'directory' || upper.type !== 'directory') return upper;
  const get = (name: string) => {
    const above = upper.entries.get(name);
    return above === undefined ? lower.entries.get(name) : merged(lower.entries.get(name), above);
  };
  const keys = () => new Set([...lower.entries.keys(), ...upper.entries.keys()]);
  return { ...lower, ...upper, entries: { get, keys } };
}

export const WORKING_DIRECTORY = 'home';

/** Returns the directories that every node has. */
export function baseImage(): DirectoryImage {
  return directoryImage({ [WORKING_DIRECTORY]: directoryImage(), tmp: directoryImage() });
}
