import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';

export const root = fileURLToPath(new URL('../../', import.meta.url));
export const binary = join(root, 'bin', 'splitbrain.js');

if (!existsSync(join(root, 'dist', 'cli.js')))
  throw new Error('These tests start the built binary: npm run build first.');

export interface Answer {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

interface RunConditions {
  readonly directory?: string;
  readonly environment?: Readonly<Record<string, string>>;
}

/** Starts the built command line as a user would, without a terminal. */
export function splitbrain(
  args: readonly string[],
  { directory = root, environment = {} }: RunConditions = {},
): Answer {
  // Terminal and CI environment variables must not affect test results.
  const {
    NO_COLOR: _noColour,
    FORCE_COLOR: _forceColour,
    CI: _ci,
    GITHUB_ACTIONS: _github,
    ...inherited
  } = process.env;
  const { status, stdout, stderr } = spawnSync(process.execPath, [binary, ...args], {
    cwd: directory,
    env: { ...inherited, ...environment },
    encoding: 'utf8',
    maxBuffer: 64 * 1024 * 1024,
  });
  return { code: status, stdout, stderr };
}

/** An empty directory for one test. */
export function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'splitbrain-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

/** A small scenario that passes. */
export const passing = `scenario: small
protocol: raft
nodes: 3
clients: { count: 1, rate: 20/s }
run: { for: 2s, settle: 2s, seeds: 1..3 }
faults:
  - { at: 1s, crash: leader, for: 500ms }
`;

/** A temporary directory with these files, by relative path. */
export function directoryWith(files: Readonly<Record<string, string>>): string {
  const directory = temporaryDirectory();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  return directory;
}
