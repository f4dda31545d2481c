import type { Port, ProgramInfo } from '../port.js';
import { Buffer } from './buffer.js';
import { unsupported } from './state.js';

/** Loads what the bundler could not resolve. Only JSON files and the absence of a module can be simulated. */
export function requireAtRunTime(name: string, port: Port, { absent }: ProgramInfo): unknown {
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
