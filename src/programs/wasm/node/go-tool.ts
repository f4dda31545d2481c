import { spawnSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join, sep } from 'node:path';
import type { GoBuild } from '../../../core/protocol/definition.ts';

/** The message completes a sentence whose subject is the package. */
export class BuildError extends Error {}

/** The compiler has rejected the package or one of its dependencies. */
export class CompileError extends BuildError {}

/** One of the builds for WebAssembly, or an ordinary one for x86-64 Linux. */
export type BuildKind = GoBuild | 'native';

const LINES_SHOWN = 20;
const LARGEST_OUTPUT = 2 ** 28;

/** A package as `go build` names it, and the directory in which that name is resolved. */
export interface GoPackage {
  readonly directory: string;
  /** `.`, or the import path of a dependency. */
  readonly name: string;
}

const SETTINGS = ['GOROOT', 'GOVERSION', 'GOMODCACHE', 'GOMOD', 'GOFLAGS'] as const;

type Settings = Readonly<Record<(typeof SETTINGS)[number], string>>;

/** The `go` command, set up to compile one package. */
export class GoTool {
  readonly settings: Settings;
  readonly target: GoPackage;
  private readonly kind: BuildKind;
  private readonly env: NodeJS.ProcessEnv;
  private readonly program: string = 'go';

  /** @param scratch a directory that lasts as long as this object is used */
  constructor(target: GoPackage, kind: BuildKind, scratch: string) {
    this.target = target;
    this.kind = kind;
    const platform =
      kind === 'native' ? { GOOS: 'linux', GOARCH: 'amd64' } : { GOOS: 'wasip1', GOARCH: 'wasm', CGO_ENABLED: '0' };
    this.env = { ...process.env, ...platform, PWD: target.directory };
    this.settings = JSON.parse(this.run('env', '-json', ...SETTINGS)) as Settings;
    if (kind === 'native' || !this.isInModuleCache(this.settings.GOROOT)) return;
    // Go refuses overlays in the module cache, where it also keeps the toolchains that it downloads.
    const GOROOT = join(scratch, 'go');
    symlinkSync(this.settings.GOROOT, GOROOT, 'junction');
    this.settings = { ...this.settings, GOROOT };
    this.env = { ...this.env, GOROOT, GOTOOLCHAIN: 'local' };
    this.program = join(GOROOT, 'bin', 'go');
  }

  isInModuleCache(path: string): boolean {
    return path.startsWith(this.settings.GOMODCACHE + sep);
  }

  /**
   * Returns the standard output of a subcommand.
   *
   * @throws BuildError if Go is missing or the subcommand fails
   */
  run(...args: readonly string[]): string {
    const options = { cwd: this.target.directory, env: this.env, encoding: 'utf8', maxBuffer: LARGEST_OUTPUT } as const;
    const { error, status, signal, stdout, stderr } = spawnSync(this.program, args, options);
    if ((error as NodeJS.ErrnoException | undefined)?.code === 'ENOENT') {
      const alternative = ['sockets', 'native'].includes(this.kind)
        ? ''
        : ', or name a .wasm file built with GOOS=wasip1 GOARCH=wasm';
      throw new BuildError(
        `is a Go package, but there is no 'go' in the PATH. Install Go (https://go.dev/dl/)${alternative}`,
      );
    }
    if (error !== undefined) throw new BuildError(`cannot be built: ${error.message}`);
    if (status === 0) return stdout;
    if (signal !== null) throw new BuildError(`was not built, because go was stopped by ${signal}`);
    const lines = stderr.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('go: downloading'));
    const shown = lines.slice(0, LINES_SHOWN).map((line) => `  ${line}`);
    if (this.kind === 'native') throw new CompileError(['does not compile:', ...shown].join('\n'));
    const advice = args[0] === 'build' ? this.adviceFor(lines) : [];
    throw new CompileError(['does not compile with GOOS=wasip1 GOARCH=wasm:', ...shown, ...advice].join('\n'));
  }

  /** Returns the cause of a failed build and possible remedies, unless the error is in the user's own code. */
  private adviceFor(errors: readonly string[]): readonly string[] {
    const native =
      this.kind === 'sockets'
        ? ["Or run it on x86-64 Linux with 'target: native'."]
        : ["Or build the program natively, and run it in real time with 'time: real'."];
    const tags = 'If a build tag selects portable code, set it, as in GOFLAGS=-tags=purego or GOFLAGS=-tags=appengine.';
    const list = (template: string) => this.run('list', '-e', '-deps', '-f', template, this.target.name).split('\n');
    const isNamed = (path: string) =>
      path !== '' && errors.some((line) => line === `# ${path}` || line.includes(` ${path}: build constraints`));
    // With cgo enabled, `go list` reports the files that import "C" instead of ignoring them.
    this.env['CGO_ENABLED'] = '1';
    const cgo = list('{{if and .CgoFiles (not .Standard)}}{{.ImportPath}}{{end}}').filter((path) => path !== '');
    const broken = list('{{with .Module}}{{if not .Main}}{{$.ImportPath}}{{end}}{{end}}').filter(isNamed);
    const needsCgo = cgo.find((path) => broken.length === 0 || broken.includes(path));
    if (needsCgo !== undefined) {
      const pure = 'Use a package written in pure Go instead.';
      return [`The package ${needsCgo} uses cgo, which WebAssembly lacks.`, pure, tags, ...native];
    }
    if (broken.length === 0) return [];
    return [
      `The dependency ${broken[0]} does not compile for WebAssembly.`,
      `Try a newer version with 'go get ${broken[0]}@latest'.`,
      tags,
      "Or add the missing definitions to a copy of the module, in a file named *_wasip1.go, and name the copy in a 'replace' line of go.mod.",
      ...native,
    ];
  }
}
