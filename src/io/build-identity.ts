import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from './package-root.ts';

/** A hash of splitbrain's own code, including the built-in protocols. Two builds can share a version number. */
export function buildIdentity(): string | null {
  const chunks = join(packageRoot(), 'dist', 'chunks');
  // Hashing the file names is enough, because the name of each chunk contains a hash of its content.
  return existsSync(chunks) ? hashOf(readdirSync(chunks).sort()) : null;
}

/** The short hash by which a report identifies a build, a scenario or a protocol. */
export function hashOf(parts: readonly string[]): string {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(`${part.length}:`).update(part);
  return hash.digest('hex').slice(0, 16);
}
