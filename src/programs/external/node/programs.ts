import { accessSync, constants, existsSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { GoBuild, ProtocolDefinition } from '../../../core/protocol/definition.ts';
import type { Programs } from '../../../core/scenario/registry.ts';
import { headerOf, problemWithInterpreterLine } from '../../../io/script-header.ts';
import { isInPath } from '../../../io/search-path.ts';
import { Servers } from '../../servers/node/servers.ts';
import { registerBinaries } from '../../shared/binaries.ts';
import { ProgramError } from '../../shared/errors.ts';
import { problemWithExternalPrograms } from '../../shared/node/platforms.ts';
import { wasmPrograms } from '../../wasm/index.ts';
import { type LoadedModule, loadModule } from '../../wasm/node/modules.ts';
import { runsAsWebAssembly } from '../../wasm/node/recognise.ts';
import type { Launch } from '../child.ts';
import { programs } from '../index.ts';
import { launcher } from './launcher.ts';

type MaelstromBuild = Exclude<GoBuild, 'sockets'>;

/** Returns the support for external programs, with paths relative to a scenario's directory. */
export function programsOf(directory: string, searchPath?: string): Programs & { readonly servers: Servers } {
  const launch = launcher(directory);
  /** The WebAssembly programs that the scenario names. */
  const modules: Record<MaelstromBuild, Map<string, LoadedModule>> = { maelstrom: new Map(), unmodified: new Map() };
  const launchNative: Launch = (node, command, time) => {
    if (!modules.maelstrom.has(command[0]!)) return launch(node, command, time);
    throw new ProgramError(`${node} can run ${command[0]} only if protocol.run is a WebAssembly program too.`);
  };
  let hasNative = false;
  const wasm = (goBuild: MaelstromBuild): ProtocolDefinition => {
    const own = modules[goBuild];
    const protocol = wasmPrograms((file) => own.get(file)?.pool() ?? null, launch);
    registerBinaries(
      protocol,
      () => Object.fromEntries([...own].map(([file, { digest }]) => [file, digest])),
      (file) => !file.endsWith('.wasm'),
    );
    return { ...protocol, goBuild, confinesPrograms: () => !hasNative };
  };
  const servers = new Servers(directory, searchPath);
  return {
    servers,
    protocol: programs(launchNative),
    protocolFor: ([file = ''], build) => (build !== 'sockets' && modules[build].has(file) ? wasm(build) : null),
    problemWith: ([file = ''], build = 'maelstrom') => {
      if (build === 'sockets') return servers.problemWithProgram(file);
      const path = resolve(directory, file);
      const isPath = file.includes('/') || !isInPath(file) || /^\.\.?$/.test(file);
      if (!isPath || !runsAsWebAssembly(path)) {
        hasNative = true;
        return problemWithExternalPrograms() ?? problemWith(file, directory);
      }
      const module = loadModule(path, build);
      if (typeof module === 'string') return `${file === '.' ? 'this directory' : file} ${module}`;
      modules[build].set(file, module);
      return null;
    },
  };
}

/** Returns the reason why a file or directory that was named on the command line cannot run as a node, or null. */
export function problemWithPath(path: string): string | null {
  if (!runsAsWebAssembly(resolve(path)))
    return problemWithExternalPrograms() ?? problemWithFile(path, resolve(path), false);
  const module = loadModule(resolve(path), 'maelstrom');
  return typeof module === 'string' ? `${path} ${module}` : null;
}

function problemWith(file: string, directory: string): string | null {
  if (!file.includes('/')) {
    const beside = existsSync(resolve(directory, file))
      ? `, but there is one next to the scenario: write ./${file}`
      : '';
    return isInPath(file) ? null : `there is no program '${file}' in the PATH${beside}`;
  }
  const path = resolve(directory, file);
  if (!existsSync(path)) return `there is no program ${file} next to the scenario. Has it been compiled?`;
  return problemWithFile(file, path, true);
}

/** @param isInScenario whether the user can put an interpreter before the file */
function problemWithFile(file: string, path: string, isInScenario: boolean): string | null {
  const alternative = isInScenario ? `, or name its interpreter, as in [python3, ${file}]` : '';
  if (statSync(path).isDirectory()) return `${file} is a directory, but not a Go package: it has no .go files`;
  try {
    accessSync(path, constants.X_OK);
    const header = headerOf(path);
    // A text file without `#!` would be run as a shell script.
    const isNameless = !header.includes('\0') && !header.startsWith('#!');
    const nameless = `${file} has no interpreter line: start it with a line such as #!/usr/bin/env python3${alternative}`;
    return problemWithInterpreterLine(file, header) ?? (isNameless ? nameless : null);
  } catch {
    if (file.endsWith('.go')) return `${file} is a Go source file: name the directory of its package, ${dirname(file)}`;
    return `${file} is not executable: run chmod +x ${file}${alternative}`;
  }
}
