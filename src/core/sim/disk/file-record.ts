import type { FileFault } from './disk-health.ts';

/** The name under which traces and triggers know the changes to files. */
export const FILES = 'files';

/** A change as traces show it. Paths and data have one character per byte. */
export type FileRecord =
  | { readonly op: 'start'; readonly seed: number }
  | ({ readonly path: string; readonly inode: number } & (
      | { readonly op: 'write'; readonly at: number; readonly data: string; readonly short?: true }
      | { readonly op: 'truncate'; readonly size: number }
      | { readonly op: 'create' | 'mkdir' | 'link' | 'remove' | 'sync' }
      | { readonly op: 'fail'; readonly code: FileFault['code'] }
      | { readonly op: 'rename'; readonly newPath: string }
    ));

/** The contents of a file, or its names. Each needs a sync of its own. */
export interface FilePart {
  readonly inode: number;
  readonly part: 'contents' | 'names';
}
