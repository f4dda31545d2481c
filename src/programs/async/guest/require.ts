import type { Port, ProgramInfo } from '../port.ts';
import { Buffer } from './buffer.ts';
import type { Module, ModuleCache } from './common-js.ts';
import { attributeToGap, unsupported } from './state.ts';

/** Returns the `require` function that remains after bundling. */
export function createRequire(
  port: Port,
  program: ProgramInfo,
  main: Module,
  cache: ModuleCache,
): (name: string) => unknown {
  const require = (name: string) => load(name, port, program);
  function resolve(name: string): never {
    if (program.absent.includes(name)) require(name);
    const feature = `require.resolve('${name}')`;
    // A package that cannot find its native addon falls back to JavaScript.
    const isPackage = /^(@[^/]+\/)?[\w-][^/:]*$/.test(name) && port.project?.isBuiltin(name) === false;
    const files = isPackage ? port.project?.read(PACKAGES + name) : undefined;
    if (files === null) throw missingBecauseOf(name, feature);
    if (typeof files !== 'object' || !files.some((file) => file.endsWith('.node'))) unsupported(feature);
    throw missingBecauseOf(name, `The native addon ${name}`);
  }
  return Object.assign(require, { resolve, main, cache, extensions: {} });
}

/** Loads what the bundler could not resolve for an `import()`, whose error has another code than that of `require`. */
export function importUnresolved(require: (name: string) => unknown, name: string): unknown {
  try {
    return require(name);
  } catch (error) {
    if (Object(error).code === 'MODULE_NOT_FOUND') Object.assign(error as Error, { code: 'ERR_MODULE_NOT_FOUND' });
    throw error;
  }
}

const PACKAGES = '/app/node_modules/';
const EXTENSIONS = ['', '.js', '.json', '.node'];

/** Loads what the bundler could not resolve. Only JSON files and the absence of a module can be simulated. */
function load(name: string, { project }: Port, { absent }: ProgramInfo): unknown {
  const packageName = /^(@[^/]+\/)?[\w-][^/:]*(?=\/|$)/.exec(name)?.[0];
  const path = packageName === undefined ? name : PACKAGES + packageName;
  const isKnown = project !== null && path.startsWith('/') && !project.isBuiltin(name);
  const json = isKnown && name.startsWith('/') && name.endsWith('.json') ? project.read(path) : undefined;
  if (typeof json === 'string') return JSON.parse(Buffer.from(json, 'latin1').toString());
  const isNotInstalled =
    isKnown && path.startsWith(PACKAGES) && !EXTENSIONS.some((each) => project.kindOf(path + each));
  if (absent.includes(name) || isNotInstalled) throw notFound(name);
  // Throw a catchable error for a native addon or a JSON file. Packages fall back to JavaScript if an addon is missing,
  // and to default values if a JSON file is missing.
  const feature = `Loading '${name}' by a computed name or an alias of require`;
  if (json !== null && !name.endsWith('.node')) unsupported(feature);
  throw missingBecauseOf(name, feature);
}

/** Returns a `require` for a partly computed path, given the files that the bundler found for its fixed parts. */
export function requireAmong(files: Readonly<Record<string, () => unknown>>): (path: string) => unknown {
  return (path) => {
    const normal = path.replace(/\/(\.?\/)+/g, '/').replace(/\/$/, '');
    const candidates = [normal, `${normal}/index`].flatMap((base) => EXTENSIONS.map((each) => base + each));
    const found = candidates.find((each) => Object.hasOwn(files, each));
    if (found === undefined) throw missingBecauseOf(path, `Loading '${path}' by a computed name`);
    return files[found]!();
  };
}

/** Returns what `require` gives for an ES module, which can choose that with an export named `module.exports`. */
export function requiredExports(namespace: Readonly<Record<string, unknown>>): unknown {
  return Object.hasOwn(namespace, 'module.exports') ? namespace['module.exports'] : namespace;
}

type Loader = () => unknown;

/** The import that each module with a top-level `await` has most recently waited for. */
const awaitedImports = new WeakMap<Loader, Loader>();

/** Loads a static import. As in Node, a module in a cycle does not wait for one that is waiting for it. */
export function importInto(importer: Loader, imported: Loader): unknown {
  for (let each: Loader | undefined = imported; each !== undefined; each = awaitedImports.get(each))
    if (each === importer) return undefined;
  awaitedImports.set(importer, imported);
  return imported();
}

function notFound(name: string): Error {
  return Object.assign(new Error(`Cannot find module '${name}'`), { code: 'MODULE_NOT_FOUND' });
}

/** Returns an error that the program may handle, and that makes the run inconclusive otherwise. */
function missingBecauseOf(name: string, feature: string): Error {
  const error = notFound(name);
  attributeToGap(error, feature);
  return error;
}
