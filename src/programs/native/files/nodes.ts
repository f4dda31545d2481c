import { hashOf } from '../../../core/sim/hash.ts';
import type { Inode } from '../../os/fs/inodes.ts';
import * as C from '../abi/constants.ts';
import type { Description } from '../descriptions/description.ts';
import { USER_ID } from '../limits.ts';
import { ANONYMOUS_DEVICE, mountOf, SOFTWARE_DEVICE } from './mounts.ts';

/** A file that is not on the node's disk: installed software, a device, or a file that the kernel generates. */
export interface VirtualNode {
  readonly type: 'virtual';
  readonly path: string;
  /** The type and permissions, as in `st_mode`. */
  readonly mode: number;
  readonly size?: number;
  readonly modifiedSeconds?: number;
  /** The target of a symbolic link. */
  readonly target?: string | null;
  /** What a link such as /proc/self/exe leads to, even if no path does. */
  readonly leadsTo?: FileNode | null;
  /** The path on the real machine. */
  readonly realPath?: string;
  readonly content?: () => string;
  readonly names?: () => readonly string[];
  readonly open?: () => Description;
}

export type FileNode = Inode | VirtualNode;

export interface Status {
  readonly device: number;
  readonly inode: number;
  readonly mode: number;
  readonly links: number;
  readonly owner: number;
  readonly size: number;
  readonly allocatedBytes: number;
  /** The times of the last access, modification and change of status, in microseconds. */
  readonly times: readonly [number, number, number];
}

const TYPES = {
  file: C.S_IFREG,
  directory: C.S_IFDIR,
  symlink: C.S_IFLNK,
  socket: C.S_IFSOCK,
  fifo: C.S_IFIFO,
  device: C.S_IFCHR,
};
/** The date of everything that has none of its own: 1 January 2025. */
const DEFAULT_SECONDS = 1_735_689_600;

export function modeOf(node: FileNode): number {
  return node.type === 'virtual' ? node.mode : TYPES[node.type] | node.mode;
}

export function typeOf(node: FileNode): number {
  return modeOf(node) & C.S_IFMT;
}

export function childPath({ path }: FileNode, name: string): string {
  return path === '/' ? `/${name}` : `${path}/${name}`;
}

export function statusOf(node: FileNode): Status {
  const mode = modeOf(node);
  if (node.type !== 'virtual') {
    const { number, links, uid, size, atimeUs, mtimeUs, ctimeUs } = node;
    const allocatedBytes = node.type === 'file' ? node.allocatedBytes : 0;
    return {
      device: mountOf(node).device,
      inode: number,
      mode,
      links,
      owner: uid,
      size,
      allocatedBytes,
      times: [atimeUs, mtimeUs, ctimeUs],
    };
  }
  const { size = 0, modifiedSeconds = DEFAULT_SECONDS } = node;
  const device = node.realPath === undefined ? mountOf(node).device : SOFTWARE_DEVICE;
  const time = 1e6 * modifiedSeconds;
  // The number depends only on the path, so that it is the same on every machine.
  const inode = (hashOf(node.path) % 2 ** 48) + 1;
  return { device, inode, mode, links: 1, owner: USER_ID, size, allocatedBytes: size, times: [time, time, time] };
}

/** Returns the status of a description that has no path, such as a pipe. */
export function anonymousStatus(mode: number, inode: number): Status {
  return { ...statusOf({ type: 'virtual', path: '', mode }), device: ANONYMOUS_DEVICE, inode };
}
