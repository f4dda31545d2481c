import { existsSync, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { defineAsync, sourceWithoutFile } from '../../../hosts/async/define.js';
import { type AsyncClass, withOwnOptions } from '../../../hosts/servers/driver.js';
import type { ServerProgram } from '../../../hosts/servers/guest.js';
import { defineServers, isAsyncProgram } from '../../../hosts/servers/index.js';
import type { Resources } from '../../../hosts/servers/resources.js';
import { goServer } from '../../../hosts/wasm/servers/go-server.js';
import type { DirectoryImage } from '../../../os/fs/image.js';
import type { AsyncPrograms, ProtocolDefinition } from '../../../protocols/kit/definition.js';
import type { ServerSupport } from '../../../scenario/registry.js';
import { readDirectoryImage } from '../native/directory-image.js';
import { isExecutable, NativePrograms, problemWithMachine } from '../native/native-programs.js';
import { Systems } from '../systems/systems.js';
import { registerBinaries } from './binaries.js';
import { digestOf } from './go-build.js';
import { isGoPackage } from './go-sources.js';
import { type LoadedModule, loadModule, loadPackage } from './modules.js';

/** A package in the scenario's module or its dependencies, such as github.com/nats-io/nats-server/v2. */
const IMPORT_PATH = /^[a-z0-9-]+(\.[a-z0-9-]+)+\/[\w./~-]*\w$/;

/** Loads the executables, Go packages, async programs and files that the scenarios of one file name with `speaks: sockets`. */
export class Servers implements ServerSupport {
  readonly systems: Systems;
  private readonly directory: string;
  private readonly modules = new Map<string, LoadedModule>();
  private readonly programs = new Map<string, { readonly files: AsyncPrograms; readonly node: AsyncClass }>();
  private readonly native: NativePrograms;
  private readonly executables = new Map<string, ServerProgram>();
  private readonly directories = new Map<string, DirectoryImage>();
  private readonly files = new Map<string, string>();
  /** The hash of everything that has been loaded, by its name in the scenario. */
  private readonly digests: Record<string, string> = {};

  private readonly resources: Resources = {
    program: (path) =>
      this.modules.has(path) ? goServer(this.modules.get(path)!.pool()) : (this.executables.get(path) ?? null),
    prepared: new Map(),
    asyncProgram: (path) => this.programs.get(path)!.node,
    file: (path) => this.files.get(path)!,
    directory: (path) => this.directories.get(path) ?? null,
  };

  constructor(directory: string) {
    this.directory = directory;
    this.native = new NativePrograms(directory);
    this.systems = new Systems(directory, this.native, (name, content) => {
      this.digests[name] = digestOf(content);
    });
  }

  define(run: Parameters<ServerSupport['define']>[0]): ProtocolDefinition {
    const protocol = defineServers(run, this.resources);
    registerBinaries(protocol, () => this.digests);
    return protocol;
  }

  problemWithProgram(program: string): string | null {
    const path = resolve(this.directory, program);
    const executable = isAsyncProgram(program) || isGoPackage(path) ? null : this.native.find(program);
    if (executable !== null) return this.addExecutable(program, executable);
    if (!existsSync(path) && IMPORT_PATH.test(program))
      return this.add(program, loadPackage({ directory: resolve(this.directory), name: program }, 'sockets'));
    if (!existsSync(path))
      return `there is no ${program} next to the scenario${/[/.]/.test(program) ? '' : ' or in PATH'}`;
    if (isAsyncProgram(program)) {
      if (this.programs.has(program)) return null;
      const { node, asyncPrograms } = defineAsync(sourceWithoutFile({ main: program, replace: {} }));
      this.programs.set(program, { files: asyncPrograms!, node: withOwnOptions(node as unknown as AsyncClass) });
      return null;
    }
    if (!isGoPackage(path)) {
      return `${program} is not a Linux executable, a script that starts with #!, a Go package, or a .ts or .js file`;
    }
    return this.add(program, loadModule(path, 'sockets'));
  }

  private addExecutable(program: string, path: string): string | null {
    if (this.executables.has(program)) return null;
    const problem =
      problemWithMachine() ?? (isExecutable(path) ? null : `it is not executable. Run chmod +x ${program}`);
    if (problem !== null) return `${program} cannot run, because ${problem}`;
    this.executables.set(program, this.native.load(path));
    this.digests[program] = digestOf(readFileSync(path));
    return null;
  }

  isNative(program: string): boolean {
    return this.executables.has(program);
  }

  problemWithMount(path: string): string | null {
    if (!existsSync(resolve(this.directory, path))) return `there is no ${path} to mount`;
    this.native.mount(path);
    return null;
  }

  private addDirectory(directory: string): null {
    const { image, digest } = readDirectoryImage(resolve(this.directory, directory));
    this.directories.set(directory, image);
    this.digests[directory] = digest;
    return null;
  }

  private add(program: string, module: LoadedModule | string): string | null {
    if (typeof module === 'string') return `${program === '.' ? 'this directory' : program} ${module}`;
    this.modules.set(program, module);
    this.digests[program] = module.digest;
    return null;
  }

  problemWithFile(file: string): string | null {
    try {
      if (statSync(resolve(this.directory, file)).isDirectory()) return this.addDirectory(file);
      this.files.set(file, readFileSync(resolve(this.directory, file), 'latin1'));
      this.digests[file] = digestOf(this.files.get(file)!);
      return null;
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      return code === 'ENOENT' ? `there is no file ${file} next to the scenario` : `cannot read ${file}: ${message}`;
    }
  }

  /**
   * Bundles the async programs. This is a separate step after the scenario has been validated, because validation is
   * synchronous.
   *
   * @throws CustomProtocolError if a program does not compile
   */
  async link(scenario: string): Promise<void> {
    for (const [program, { files }] of this.programs) {
      const { linkPrograms } = await import('../async/load.js');
      const { localModules } = await import('../../load/imports.js');
      await linkPrograms(files, scenario);
      // The hash covers only the user's sources, so that it stays the same when splitbrain's own modules change.
      const modules = await localModules(resolve(this.directory, program));
      const sources = modules
        .filter((file) => statSync(file, { throwIfNoEntry: false })?.isFile())
        .map((file) => readFileSync(file, 'utf8'));
      this.digests[program] = digestOf(sources.join('\0').replaceAll('\r\n', '\n'));
    }
  }
}
