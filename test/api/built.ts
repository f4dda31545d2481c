import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { root, temporaryDirectory } from '../cli/binary.ts';

/** `splitbrain/node` as built. Node itself has to load it, because Vitest's loader would intercept protocol files. */
export const library: typeof import('../../src/api/node/index.ts') = createRequire(import.meta.url)(
  join(root, 'dist', 'node.js'),
);

/** Writes files to a temporary directory, and returns the path of the first. */
export function written(files: Readonly<Record<string, string>>): string {
  const directory = temporaryDirectory();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  return join(directory, Object.keys(files)[0]!);
}
