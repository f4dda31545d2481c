// Records which members Node's modules and globals have, so that the simulator can name each one that it lacks.
// Usage: node scripts/record-node-api.js PATH_OF_THE_NEWEST_NODE   (run it with Node 20 on Linux)
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';

/** Data that is the same on every machine. */
const TABLES = ['constants', 'codes', 'STATUS_CODES', 'METHODS', 'builtinModules'];
/** The modules and globals whose classes the simulator implements itself. */
const WITH_CLASSES = /^(net|tls|dgram|https?|fs|crypto|zlib|dns|async_hooks|diagnostics_channel|readline)$/;
const GLOBALS = 'process performance console crypto Buffer Blob Request Response Headers Event EventTarget AbortSignal';

const isPublic = (name) => !name.startsWith('_') && !['length', 'name', 'prototype', 'constructor'].includes(name);
const namesOf = (owner) => Object.getOwnPropertyNames(owner).filter(isPublic);

/** Includes inherited methods, because the simulator's classes need not have the same ancestors as Node's. */
function methodsOf(owner) {
  if (owner === null || owner === Object.prototype) return [];
  const own = namesOf(owner).filter((name) => typeof Object.getOwnPropertyDescriptor(owner, name).value === 'function');
  return [...new Set([...own, ...methodsOf(Object.getPrototypeOf(owner))])];
}

function describeModule(id) {
  const members = process.getBuiltinModule(id);
  const shape = { names: [], values: {}, parts: {} };
  for (const name of namesOf(members)) {
    const value = members[name];
    if (value === undefined || typeof value === 'symbol') continue;
    if (Object(value) !== value || TABLES.includes(name)) shape.values[name] = value;
    else shape.names.push(name);
    if (WITH_CLASSES.test(id) && /^[A-Z]/.test(name) && value?.prototype)
      shape.parts[`${name}.prototype`] = { names: methodsOf(value.prototype) };
  }
  // Packages also call undocumented functions, such as `Module._resolveFilename`.
  shape.names.push(
    ...Object.keys(members).filter((name) => /^_/.test(name) && Object(members[name]) === members[name]),
  );
  if (members.promises) shape.parts.promises = { names: methodsOf(members.promises) };
  if (id === 'util') shape.parts.types = { names: methodsOf(members.types) };
  return shape;
}

function describeGlobals() {
  const parts = {};
  for (const name of GLOBALS.split(' ')) {
    const value = globalThis[name];
    const isClass = typeof value === 'function';
    const inherited = isClass || name === 'process' ? [] : methodsOf(Object.getPrototypeOf(value));
    parts[name] = { names: [...namesOf(value).filter((key) => value[key] !== undefined), ...inherited] };
    if (isClass) parts[`${name}.prototype`] = { names: methodsOf(value.prototype) };
  }
  parts['process.stdout'] = { names: methodsOf(Writable.prototype) };
  return { names: namesOf(globalThis), parts };
}

/** Joins the names, and adds those that only the newest Node has. */
function compact({ names, values = {}, parts = {} }, newest = { names: [] }) {
  const isNew = (name) => !names.includes(name) && !(name in values);
  const newer = [...newest.names, ...Object.keys(newest.values ?? {})].filter(isNew);
  const compacted = Object.entries(parts).map(([path, part]) => [path, compact(part, newest.parts?.[path])]);
  return {
    names: names.join(' '),
    ...(newer.length > 0 && { newer: newer.join(' ') }),
    ...(Object.keys(values).length > 0 && { values: JSON.stringify(values) }),
    ...(compacted.length > 0 && { parts: Object.fromEntries(compacted) }),
  };
}

process.noDeprecation = true;
const ids = builtinModules.filter((id) => !/^(_|node:|(process|console|sys|domain|repl|wasi|trace_events)$)/.test(id));
const api = { globals: describeGlobals(), modules: Object.fromEntries(ids.map((id) => [id, describeModule(id)])) };
if (process.argv[2] === undefined) process.stdout.write(JSON.stringify(api));
else {
  const newest = JSON.parse(execFileSync(process.argv[2], ['--no-warnings', fileURLToPath(import.meta.url)]));
  const modules = Object.fromEntries(ids.map((id) => [id, compact(api.modules[id], newest.modules[id])]));
  const save = (name, data) =>
    writeFileSync(
      new URL(`../src/programs/async/node-api/${name}`, import.meta.url),
      `${JSON.stringify(data, null, 2)}\n`,
    );
  save('globals.json', compact(api.globals, newest.globals));
  save('modules.json', modules);
}
