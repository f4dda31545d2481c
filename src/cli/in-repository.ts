import { relative, resolve } from 'node:path';
import { forwardSlashes } from '../io/files.ts';

/** GitHub expects paths relative to the repository root, regardless of the directory in which the command ran. */
export function inRepository(file: string): string {
  const root = process.env.GITHUB_WORKSPACE;
  return root ? forwardSlashes(relative(root, resolve(file))) : file;
}
