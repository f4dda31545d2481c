/** Constructors for the files that the kernel generates. */

import * as C from '../abi/constants.ts';
import type { FileNode, VirtualNode } from './nodes.ts';

export function textNode(path: string, content: () => string): VirtualNode {
  // As on Linux, the files in /proc have no size.
  return {
    type: 'virtual',
    path,
    mode: C.S_IFREG | 0o444,
    content,
    size: path.startsWith('/etc/') ? content().length : 0,
  };
}

export function linkNode(path: string, target: string, leadsTo: FileNode | null = null): VirtualNode {
  return { type: 'virtual', path, mode: C.S_IFLNK | 0o777, size: target.length, target, leadsTo };
}

export function directoryNode(path: string, names: () => readonly string[]): VirtualNode {
  return { type: 'virtual', path, mode: C.S_IFDIR | 0o555, names };
}
