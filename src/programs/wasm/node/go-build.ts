import { createHash } from 'node:crypto';
import {
  accessSync,
  constants,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, parse, relative } from 'node:path';
import { Worker } from 'node:worker_threads';
import { cachePathOf, replaceEntry } from '../../../io/cache.ts';
import { userCode } from '../../../io/process-state.ts';
import { overlayForDependencies } from './go-dependencies.ts';
import { type Overlay, overlayForLibrary } from './go-overlay.ts';
import { BuildError, type BuildKind, type GoPackage, GoTool } from './go-tool.ts';

/** Several builds of a package are kept, because a command that is still running may need an older one. */
const BUILDS_KEPT = 4;
const EXECUTABLE = 0o777;
/** Go splits `GOFLAGS` at spaces. Quotes count only at the start of a word, and there are no escapes. */
const GOFLAGS_WORD = /(['"])(.*?)\1|\S+/gs;

export function digestOf(content: Uint8Array | string): string {
  return createHash('sha256').update(content).digest('hex').slice(0, 16);
}

/**
 * Builds a Go package, and returns the path of a file that is never modified. All changes to Go's library and
 * to dependencies are overlays, so no source file is touched. The binary depends on the sources,
 * the Go version and `GOFLAGS`, but not on the location of the package or the state of its repository.
 *
 * @throws BuildError if Go is missing or the package does not compile
 */
export function buildGoPackage(target: GoPackage, kind: BuildKind): string {
  const cache = cacheFor(`${kind} ${target.directory} ${target.name}`);
  const builds = buildsIn(cache);
  const output = join(cache, `${process.pid}.tmp`);
  try {
    // Start from a copy of the newest build, because Go skips linking if the output file is up to date.
    if (builds[0] !== undefined) copyIfIntact(builds[0], output);
    compile(target, kind, output);
    const binary = readFileSync(output);
    if (binary.toString('latin1', 0, 7) === '!<arch>') throw new BuildError('is not a program: it is not package main');
    const path = join(cache, `${digestOf(binary)}.${kind === 'native' ? 'elf' : 'wasm'}`);
    replaceEntry(path, output);
    for (const old of builds.filter((each) => each !== path).slice(BUILDS_KEPT - 1))
      rmSync(old, { recursive: true, force: true });
    return path;
  } finally {
    rmSync(output, { force: true });
  }
}

/** Go reads only the build ID at the start of a file, so it would accept a damaged one as up to date. */
function copyIfIntact(build: string, output: string): void {
  try {
    const binary = readFileSync(build);
    if (digestOf(binary) === parse(build).name) writeFileSync(output, binary, { mode: EXECUTABLE });
  } catch {
    // Go links the program again.
    rmSync(output, { force: true });
  }
}

function compile(target: GoPackage, kind: BuildKind, output: string): void {
  const scratch = mkdtempSync(join(tmpdir(), 'splitbrain-overlay-'));
  const stopProgress = kind === 'sockets' || kind === 'native' || process.stderr.isTTY ? showProgress(target) : null;
  try {
    const go = new GoTool(target, kind, scratch);
    const isPlain = kind === 'unmodified' || kind === 'native';
    const overlay = isPlain
      ? null
      : { ...overlayForLibrary(go, kind), ...(kind === 'sockets' && overlayForDependencies(go)) };
    const flags = overlay === null ? [] : ['-overlay', writeOverlay(overlay, scratch)];
    go.run('build', '-trimpath', '-buildvcs=false', ...linkerFlags(go), ...flags, '-o', output, target.name);
  } finally {
    stopProgress?.();
    rmSync(scratch, { recursive: true, force: true });
  }
}

/**
 * Returns the user's linker flags, changed so that the binary keeps its function names. Go does not combine `-ldflags`:
 * the last one that matches a package replaces all others, including those in `GOFLAGS`.
 */
function linkerFlags({ settings }: GoTool): readonly string[] {
  const given = [...settings.GOFLAGS.matchAll(GOFLAGS_WORD)].map(([word, , quoted]) => quoted ?? word);
  return ['-ldflags=', ...given.filter((flag) => /^--?ldflags=/.test(flag))].map((flag) => `${flag} -s=false`);
}

/**
 * Prints progress from a second thread, because the main thread waits for Go. Returns a function that stops the output.
 */
function showProgress({ directory, name }: GoPackage): (() => void) | null {
  if (!userCode.showsBuilds) return null;
  const printer = `
    const { workerData: { done, name } } = require('node:worker_threads');
    for (let seconds = 0, wait = 5; Atomics.wait(done, 0, 0, wait * 1000) === 'timed-out'; wait = 30) {
      const note = seconds === 0 ? ' A first build can take minutes; later ones use the cache.' : '';
      require('node:fs').writeSync(2, \`Building \${name} (\${(seconds += wait)} s).\${note}\\n\`);
    }`;
  const done = new Int32Array(new SharedArrayBuffer(4));
  const workerData = { done, name: name === '.' ? relative('.', directory) || 'this directory' : name };
  new Worker(printer, { eval: true, workerData, env: {}, execArgv: [] }).unref();
  return () => {
    Atomics.store(done, 0, 1);
    Atomics.notify(done, 0);
  };
}

/** Returns the path of a file for `go build -overlay`. */
function writeOverlay(overlay: Overlay, scratch: string): string {
  const write = (name: string, text: string) => {
    writeFileSync(join(scratch, name), text);
    return join(scratch, name);
  };
  const entries = Object.entries(overlay).map(([path, content], index) => [
    path,
    content === null ? '' : 'file' in content ? content.file : write(String(index), content.text),
  ]);
  return write('overlay.json', JSON.stringify({ Replace: Object.fromEntries(entries) }));
}

/** Falls back to a temporary directory if the user's cache is not writable. */
function cacheFor(key: string): string {
  try {
    const cache = cachePathOf(key, 'go');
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
  const paths = readdirSync(cache).flatMap((name) => (/\.(wasm|elf)$/.test(name) ? [join(cache, name)] : []));
  const modified = new Map(paths.map((path) => [path, statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0]));
  return paths.toSorted((a, b) => modified.get(b)! - modified.get(a)!);
}
