// Records which members Node's modules and globals have, so that the simulator can name each one that it lacks.
// Usage: node scripts/record-node-api.js   (on Linux, with the version of Node that the simulator follows)
import { readFileSync, writeFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { Writable } from 'node:stream';

/** Data that is the same on every machine. */
const TABLES = ['constants', 'codes', 'STATUS_CODES', 'METHODS', 'builtinModules'];
/** The modules and globals whose classes the simulator implements itself. */
const WITH_CLASSES = /^(net|tls|dgram|https?|fs|crypto|zlib|dns|async_hooks|diagnostics_channel|readline)$/;
const GLOBALS =
  'process performance console crypto Buffer Blob Request Response Headers Event EventTarget AbortSignal navigator';

const isPublic = (name) => !name.startsWith('_') && !['length', 'name', 'prototype', 'constructor'].includes(name);
const namesOf = (owner) => Object.getOwnPropertyNames(owner).filter(isPublic);

/** Includes inherited members, because the simulator's classes need not have the same ancestors as Node's. */
function membersOf(owner, field) {
  if (owner === null || owner === Object.prototype) return [];
  const own = namesOf(owner).filter(
    (name) => typeof Object.getOwnPropertyDescriptor(owner, name)[field] === 'function',
  );
  return [...new Set([...own, ...membersOf(Object.getPrototypeOf(owner), field)])];
}

const methodsOf = (owner) => membersOf(owner, 'value');
const describeClass = ({ prototype }) => ({ names: methodsOf(prototype), getters: membersOf(prototype, 'get') });

function describeModule(id) {
  const members = process.getBuiltinModule(id);
  const shape = { names: [], values: {}, parts: {} };
  for (const name of namesOf(members)) {
    const value = members[name];
    if (value === undefined || typeof value === 'symbol') continue;
    if (Object(value) !== value || TABLES.includes(name)) shape.values[name] = value;
    else shape.names.push(name);
    if (WITH_CLASSES.test(id) && /^[A-Z]/.test(name) && value?.prototype)
      shape.parts[`${name}.prototype`] = describeClass(value);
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
    if (isClass) parts[`${name}.prototype`] = describeClass(value);
  }
  parts.navigator.getters = membersOf(Navigator.prototype, 'get');
  parts['process.stdout'] = { names: methodsOf(Writable.prototype) };
  return { names: namesOf(globalThis), parts };
}

/**
 * Joins the names. A member that the previous recording lacks is `recent`, and packages are expected to have a fallback
 * for it. It stays recent until it is removed from that list by hand.
 */
function compact({ names, getters = [], values = {}, parts = {} }, previous = { names: '' }) {
  const isIn = (list = '', name) => list.split(' ').includes(name);
  const recent = names.filter((name) => !isIn(previous.names, name) || isIn(previous.recent, name));
  const compacted = Object.entries(parts).map(([path, part]) => [path, compact(part, previous.parts?.[path])]);
  return {
    names: names.join(' '),
    ...(recent.length > 0 && { recent: recent.join(' ') }),
    ...(getters.length > 0 && { getters: getters.join(' ') }),
    ...(Object.keys(values).length > 0 && { values: JSON.stringify(values) }),
    ...(compacted.length > 0 && { parts: Object.fromEntries(compacted) }),
  };
}

function update(name, next) {
  const file = new URL(`../src/programs/async/recorded-names/${name}`, import.meta.url);
  writeFileSync(file, `${JSON.stringify(next(JSON.parse(readFileSync(file, 'utf8'))), null, 2)}\n`);
}

process.noDeprecation = true;
const ids = builtinModules.filter((id) => !/^(_|node:|(process|console|sys|domain|repl|wasi|trace_events)$)/.test(id));
update('globals.json', (previous) => compact(describeGlobals(), previous));
update('modules.json', (previous) =>
  Object.fromEntries(ids.map((id) => [id, compact(describeModule(id), previous[id])])),
);
