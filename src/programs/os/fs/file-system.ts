import { fail } from '../errno.ts';
import { directoryImage, fileImage, type Image, type SpecialImage } from './image.ts';
import { type Directory, type Inode, type SpecialFile, USER_ID } from './inodes.ts';
import { OpenFile, type OpenMode } from './open-file.ts';
import type { Storage } from './storage.ts';

/** A resolved path. */
export interface Place {
  readonly directory: Directory;
  /** The last component, which is `.` for the root directory. */
  readonly name: string;
  /** Undefined if the directory has no entry with this name. */
  readonly inode: Inode | undefined;
}

export const [READ, WRITE, SEARCH] = [4, 2, 1];
const LONGEST_NAME = 255;
const LONGEST_PATH = 4095;
const MOST_LINKS = 40;

/**
 * The operations on paths of one process, as path_resolution(7) describes them. A relative path starts at `base`. Paths
 * have one character per byte. Operations report errors by throwing a SystemError.
 */
export class FileSystem {
  umask = 0o022;
  /** Permissions are enforced unless the user is root. */
  user: { readonly uid: number; readonly gid: number };
  private readonly storage: Storage;

  constructor(storage: Storage, user = { uid: USER_ID, gid: USER_ID }) {
    this.storage = storage;
    this.user = user;
  }

  /** Resolves a path whose last component need not exist. */
  resolve(base: Directory, path: string, follows = true): Place {
    if (path.length > LONGEST_PATH) fail('ENAMETOOLONG');
    let directory = base;
    const remaining: string[] = [];
    const enter = (text: string) => {
      if (text === '') fail('ENOENT');
      if (text.startsWith('/')) directory = this.storage.root;
      const names = text.split('/').filter((name) => name !== '');
      remaining.unshift(...(names.length === 0 ? ['.'] : names));
    };
    enter(path);
    for (let links = 0; ;) {
      const name = remaining.shift()!;
      this.requireAccess(directory, SEARCH);
      if (name.length > LONGEST_NAME) fail('ENAMETOOLONG');
      const inode = name === '.' ? directory : name === '..' ? (directory.parent ?? directory) : directory.get(name);
      if (inode?.type === 'symlink' && (follows || remaining.length > 0)) {
        if (++links > MOST_LINKS) fail('ELOOP');
        enter(inode.target);
      } else if (remaining.length === 0) return { directory, name, inode };
      else directory = inode?.type === 'directory' ? inode : fail(inode === undefined ? 'ENOENT' : 'ENOTDIR');
    }
  }

  lookUp(base: Directory, path: string, follows = true): Inode {
    return existing(this.resolve(base, path, follows || path.endsWith('/')), path);
  }

  requireAccess({ mode, uid, gid }: Inode, wanted: number): void {
    const granted = mode >> (uid === this.user.uid ? 6 : gid === this.user.gid ? 3 : 0);
    if (this.user.uid !== 0 && (granted & wanted) !== wanted) fail('EACCES');
  }

  open(base: Directory, path: string, mode: OpenMode): OpenFile {
    const isExclusive = mode.create && mode.exclusive;
    const place = this.resolve(base, path, !mode.noFollow && !isExclusive);
    if (place.inode === undefined && mode.create) {
      if (path.endsWith('/')) fail('EISDIR');
      return new OpenFile(this.storage, this.create(place, fileImage(''), mode.permissions ?? 0o666), mode);
    }
    if (isExclusive) fail('EEXIST');
    return this.openInode(existing(place, path), mode);
  }

  openInode(inode: Inode, mode: OpenMode): OpenFile {
    if (inode.type !== 'directory' && mode.directory) fail('ENOTDIR');
    if (inode.type === 'symlink') fail('ELOOP');
    if (inode.type === 'directory' && (mode.write || mode.create)) fail('EISDIR');
    this.requireAccess(inode, (mode.read ? READ : 0) | (mode.write ? WRITE : 0));
    if (inode.type === 'file' && mode.truncate) this.storage.resize(inode, 0);
    return new OpenFile(this.storage, inode, mode);
  }

  /** Opens a new file that has no name, as O_TMPFILE does. Unless `mode` is exclusive, `linkInode` can give it one. */
  openUnnamed(directory: Directory, mode: OpenMode): OpenFile {
    this.requireAccess(directory, WRITE | SEARCH);
    const permissions = (mode.permissions ?? 0o666) & 0o7777 & ~this.umask;
    const file = this.storage.createUnnamed(directory, { ...fileImage(''), ...this.user, mode: permissions });
    file.awaitsName = !mode.exclusive;
    return new OpenFile(this.storage, file, mode);
  }

  makeDirectory(base: Directory, path: string, permissions = 0o777): void {
    this.create(this.resolve(base, path, false), directoryImage(), permissions);
  }

  makeSpecial(base: Directory, path: string, type: SpecialImage['type'], permissions = 0o777): SpecialFile {
    return this.create(this.resolve(base, path, false), { type }, permissions) as SpecialFile;
  }

  symlink(target: string, base: Directory, path: string): void {
    this.create(this.resolve(base, path, false), { type: 'symlink', target: target || fail('ENOENT') }, null);
  }

  readLink(base: Directory, path: string): string {
    const inode = this.lookUp(base, path, false);
    return inode.type === 'symlink' ? inode.target : fail('EINVAL');
  }

  link(fromBase: Directory, fromPath: string, toBase: Directory, toPath: string, follows = false): void {
    this.linkInode(this.lookUp(fromBase, fromPath, follows), toBase, toPath);
  }

  linkInode(inode: Inode, toBase: Directory, toPath: string): void {
    if (inode.nameCount === 0 && !(inode.type === 'file' && inode.awaitsName)) fail('ENOENT');
    const to = this.resolve(toBase, toPath, false);
    if (to.inode !== undefined) fail('EEXIST');
    if (inode.volume !== to.directory.volume) fail('EXDEV');
    if (inode.type === 'directory') fail('EPERM');
    this.storage.link(this.changeable(to), inode);
    if (inode.type === 'file') inode.awaitsName = false;
  }

  unlink(base: Directory, path: string): void {
    const place = this.resolve(base, path, false);
    const inode = existing(place, path);
    if (inode.type === 'directory') fail('EISDIR');
    this.storage.remove(this.changeable(place), inode);
  }

  removeDirectory(base: Directory, path: string): void {
    const place = this.resolve(base, path, false);
    const inode = existing(place, path);
    if (inode.type !== 'directory') fail('ENOTDIR');
    if (place.name === '.') fail('EINVAL');
    if (inode.names().length > 0) fail('ENOTEMPTY');
    this.storage.remove(this.changeable(place), inode);
  }

  rename(fromBase: Directory, fromPath: string, toBase: Directory, toPath: string, { noReplace = false } = {}): void {
    const [from, to] = [this.resolve(fromBase, fromPath, false), this.resolve(toBase, toPath, false)];
    if (from.directory.volume !== to.directory.volume) fail('EXDEV');
    if ([from.name, to.name].some((name) => name === '.' || name === '..')) fail('EBUSY');
    const inode = existing(from, fromPath);
    if (to.inode !== undefined && noReplace) fail('EEXIST');
    if (to.inode === inode) return;
    for (let above: Directory | null = to.directory; above !== null; above = above.parent)
      if (above === inode) fail('EINVAL');
    if (to.inode?.type === 'directory') {
      if (inode.type !== 'directory') fail('EISDIR');
      if (to.inode.names().length > 0) fail('ENOTEMPTY');
    } else if (inode.type === 'directory' ? to.inode !== undefined : toPath.endsWith('/')) fail('ENOTDIR');
    this.storage.rename(this.changeable(from), this.changeable(to), inode);
  }

  private create(place: Place, image: Image, permissions: number | null): Inode {
    if (place.inode !== undefined) fail('EEXIST');
    const mode = permissions === null ? 0o777 : permissions & 0o7777 & ~this.umask;
    const path = this.changeable(place).directory.pathOf(place.name);
    // An empty file needs no block, but a directory does.
    if (image.type === 'directory' && this.storage.isFullFor({ path, isVolatile: place.directory.isVolatile }))
      this.storage.errors.failForSpace(path, place.directory);
    return this.storage.create(place, { ...image, ...this.user, mode });
  }

  private changeable(place: Place): Place {
    if (place.directory.nameCount === 0) fail('ENOENT');
    this.requireAccess(place.directory, WRITE);
    // A mount point can be neither removed nor renamed.
    if (place.inode !== undefined && place.inode.volume !== place.directory.volume) fail('EBUSY');
    return place;
  }
}

function existing({ inode }: Place, path: string): Inode {
  if (inode === undefined) fail('ENOENT');
  return path.endsWith('/') && inode.type !== 'directory' ? fail('ENOTDIR') : inode;
}
