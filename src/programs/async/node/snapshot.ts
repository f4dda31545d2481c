interface SavedObject {
  readonly object: object;
  readonly keys: ReadonlySet<PropertyKey>;
  /** The properties that can change. The compared fields are copied, so that all entries have one shape. */
  readonly properties: readonly {
    readonly key: PropertyKey;
    readonly value: unknown;
    readonly get: unknown;
    readonly writable: boolean | undefined;
    readonly descriptor: PropertyDescriptor;
  }[];
}

/**
 * A snapshot of everything that a program may patch: the properties of a context's global object, of its members and of
 * their prototypes. This code runs outside the context, so the patches do not affect it.
 */
export class Snapshot {
  readonly #objects: readonly SavedObject[];

  constructor(global: typeof globalThis) {
    const iterator = Object.getPrototypeOf(new global.Array().values());
    const unnamed = [
      Object.getPrototypeOf(global.Uint8Array),
      iterator,
      Object.getPrototypeOf(iterator),
      global.Temporal.Now,
    ];
    const members = Object.getOwnPropertyNames(global).map((name) => Reflect.get(global, name));
    const all = [global, ...members, ...unnamed].flatMap((member) => [
      member,
      typeof member === 'function' ? member.prototype : null,
    ]);
    this.#objects = [...new Set(all)].filter((each) => Object(each) === each).map(save);
  }

  /** Undoes all changes. Returns false if that is impossible, for example because an object was frozen. */
  restore(): boolean {
    for (const { object, keys, properties } of this.#objects) {
      if (!Object.isExtensible(object)) return false;
      for (const { key, value, get, writable, descriptor } of properties) {
        const now = Object.getOwnPropertyDescriptor(object, key);
        const isSame =
          now !== undefined &&
          now.writable === writable &&
          (writable === undefined ? now.get === get : Object.is(now.value, value));
        if (!isSame && !Reflect.defineProperty(object, key, descriptor)) return false;
      }
      const present = Reflect.ownKeys(object);
      if (present.length === keys.size) continue;
      if (!present.every((key) => keys.has(key) || Reflect.deleteProperty(object, key))) return false;
    }
    return true;
  }
}

function save(object: object): SavedObject {
  const keys = Reflect.ownKeys(object);
  const properties = keys.flatMap((key) => {
    const descriptor = Reflect.getOwnPropertyDescriptor(object, key)!;
    const { value, get, writable, configurable } = descriptor;
    return writable || configurable ? [{ key, value, get, writable, descriptor }] : [];
  });
  return { object, keys: new Set(keys), properties };
}
