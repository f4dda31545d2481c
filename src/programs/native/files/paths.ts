/**
 * Resolves paths. A name is looked up on the node's disk, then among the files that the kernel generates, and then in
 * the installed software. In the working directory, the scenario's own files come last.
 */

import { hashOf } from '../../../core/sim/hash.ts';
import { WORKING_DIRECTORY } from '../../os/fs/image.ts';
import * as C from '../abi/constants.ts';
import { E, reject } from '../errno.ts';
import type { Caller } from '../kernel/tasks.ts';
import { childPath, type FileNode, typeOf, type VirtualNode } from './nodes.ts';
import { privateCopyOf } from './private-copies.ts';
import { specialFile } from './special-files.ts';

export const HOME = `/${WORKING_DIRECTORY}`;
const [MOST_LINKS, LONGEST_NAME, LONGEST_PATH] = [40, 255, 4095];

/** A name in a directory. */
export interface Place {
  readonly directory: FileNode;
  readonly name: string;
  readonly node: FileNode | undefined;
  /** Set if a directory on the way is missing. It is the whole path, for messages. */
  readonly unreachable?: string;
}

export interface Intent {
  /** Whether a symbolic link at the end of the path is followed. */
  readonly follows: boolean;
  /** Whether the call creates or removes the name, and therefore does not see the scenario's file of that name. */
  readonly changes?: boolean;
}

function installed({ kernel }: Caller, path: string): VirtualNode | undefined {
  const entry = kernel.parts.storage.copiedPaths.has(path) ? null : kernel.parts.software.entry(path);
  if (entry === null) return undefined;
  const { mode, size, modifiedSeconds, target, realPath } = entry;
  return { type: 'virtual', path, mode, size, modifiedSeconds, target, realPath };
}

function scenarioFile({ kernel }: Caller, name: string): VirtualNode | undefined {
  const { software } = kernel.parts;
  const target = `${software.scenarioDirectory}/${name}`;
  if (software.entry(target) === null) return undefined;
  return { type: 'virtual', path: `${HOME}/${name}`, mode: C.S_IFLNK | 0o777, size: target.length, target };
}

/** A working directory or a descriptor may refer to a real directory that has been copied since. */
function current(thread: Caller, directory: FileNode): FileNode {
  const isCopied = directory.type === 'virtual' && thread.kernel.parts.storage.copiedPaths.has(directory.path);
  return isCopied ? privateCopyOf(thread, directory) : directory;
}

export function childOf(thread: Caller, parent: FileNode, name: string, changes = false): FileNode | undefined {
  const directory = current(thread, parent);
  if (name === '.') return directory;
  if (name === '..') {
    if (directory.type === 'directory') return directory.parent ?? directory;
    return resolve(thread, directory, directory.path.replace(/[^/]*$/, ''), { follows: true }).node;
  }
  if (name.length > LONGEST_NAME) reject(E.ENAMETOOLONG);
  const own = directory.type === 'directory' ? directory.get(name) : undefined;
  if (own !== undefined && own.type !== 'device') return own;
  const path = childPath(directory, name);
  const found = specialFile(thread, path) ?? installed(thread, path);
  return found ?? (!changes && directory.path === HOME ? scenarioFile(thread, name) : undefined);
}

/** ext4 lists names by their hashes, which differ between disks. A program that needs an order must sort them. */
function inHashOrder({ kernel }: Caller, names: readonly string[]): readonly string[] {
  const hashed = names.map((name) => ({ name, hash: hashOf(`${name}/${kernel.parts.hostName}`) }));
  return hashed.sort((a, b) => a.hash - b.hash).map(({ name }) => name);
}

/** Returns the names in a directory, without `.` and `..`. */
export function namesIn(thread: Caller, opened: FileNode): readonly string[] {
  const directory = current(thread, opened);
  const { software, storage } = thread.kernel.parts;
  const { path } = directory;
  const real = (parent: string) => (software.entry(parent) === null ? [] : software.list(parent));
  const isInstalled = (name: string) =>
    directory.type === 'virtual' ||
    !(software.entry(childPath(directory, name))?.isAncestor || storage.copiedPaths.has(childPath(directory, name)));
  return [
    ...new Set([
      ...(directory.type === 'directory' ? inHashOrder(thread, directory.names()) : []),
      ...(specialFile(thread, path)?.names?.() ?? []),
      ...real(path).filter(isInstalled),
      ...(path === HOME ? real(software.scenarioDirectory) : []),
    ]),
  ];
}

export function resolve(thread: Caller, base: FileNode, path: string, { follows, changes }: Intent): Place {
  if (path === '') reject(E.ENOENT);
  if (path.length > LONGEST_PATH) reject(E.ENAMETOOLONG);
  const { root } = thread.kernel.parts.storage;
  const namesOf = (text: string) => text.split('/').filter(Boolean).reverse();
  const needsDirectory = path.endsWith('/');
  /** The names that remain, last first. */
  const names = namesOf(path);
  let directory: FileNode = path.startsWith('/') ? root : base;
  for (let links = 0; ;) {
    if (typeOf(directory) !== C.S_IFDIR) reject(E.ENOTDIR);
    const name = names.pop() ?? '.';
    const isLast = names.length === 0;
    let node = childOf(thread, directory, name, isLast && changes);
    if (node === undefined) {
      if (isLast) return { directory, name, node };
      return { directory, name, node, unreachable: childPath(directory, [name, ...names.reverse()].join('/')) };
    }
    if (typeOf(node) === C.S_IFLNK && (follows || !isLast || needsDirectory)) {
      const { leadsTo, target } = node as VirtualNode;
      if (++links > MOST_LINKS) reject(E.ELOOP);
      if (leadsTo) node = leadsTo;
      else {
        names.push(...namesOf(target!));
        if (target!.startsWith('/')) directory = root;
        continue;
      }
    }
    if (isLast) return needsDirectory && typeOf(node) !== C.S_IFDIR ? reject(E.ENOTDIR) : { directory, name, node };
    directory = node;
  }
}
