import { REFUSED_OPTIONS } from './modules/options.js';
import { current, unsupported } from './state.js';

/** The members of one of Node's modules or objects, as scripts/record-node-api.js records them. */
export interface Shape {
  /** The functions and objects of Node 20, separated by spaces. */
  readonly names: string;
  /** The members that later versions of Node have added. */
  readonly newer?: string;
  /** Constants, as the JSON text of an object. */
  readonly values?: string;
  /** The shapes of members, by paths such as `Socket.prototype`. */
  readonly parts?: Readonly<Record<string, Shape>>;
}

/** Marks a stub. */
const STUB = Symbol('stub');

/**
 * A stub for a module or global that is not simulated. Libraries often import modules that they never use, so reading a
 * member of the stub succeeds. The run ends only if the program calls the stub.
 */
export function missing(feature: string, module: string | null): unknown {
  const refuse = () => unsupported(feature, module);
  const member = (key: string | symbol) => {
    if (key === Symbol.toPrimitive || key === Symbol.iterator || key === STUB) return refuse;
    if (typeof key === 'symbol' || key === '__esModule' || key === 'then') return undefined;
    return missing(`${feature}.${key}`, module);
  };
  // The bundler copies an imported module to an object with the same prototype.
  const inherited = new Proxy({}, { get: (_, key) => member(key) });
  return new Proxy(function standIn() {}, {
    apply: refuse,
    construct: refuse,
    get(target, key) {
      if (Object.hasOwn(target, key)) return Reflect.get(target, key);
      return ['bind', 'call', 'apply'].includes(key as string) ? Reflect.get(target, key) : member(key);
    },
    getPrototypeOf: () => inherited,
  });
}

/** Whether a global of a later Node version is undefined, or the program has asked a module for such a member. */
export function isAbsent(feature: string): boolean {
  if (feature.startsWith('node:')) return [...current.newerMembers.values()].includes(feature);
  return feature.split('.').reduce((owner, key) => Object(owner)[key], current.global) === undefined;
}

export function stubIfAbsent(feature: string): unknown {
  return isAbsent(feature) ? missing(feature, null) : undefined;
}

/**
 * Adds the members of Node's API that this implementation lacks. Functions and objects become stubs, and constants keep
 * their values.
 *
 * Programs see Node 20, so newer members are undefined, and packages that test for them use their fallbacks. Each read
 * of a newer member is recorded, so that a later failure can be attributed to that member.
 */
export function complete<Members extends object>(
  members: Members,
  feature: string,
  { names, newer, values, parts = {} }: Shape,
  module: string | null = null,
): Members {
  const nameOf = (member: string) => (feature === '' ? member : `${feature}.${member}`);
  for (const name of Object.keys(members)) restoreName(ownValue(members, name), name);
  for (const [path, part] of Object.entries(parts)) {
    const owner = path.split('.').reduce(ownValue, members);
    if (Object(owner) === owner && !(STUB in (owner as object)) && !Reflect.get(owner as object, STUB))
      complete(owner as object, nameOf(path.replace('.prototype', '')), part, module);
  }
  for (const [name, value] of Object.entries(JSON.parse(values ?? '{}')))
    if (!(name in members)) Reflect.set(members, name, value);
  for (const name of names.split(' ')) provide(members, name, () => missing(nameOf(name), module));
  for (const name of newer?.split(' ') ?? [])
    provide(members, name, () => void current?.newerMembers.set(name, nameOf(name)));
  return members;
}

/** Bundlers rename a class to `_Name` or `Name2`, but packages recognise Node's classes by their names. */
function restoreName(member: unknown, name: string): void {
  if (typeof member !== 'function') return;
  const given = Object.getOwnPropertyDescriptor(member, 'name')?.value;
  if (typeof given === 'string' && given !== name && given.replace(/^_|\d+$/g, '') === name)
    Reflect.defineProperty(member, 'name', { value: name });
}

/** Skips getters, which load a package on demand. */
function ownValue(owner: unknown, key: string): unknown {
  return owner === undefined ? undefined : Object.getOwnPropertyDescriptor(owner, key)?.value;
}

function provide(owner: object, name: string, get: () => unknown): void {
  if (name === '' || name in owner) return;
  Object.defineProperty(owner, name, {
    configurable: true,
    get,
    set(value) {
      Object.defineProperty(this, name, { value, writable: true, enumerable: true, configurable: true });
    },
  });
}

/** Ends the run if the program has set an option that is not simulated. An empty list sets nothing. */
export function refuseOptions(feature: keyof typeof REFUSED_OPTIONS, options: unknown): void {
  if (typeof options !== 'object' || options === null) return;
  for (const [name, accepted] of Object.entries<readonly unknown[]>(REFUSED_OPTIONS[feature])) {
    const value = Reflect.get(options, name);
    const isSet = Array.isArray(value) ? value.length > 0 : Boolean(value);
    if (isSet && !accepted.includes(value)) unsupported(`The option '${name}' of ${feature}`);
  }
}

/** Adds properties that support only their default values. Assigning another value ends the run. */
export function refuseChanges(owner: object, feature: string, defaults: Readonly<Record<string, unknown>>): void {
  for (const [name, usual] of Object.entries(defaults)) {
    Object.defineProperty(owner, name, {
      configurable: true,
      get: () => usual,
      set(value) {
        if ((value || usual) && value !== usual) unsupported(`Setting ${feature}.${name}`);
      },
    });
  }
}
