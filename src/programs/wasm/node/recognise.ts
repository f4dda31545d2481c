// Tells WebAssembly programs from native ones, without loading the host.
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { isWebAssembly } from '../binary.ts';
import { isGoPackage } from './go-sources.ts';

/** Whether a path names a WebAssembly file or a Go package, and not a native program. */
export function runsAsWebAssembly(path: string): boolean {
  if (isGoPackage(path)) return true;
  try {
    if (!statSync(path).isFile()) return false;
    const file = openSync(path, 'r');
    const beginning = new Uint8Array(4);
    readSync(file, beginning);
    closeSync(file);
    return isWebAssembly(beginning) || /\.wasm$/i.test(path);
  } catch {
    return false;
  }
}
