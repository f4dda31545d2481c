import type { Port, ProgramInfo } from '../port.js';
import { Buffer } from './buffer.js';
import { attributeToGap, unsupported } from './state.js';

/** Returns the `require` function that remains after bundling. */
export function createRequire(port: Port, program: ProgramInfo): (name: string) => unknown {
  const require = (name: string) => load(name, port, program);
  function resolve(name: string): never {
    if (program.absent.includes(name)) require(name);
    unsupported(`require.resolve('${name}')`);
  }
  const main = { id: '.', filename: program.script, path: program.script.replace(/\/[^/]*$/, ''), paths: [] };
  return Object.assign(require, { resolve, main, cache: {}, extensions: {} });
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
  const error = Object.assign(new Error(`Cannot find module '${name}'`), { code: 'MODULE_NOT_FOUND' });
  if (absent.includes(name) || isNotInstalled) throw error;
  // Throw a catchable error for a native addon or a JSON file. Packages fall back to JavaScript if an addon is missing,
  // and to default values if a JSON file is missing.
  const feature = `Loading '${name}' by a computed name`;
  if (json !== null && !name.endsWith('.node')) unsupported(feature);
  attributeToGap(error, feature);
  throw error;
}
