import { existsSync } from 'node:fs';
import type { NativeRecord } from '../../wasm/node/binaries.js';

/** Programs see the project and what splitbrain has built at these paths on every machine. */
const PORTABLE = /^\/(project|built)\//;

/** Returns the PATH of a recorded run, unless this machine lacks the software of that run or keeps it elsewhere. */
export function reusableSearchPath(recorded: NativeRecord | undefined): string | undefined {
  const isInstalled = Object.keys(recorded?.files ?? {}).every((path) => PORTABLE.test(path) || existsSync(path));
  return isInstalled ? recorded?.searchPath : undefined;
}
