/** The file systems of a node. Stores look at a file's device and type to decide whether it needs a sync at all. */

import * as C from '../abi/constants.ts';
import type { FileNode } from './nodes.ts';

export interface Mount {
  readonly path: string;
  readonly source: string;
  readonly type: string;
  /** `f_type` in statfs(2). */
  readonly magic: number;
  /** The minor number of `st_dev`. The major number is 0. */
  readonly device: number;
}

export const DISK_MOUNT: Mount = { path: '/', source: '/dev/vda', type: 'ext4', magic: C.EXT4_SUPER_MAGIC, device: 1 };
/** Installed software is a read-only layer of the disk. As in overlayfs, its files have a device of their own. */
export const SOFTWARE_DEVICE = 2;
/** Pipes, sockets and other descriptions without a path. */
export const ANONYMOUS_DEVICE = 8;

/** A mount comes after the one that contains it. */
export const MOUNTS: readonly Mount[] = [
  DISK_MOUNT,
  { path: '/proc', source: 'proc', type: 'proc', magic: C.PROC_SUPER_MAGIC, device: 3 },
  { path: '/sys', source: 'sysfs', type: 'sysfs', magic: C.SYSFS_MAGIC, device: 4 },
  { path: '/run', source: 'tmpfs', type: 'tmpfs', magic: C.TMPFS_MAGIC, device: 5 },
  { path: '/dev/shm', source: 'tmpfs', type: 'tmpfs', magic: C.TMPFS_MAGIC, device: 6 },
];

export function mountOf(node: FileNode): Mount {
  const isOnDisk = node.type === 'virtual' ? node.realPath !== undefined : !node.isVolatile;
  if (isOnDisk) return DISK_MOUNT;
  const path = `${node.path}/`;
  return MOUNTS.findLast((mount) => path.startsWith(`${mount.path}/`)) ?? DISK_MOUNT;
}
