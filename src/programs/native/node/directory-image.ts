import { createHash } from 'node:crypto';
import { lstatSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { type DirectoryImage, fileImage, type Image } from '../../os/fs/image.ts';

/** Reads a real directory that a scenario installs on its nodes. Sockets and devices are left out. */
export function readDirectoryImage(root: string): { readonly image: DirectoryImage; readonly digest: string } {
  const hash = createHash('sha256');
  const read = (path: string): Image | null => {
    const stats = lstatSync(path);
    const mode = (stats.mode & 0o777) | 0o600;
    hash.update(`${path.slice(root.length)}\0${stats.mode}\0`);
    if (stats.isSymbolicLink()) {
      const target = readlinkSync(path, 'latin1');
      hash.update(`${target}\0`);
      return { type: 'symlink', target };
    }
    if (stats.isFile()) {
      const content = readFileSync(path);
      hash.update(`${content.length}\0`).update(content);
      return fileImage(content, { mode });
    }
    if (!stats.isDirectory()) return null;
    const entries = readdirSync(path)
      .sort()
      .flatMap((name) => {
        const image = read(join(path, name));
        return image === null ? [] : [[Buffer.from(name).toString('latin1'), image] as const];
      });
    return { type: 'directory', mode, entries: new Map(entries) };
  };
  return { image: read(`${root}/`) as DirectoryImage, digest: hash.digest('hex').slice(0, 16) };
}
