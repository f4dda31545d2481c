import type { Port, ProgramInfo } from '../port.js';
import { Buffer } from './buffer.js';
import { unsupported } from './state.js';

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

/** Loads what the bundler could not resolve. Only JSON files and the absence of a module can be simulated. */
function load(name: string, port: Port, { absent }: ProgramInfo): unknown {
  const packageName = /^(@[^/]+\/)?[^./][^/]*/.exec(name)?.[0];
  const isBuiltin = name.startsWith('node:') || port.project?.isBuiltin(name) === true;
  const path = packageName === undefined ? name : `/app/node_modules/${packageName}`;
  const found = isBuiltin || !path.startsWith('/') ? undefined : port.project?.read(path);
  if (name.endsWith('.json') && packageName === undefined && typeof found === 'string')
    return JSON.parse(Buffer.from(found, 'latin1').toString());
  // A package that looks for an optional native addon falls back to JavaScript.
  const isAbsent = absent.includes(name) || name.endsWith('.node') || (found === null && /\.json$|^[^/]/.test(name));
  if (!isAbsent) unsupported(`Loading '${name}' by a computed name`);
  throw Object.assign(new Error(`Cannot find module '${name}'`), { code: 'MODULE_NOT_FOUND' });
}
