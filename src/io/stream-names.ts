import { readlinkSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

const STANDARD_STREAMS = ['/dev/stdin', '/dev/stdout', '/dev/stderr'];
const DESCRIPTOR = /^\/(?:dev|proc\/self)\/fd\/(\d+)$/;

/** Linux follows this many symbolic links in a path. */
const MOST_LINKS = 40;

/**
 * Returns the descriptor that a path such as `/dev/stdout` or a link to it names, or null for any other path. Opening
 * such a path would reach the file to which the stream is redirected, and lose what that file holds.
 */
export function streamNamed(file: string): number | null {
  let path = resolve(file);
  for (let links = 0; links < MOST_LINKS; links++) {
    const descriptor = Number(DESCRIPTOR.exec(path)?.[1] ?? STANDARD_STREAMS.indexOf(path));
    if (descriptor >= 0) return descriptor;
    try {
      path = resolve(dirname(path), readlinkSync(path));
    } catch {
      return null;
    }
  }
  return null;
}
