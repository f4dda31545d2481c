// What Node would know about each module of a bundle, but the bundler's output does not show.
import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Metafile } from 'esbuild';
import { isFile, isInstalled } from '../../../../io/files.ts';
import { isTypeScript } from '../../../../io/imports.ts';
import { filesInCycles } from '../cyclic-enums.ts';
import { VIRTUAL } from '../modules.ts';
import { pathInProject, projectRoot } from '../project.ts';
import { startsAsEsModule } from '../skipped-main.ts';
import { declaresStrictMode } from './sloppy-mode.ts';

const VITEST = `${VIRTUAL}:vitest`;
const SOURCE_MAP_COMMENT = /[#@] sourceMappingURL=/;
const MAY_REEXPORT = /\bexport\s*[*{]/;

/** Modules are identified by the bundler's paths. */
export interface Modules {
  readonly entry: string;
  /** The path under /app of each of the program's and its packages' files. */
  readonly filenames: ReadonlyMap<string, string>;
  /** The modules that are not in strict mode. */
  readonly sloppy: ReadonlySet<string>;
  /** The TypeScript files that have an `export`, and that tsc or tsx would compile to CommonJS. */
  readonly needModuleObject: ReadonlySet<string>;
  /** The text of each module in which a read of a variable before its declaration must throw. */
  readonly withDeadZones: ReadonlyMap<string, string>;
}

interface Linked {
  readonly metafile: Metafile;
  readonly entry: string;
  /** The bundler's paths of the polyfills and the simulated modules. */
  readonly internal: ReadonlySet<string>;
  readonly directory: string;
  /** The text to which the source map refers, by absolute path. */
  readonly mapped: ReadonlyMap<string, string>;
}

export function modulesOf(linked: Linked): Modules {
  const { metafile, entry, internal, directory, mapped } = linked;
  const { inputs } = metafile;
  const fileOf = (path: string) => resolve(directory, path);
  const root = projectRoot(directory);
  const own = Object.keys(inputs).filter((path) => !internal.has(path));
  const local = own.filter((path) => !isInstalled(fileOf(path)) && mapped.has(fileOf(path)));
  const read = (path: string) => readFileSync(fileOf(path), 'utf8');
  const localEsModules = local.filter((path) => inputs[path]!.format === 'esm');
  const commonJs = localEsModules.filter((path) => compilesToCommonJs(fileOf(path)));
  const isSloppy = (path: string) =>
    /\.c?js$/.test(path) && !isEsModule(inputs[path]!) && !declaresStrictMode(read(path));

  // In an import cycle, Vitest and tsc's CommonJS give undefined for an export that is not yet initialised.
  const lenient = VITEST in inputs ? localEsModules : commonJs;
  const exposed = exposedByCycles(lenient, linked);
  const strict = localEsModules.filter((path) => !exposed.has(path));
  // Vitest may load a package itself, as it does a local file.
  const packaged = VITEST in inputs ? [] : installedEsModules(own, linked);
  return {
    entry,
    filenames: new Map(own.map((path) => [path, pathInProject(fileOf(path), root)])),
    sloppy: new Set(own.filter(isSloppy)),
    needModuleObject: new Set(commonJs.filter((path) => path !== entry || !startsAsEsModule(read(path)))),
    withDeadZones: new Map([...strict, ...packaged].map((path) => [path, mapped.get(fileOf(path))!])),
  };
}

/** The bundle of a file with its own source map does not refer to that file's text, so its declarations cannot be found. */
function installedEsModules(paths: readonly string[], { metafile, directory, mapped }: Linked): readonly string[] {
  const isReadable = (file: string) => mapped.has(file) && !SOURCE_MAP_COMMENT.test(mapped.get(file)!);
  return paths.filter((path) => {
    const file = resolve(directory, path);
    return metafile.inputs[path]!.format === 'esm' && !isTypeScript(path) && isInstalled(file) && isReadable(file);
  });
}

/** Returns the files whose exports can be read before they have run: those in an import cycle, and all that these may re-export. */
function exposedByCycles(paths: readonly string[], { metafile, directory, mapped }: Linked): ReadonlySet<string> {
  const fileOf = (path: string) => resolve(directory, path);
  const cyclic = filesInCycles(new Set(paths.map(fileOf)), metafile, directory);
  const exposed = new Set(paths.filter((path) => cyclic.has(fileOf(path))));
  for (const path of exposed) {
    if (!MAY_REEXPORT.test(mapped.get(fileOf(path))!)) continue;
    for (const each of metafile.inputs[path]!.imports) if (paths.includes(each.path)) exposed.add(each.path);
  }
  return exposed;
}

/** Vitest accepts `import` in a CommonJS project. The imports whose names start with `<` are the bundler's own. */
function isEsModule({ format, imports }: Metafile['inputs'][string]): boolean {
  return format === 'esm' || imports.some(({ kind, path }) => kind === 'import-statement' && !path.startsWith('<'));
}

function compilesToCommonJs(file: string): boolean {
  if (!isTypeScript(file) || file.endsWith('.mts')) return false;
  const manifest = join(projectRoot(dirname(file)), 'package.json');
  if (file.endsWith('.cts') || !isFile(manifest)) return true;
  return JSON.parse(readFileSync(manifest, 'utf8').trim()).type !== 'module';
}
