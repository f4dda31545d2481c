import { REFUSED_OPTIONS } from './modules/options.ts';
import { unsupported } from './state.ts';

/** The members of one of Node's modules or objects, as scripts/record-node-api.js records them. */
export interface Shape {
  /** The functions and objects, separated by spaces. */
  readonly names: string;
  /** Those of `names` that older versions of Node lack, so that packages test for them. */
  readonly recent?: string;
  /** The getters of a class. */
  readonly getters?: string;
  /** Constants, as the JSON text of an object. */
  readonly values?: string;
  /** The shapes of members, by paths such as `Socket.prototype`. */
  readonly parts?: Readonly<Record<string, Shape>>;
}

/** Marks a stub. */
const STUB = Symbol('stub');
const recentStubs = new WeakSet<object>();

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

/** Returns the stub for a member of a shape. */
export function stubOf(feature: string, module: string | null, isRecent: boolean): unknown {
  const stub = missing(feature, module) as object;
  if (isRecent) recentStubs.add(stub);
  return stub;
}

/** A package's test for a feature passes its operand through this function, so that the package uses its fallback. */
export function unlessRecentStub(value: unknown): unknown {
  return recentStubs.has(value as object) ? undefined : value;
}

/**
 * Adds the members of Node's API that this implementation lacks. Functions and objects become stubs, and constants keep
 * their values. No stub can stand for the value of a getter, so reading one ends the run.
 */
export function complete<Members extends object>(
  members: Members,
  feature: string,
  { names, recent, getters, values, parts = {} }: Shape,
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
  const isRecent = (name: string) => ` ${recent} `.includes(` ${name} `);
  for (const name of names.split(' ')) provide(members, name, () => stubOf(nameOf(name), module, isRecent(name)));
  for (const name of getters?.split(' ') ?? [])
    provide(members, name, function (this: unknown) {
      // Packages copy the members of prototypes.
      return Object.hasOwn(Object(this), 'constructor') ? undefined : unsupported(nameOf(name), module);
    });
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
