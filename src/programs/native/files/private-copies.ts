/**
 * Lets programs change the files below the scenario's directory, as overlayfs does: the first change copies a file to
 * the node's disk. A copied directory still shows the real files in it that have not been copied.
 */
import { directoryImage, fileImage, type Image } from '../../os/fs/image.ts';
import type { Directory, Inode } from '../../os/fs/inodes.ts';
import * as C from '../abi/constants.ts';
import type { Caller } from '../kernel/tasks.ts';
import type { InstalledEntry, Software } from '../tracer.ts';
import { childPath, type FileNode } from './nodes.ts';

const PERMISSIONS = 0o777;

export function canBeCopied({ kernel }: Caller, path: string): boolean {
  const { software } = kernel.parts;
  return `${path}/`.startsWith(`${software.scenarioDirectory}/`) && software.entry(path) !== null;
}

/** Returns the node's own copy of a file or directory, or the original if it is read-only. */
export function privateCopyOf(caller: Caller, node: FileNode): FileNode {
  if (node.type !== 'virtual' || !canBeCopied(caller, node.path)) return node;
  let copy: Inode | undefined = caller.kernel.parts.storage.root;
  for (const name of node.path.split('/').filter(Boolean))
    copy = copy?.type === 'directory' ? copyEntry(caller, copy, name) : undefined;
  return copy ?? node;
}

/** Copies a name with everything below it, so that it can be renamed or removed. */
export function copyTree(caller: Caller, directory: Directory, name: string): Inode | undefined {
  const copy = copyEntry(caller, directory, name);
  if (copy?.type === 'directory')
    for (const child of caller.kernel.parts.software.list(copy.path)) copyTree(caller, copy, child);
  return copy;
}

function copyEntry({ kernel }: Caller, directory: Directory, name: string): Inode | undefined {
  const { storage, software } = kernel.parts;
  const path = childPath(directory, name);
  const original = storage.copiedPaths.has(path) ? null : software.entry(path);
  if (original === null) return directory.get(name);
  storage.copiedPaths.add(path);
  return directory.get(name) ?? storage.install(directory, name, imageOf(path, original, software));
}

function imageOf(path: string, { mode, size, target, modifiedSeconds }: InstalledEntry, software: Software): Image {
  if (target !== null) return { type: 'symlink', target };
  if ((mode & C.S_IFMT) === C.S_IFDIR) return directoryImage();
  return fileImage(software.read(path, 0, size), { mode: mode & PERMISSIONS, mtimeUs: modifiedSeconds * 1e6 });
}
