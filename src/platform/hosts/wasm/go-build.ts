import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  accessSync,
  constants,
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';

/** The message completes a sentence whose subject is the package. */
export class BuildError extends Error {}

/** Several builds of a package are kept, because a command that is still running may need an older one. */
const BUILDS_KEPT = 4;
const LINES_SHOWN = 20;

export function digestOf(content: Uint8Array | string): string {
  return createHash('sha256').update(content).digest('hex').slice(0, 16);
}

/**
 * Builds a Go package for wasip1, and returns the path of a file that is never modified. The binary depends on the
 * sources, the Go version and `GOFLAGS`, but not on the location of the package or the state of its repository.
 *
 * @throws BuildError if Go is missing or the package does not compile
 */
export function buildGoPackage(directory: string): string {
  const cache = cacheFor(directory);
  const builds = buildsIn(cache);
  const output = join(cache, `${process.pid}.tmp`);
  try {
    // Go skips linking if the output file is up to date.
    if (builds[0] !== undefined) copyFileSync(builds[0], output);
    compile(directory, output);
    const binary = readFileSync(output);
    if (binary.toString('latin1', 0, 7) === '!<arch>') throw new BuildError('is not a program: it is not package main');
    const path = join(cache, `${digestOf(binary)}.wasm`);
    renameSync(output, path);
    for (const old of builds.filter((each) => each !== path).slice(BUILDS_KEPT - 1)) rmSync(old, { force: true });
    return path;
  } finally {
    rmSync(output, { force: true });
  }
}

function compile(directory: string, output: string): void {
  const env = { ...process.env, GOOS: 'wasip1', GOARCH: 'wasm', CGO_ENABLED: '0', PWD: directory };
  const args = ['build', '-trimpath', '-buildvcs=false', '-ldflags=-s=false', '-o', output, '.'];
  const { error, status, signal, stderr } = spawnSync('go', args, { cwd: directory, env, encoding: 'utf8' });
  if ((error as NodeJS.ErrnoException | undefined)?.code === 'ENOENT') {
    throw new BuildError(
      "is a Go package, but there is no 'go' in the PATH. Install Go (https://go.dev/dl/), or name a .wasm file built with GOOS=wasip1 GOARCH=wasm",
    );
  }
  if (error !== undefined) throw new BuildError(`cannot be built: ${error.message}`);
  if (status === 0) return;
  if (signal !== null) throw new BuildError(`was not built, because go was stopped by ${signal}`);
  const lines = stderr.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('go: downloading'));
  const shown = lines.slice(0, LINES_SHOWN).map((line) => `  ${line}`);
  throw new BuildError(['does not compile with GOOS=wasip1 GOARCH=wasm:', ...shown].join('\n'));
}

/** Falls back to a temporary directory if the user's cache is not writable. */
function cacheFor(directory: string): string {
  try {
    const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'splitbrain/go', digestOf(directory));
    mkdirSync(cache, { recursive: true });
    accessSync(cache, constants.W_OK);
    return cache;
  } catch {
    const temporary = mkdtempSync(join(tmpdir(), 'splitbrain-go-'));
    process.once('exit', () => rmSync(temporary, { recursive: true, force: true }));
    return temporary;
  }
}

/** The cached builds, newest first. */
function buildsIn(cache: string): readonly string[] {
  const paths = readdirSync(cache).flatMap((name) => (name.endsWith('.wasm') ? [join(cache, name)] : []));
  const modified = new Map(paths.map((path) => [path, statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0]));
  return paths.toSorted((a, b) => modified.get(b)! - modified.get(a)!);
}
