// Settings that make other languages' tools cheaper in the enclosing file or suite.
import { spawnSync } from 'node:child_process';
import { delimiter, dirname } from 'node:path';
import { beforeAll, vi } from 'vitest';
import { sized } from '../size.ts';

function useVariables(variablesOf: () => NodeJS.ProcessEnv): void {
  beforeAll(() => {
    for (const [name, value] of Object.entries(variablesOf())) vi.stubEnv(name, value);
    return () => vi.unstubAllEnvs();
  });
}

/** A version manager's wrapper script would take most of the time of each start. */
export function usePythonWithoutWrapper(): void {
  useVariables(() => {
    const { status, stdout } = spawnSync('python3', ['-c', 'import sys; print(sys.executable)'], { encoding: 'utf8' });
    return status === 0 ? { PATH: `${dirname(stdout.trim())}${delimiter}${process.env.PATH}` } : {};
  });
}

/** At the small size, programs run so briefly that optimising them takes more time than it saves. */
export function useUnoptimisedRust(): void {
  useVariables(() => sized<NodeJS.ProcessEnv>({ CARGO_PROFILE_RELEASE_OPT_LEVEL: '0' }, {}));
}
