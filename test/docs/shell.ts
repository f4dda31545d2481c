import { spawnSync } from 'node:child_process';
import {
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { digestOf } from '../../scripts/build-stamp.js';

export const root = fileURLToPath(new URL('../../', import.meta.url));
const onWindows = process.platform === 'win32';

/**
 * A reader's working directory, in which a page's files are written and its commands run. `npx` starts the output of
 * `npm pack`, unpacked as by `npm install`. Of the dependencies that it does not bundle, TypeScript files need esbuild.
 */
export class Folder {
  readonly path = mkdtempSync(join(tmpdir(), 'splitbrain-docs-'));

  write(name: string, text: string): void {
    writeFileSync(join(this.path, name), text);
  }

  /** Runs one command and returns its terminal output, without the final line of wall-clock figures. */
  run(command: string): string {
    const [program, name, ...args] = words(command);
    if (program === 'npm') return name === 'install' ? this.install() : this.quietly('npm', [name!, ...args]);
    if (program === 'go') return this.quietly('go', [name!, ...args]);
    if (program === 'node') return this.show(process.execPath, [name!, ...args]);
    if (program !== 'npx') throw new Error(`this page may use npm and npx, not '${program}'`);
    const script =
      name === 'splitbrain' ? join(this.path, 'node_modules', 'splitbrain', 'bin', 'splitbrain.js') : tool(name);
    return this.show(process.execPath, [script, ...args]).replace(/^\d+ seeds? in .* per second\)\n/m, '');
  }

  /** Installs the tarball as `npm install` would, without contacting a registry. */
  private install(): string {
    const target = join(this.path, 'node_modules', 'splitbrain');
    mkdirSync(target, { recursive: true });
    const unpack = spawnSync('tar', ['-xzf', '-', '--strip-components=1'], { cwd: target, input: this.tarball() });
    if (unpack.status !== 0) throw new Error(`tar failed: ${unpack.stderr}`);
    const esbuild = join(this.path, 'node_modules', 'esbuild');
    if (!existsSync(esbuild)) symlinkSync(join(root, 'node_modules', 'esbuild'), esbuild, 'junction');
    return '';
  }

  /** Packing takes several seconds, so the tarball is kept until a packed file changes. */
  tarball(): Buffer {
    const cache = join(root, '.builds', 'tarballs');
    const name = `${digestOf(root, packedPaths())}.tgz`;
    if (!existsSync(join(cache, name))) {
      mkdirSync(cache, { recursive: true });
      for (const old of readdirSync(cache).filter((each) => each.endsWith('.tgz') && each !== name))
        rmSync(join(cache, old), { force: true });
      const own = mkdtempSync(join(cache, 'pack-'));
      this.quietly('npm', ['pack', root, '--ignore-scripts', '--silent', '--pack-destination', own]);
      renameSync(join(own, readdirSync(own)[0]!), join(cache, name));
      rmSync(own, { recursive: true });
    }
    return readFileSync(join(cache, name));
  }

  /** Runs a command whose output is not shown on the page. */
  private quietly(program: string, args: readonly string[]): string {
    // On Windows, npm is a shell script that splits unquoted paths at spaces.
    const safe = onWindows ? args.map((arg) => `"${arg}"`) : args;
    const { status, stderr } = spawnSync(program, safe, { cwd: this.path, shell: onWindows, encoding: 'utf8' });
    if (status !== 0) throw new Error(`${program} ${args.join(' ')} failed: ${stderr}`);
    return '';
  }

  /** Captures both streams in one file, interleaved as in a terminal. */
  private show(program: string, args: readonly string[]): string {
    const file = join(this.path, '.output');
    const output = openSync(file, 'w');
    // Unset the CI variables, which would add a log line per scenario.
    const {
      NO_COLOR: _noColour,
      FORCE_COLOR: _forceColour,
      CI: _ci,
      GITHUB_ACTIONS: _actions,
      ...environment
    } = process.env;
    spawnSync(program, args, { cwd: this.path, env: environment, stdio: ['ignore', output, output] });
    closeSync(output);
    const text = readFileSync(file, 'utf8');
    rmSync(file);
    return text.replaceAll('\r\n', '\n');
  }

  remove(): void {
    rmSync(this.path, { recursive: true, force: true });
  }
}

/** The files and folders from which `npm pack` takes the package. */
function packedPaths(): readonly string[] {
  const { files }: { files: readonly string[] } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  return ['package.json', 'README.md', 'LICENSE', ...files.filter((pattern) => !pattern.startsWith('!'))];
}

/** Resolves a tool that a reader would install to this repository's copy. */
function tool(name: string | undefined): string {
  if (name === 'tsc') return join(root, 'node_modules', 'typescript', 'bin', 'tsc');
  throw new Error(`this page may use npx splitbrain and npx tsc, not '${name}'`);
}

/** Splits a command line into arguments, respecting quotes. */
function words(command: string): readonly string[] {
  return [...command.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare!);
}
