import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { AsyncPrograms, ProtocolDefinition } from '../../../core/protocol/definition.ts';
import { CustomProtocolError } from '../../../io/custom-protocol-error.ts';
import { headerOf, problemWithInterpreterLine } from '../../../io/script-header.ts';
import { defineAsync, sourceWithoutFile } from '../../async/define.ts';
import { programsByNode } from '../../async/node/inputs.ts';
import { readDirectoryImage } from '../../native/node/directory-image.ts';
import { processorModel, softwareByNode } from '../../native/node/installed-software.ts';
import { isExecutable, NativePrograms } from '../../native/node/native-programs.ts';
import { cachedPreparation } from '../../native/node/preparations.ts';
import type { DirectoryImage } from '../../os/fs/image.ts';
import type { ServerSupport } from '../../scenario/support.ts';
import { type NativeRecord, registerBinaries } from '../../shared/binaries.ts';
import { problemWithNativePrograms } from '../../shared/node/platforms.ts';
import { Systems } from '../../systems/node/systems.ts';
import { digestOf } from '../../wasm/node/go-build.ts';
import { isGoPackage } from '../../wasm/node/go-sources.ts';
import type { GoPackage } from '../../wasm/node/go-tool.ts';
import { type LoadedModule, loadServer } from '../../wasm/node/modules.ts';
import { goServer } from '../../wasm/servers/go-server.ts';
import { type AsyncClass, withOwnOptions } from '../driver.ts';
import { SDK_VARIABLE } from '../events/events-file.ts';
import type { ServerProgram } from '../guest.ts';
import { defineServers } from '../index.ts';
import { type GoTarget, isAsyncProgram } from '../options.ts';
import type { Prepared } from '../preparation.ts';
import type { PreparationInputs, Resources } from '../resources.ts';

/** A package in the scenario's module or its dependencies, such as github.com/nats-io/nats-server/v2. */
const IMPORT_PATH = /^[a-z0-9-]+(\.[a-z0-9-]+)+\/[\w./~-]*\w$/;

/** A server as validation finds it. `path` is where a native program sees itself. */
type Server = { readonly digest: string; readonly hasSdk: boolean } & (
  | { readonly module: LoadedModule }
  | { readonly path: string }
);

/** Loads the executables, Go packages, async programs and files that the scenarios of one file name with `speaks: sockets`. */
export class Servers implements ServerSupport {
  readonly systems: Systems;
  private readonly directory: string;
  /** By program and target, because variants may build one package for both targets. */
  private readonly servers = new Map<string, Server>();
  private readonly packages = new Set<string>();
  private readonly programs = new Map<string, { readonly files: AsyncPrograms; readonly node: AsyncClass }>();
  private readonly native: NativePrograms;
  /** By the path at which they see themselves. `link` fills this map. */
  private readonly executables = new Map<string, ServerProgram>();
  /** The first native program, which an error about this machine names. */
  private firstNative: string | null = null;
  private readonly preparations = new Map<string, Prepared>();
  private readonly directories = new Map<string, DirectoryImage>();
  private readonly files = new Map<string, string>();
  /** The hash of everything that has been loaded, by its name in the scenario. */
  private readonly digests: Record<string, string> = {};

  private readonly resources: Resources = {
    program: (path, target) => {
      const server = this.serverOf(path, target);
      if (server === undefined) return null;
      const program = 'module' in server ? goServer(server.module.pool()) : this.executables.get(server.path)!;
      return { ...program, hasSdk: server.hasSdk };
    },
    hasNative: () => this.firstNative !== null,
    prepared: (inputs, prepare) => this.prepared(inputs, prepare),
    asyncProgram: (path) => this.programs.get(path)!.node,
    file: (path) => this.files.get(path)!,
    directory: (path) => this.directories.get(path) ?? null,
  };

  constructor(directory: string, searchPath?: string) {
    this.directory = directory;
    this.native = new NativePrograms(directory, searchPath);
    this.systems = new Systems(directory, this.native, (name, content) => {
      this.digests[name] = digestOf(content);
    });
  }

  define(run: Parameters<ServerSupport['define']>[0]): ProtocolDefinition {
    const protocol = defineServers(run, this.resources);
    softwareByNode.set(protocol.node, () => this.native.software);
    programsByNode.set(protocol.node, () => [...this.programs.values()].map(({ files }) => files));
    registerBinaries(
      protocol,
      () => this.digests,
      (name) => [...this.packages].some((each) => name === each || name === linuxBuildOf(each)),
      (loaded) => this.nativeRecord(loaded),
    );
    return protocol;
  }

  problemWithProgram(program: string, target?: GoTarget): string | null {
    const path = resolve(this.directory, program);
    const executable = isAsyncProgram(program) || isGoPackage(path) ? null : this.native.find(program);
    if (executable !== null)
      return (
        problemWithInterpreterLine(program, headerOf(executable)) ?? this.addExecutable(program, target, executable)
      );
    if (!existsSync(path) && IMPORT_PATH.test(program))
      return this.addPackage(program, target, { directory: resolve(this.directory), name: program });
    if (!existsSync(path))
      return `there is no ${program} next to the scenario${/[/.]/.test(program) ? '' : ' or in PATH'}`;
    if (isAsyncProgram(program)) {
      if (this.programs.has(program)) return null;
      const { node, asyncPrograms } = defineAsync(sourceWithoutFile({ main: program, replace: {} }));
      this.programs.set(program, { files: asyncPrograms!, node: withOwnOptions(node as unknown as AsyncClass) });
      return null;
    }
    if (!isGoPackage(path)) {
      return (
        problemWithInterpreterLine(program, headerOf(path)) ??
        `${program} is not a Linux executable, a script that starts with #!, a Go package, or a .ts or .js file`
      );
    }
    return this.addPackage(program, target, { directory: path, name: '.' });
  }

  private serverOf(program: string, target: GoTarget | undefined): Server | undefined {
    return this.servers.get(`${target} ${program}`);
  }

  private add(program: string, target: GoTarget | undefined, server: Server): null {
    this.servers.set(`${target} ${program}`, server);
    const isBuilt = 'path' in server && this.packages.has(program);
    this.digests[isBuilt ? linuxBuildOf(program) : program] = server.digest;
    if ('path' in server) this.firstNative ??= program;
    return null;
  }

  private addExecutable(program: string, target: GoTarget | undefined, path: string): string | null {
    if (this.serverOf(program, target) !== undefined) return null;
    const problem =
      problemWithNativePrograms() ?? (isExecutable(path) ? null : `it is not executable. Run chmod +x ${program}`);
    if (problem !== null) return `${program} cannot run, because ${problem}`;
    const binary = readFileSync(path);
    const hasSdk = binary.includes(SDK_VARIABLE);
    return this.add(program, target, { path: this.native.install(path), digest: digestOf(binary), hasSdk });
  }

  private addPackage(program: string, target: GoTarget | undefined, source: GoPackage): string | null {
    const subject = program === '.' ? 'this directory' : program;
    const problem = target === 'native' ? problemWithNativePrograms() : null;
    if (problem !== null) return `${subject} cannot run, because ${problem}`;
    const built = loadServer(source, target);
    if (typeof built === 'string') return `${subject} ${built}`;
    const { digest } = built;
    const hasSdk = this.serverOf(program, target)?.hasSdk ?? readFileSync(built.path).includes(SDK_VARIABLE);
    this.packages.add(program);
    if ('pool' in built) return this.add(program, target, { module: built, digest, hasSdk });
    // The name does not come from the real directory, which may differ between checkouts.
    const name = /^\.*$/.test(basename(program)) ? 'server' : basename(program);
    return this.add(program, target, {
      path: this.native.software.addBuilt(built.path, `${digest}/${name}`),
      digest,
      hasSdk,
    });
  }

  isNative(program: string, target?: GoTarget): boolean {
    return 'path' in (this.serverOf(program, target) ?? {});
  }

  isGoPackage(program: string): boolean {
    return this.packages.has(program);
  }

  private prepared(inputs: PreparationInputs, prepare: Parameters<Resources['prepared']>[1]): Prepared {
    const { command, target, sources, settings } = inputs;
    const server = this.serverOf(command[0]!, target)!;
    const digests = [server.digest, ...sources.map((source) => this.digests[source])];
    const key = JSON.stringify([command, 'path' in server && server.path, digests, settings]);
    if (!this.preparations.has(key))
      this.preparations.set(key, cachedPreparation({ key, command }, this.native.software, prepare));
    return this.preparations.get(key)!;
  }

  private nativeRecord(loaded: readonly string[]): NativeRecord {
    const { software } = this.native;
    return { processor: processorModel(), searchPath: software.searchPath, files: software.digestsOf(loaded) };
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
   * Loads the native host if it is needed, and bundles the async programs. This is a separate step after the scenario
   * has been validated, because validation is synchronous.
   *
   * @throws CustomProtocolError if a program does not compile, or this machine does not allow tracing
   */
  async link(scenario: string): Promise<void> {
    if (this.firstNative !== null) await this.linkNative(this.firstNative);
    for (const [program, { files }] of this.programs) {
      const { linkPrograms } = await import('../../async/node/load.ts');
      const { localModules } = await import('../../../io/imports.ts');
      await linkPrograms(files, scenario);
      // The hash covers only the user's sources, so that it stays the same when splitbrain's own modules change.
      const modules = await localModules(resolve(this.directory, program));
      const sources = modules
        .filter((file) => statSync(file, { throwIfNoEntry: false })?.isFile())
        .map((file) => readFileSync(file, 'utf8'));
      this.digests[program] = digestOf(sources.join('\0').replaceAll('\r\n', '\n'));
    }
  }

  private async linkNative(program: string): Promise<void> {
    const { problemWithMachine, serverAt } = await import('../../native/node/host.ts');
    const problem = problemWithMachine();
    if (problem !== null) throw new CustomProtocolError(program, `${program} cannot run, because ${problem}`);
    for (const server of this.servers.values())
      if ('path' in server) this.executables.set(server.path, serverAt(server.path, this.native.software));
  }
}

/** The name under which the digest of a Go package's native build is stored. */
function linuxBuildOf(program: string): string {
  return `${program} for Linux`;
}
