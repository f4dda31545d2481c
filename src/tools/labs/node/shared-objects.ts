import type { Host } from '../../../core/sim/node.ts';

/** The built-in objects on which a program is likely to store a value. */
const BUILT_IN = { Array, console, Date, Function, JSON, Map, Math, Number, Object, process, Set, String, Symbol };

/**
 * Watches the objects that remain shared even though each node has its own variables: built-in objects, the library's
 * classes, and the options and node lists of a run.
 */
export class SharedObjects {
  private readonly watched = new Map<object, { readonly name: string; readonly keys: ReadonlySet<PropertyKey> }>();
  private readonly lasting: ReadonlySet<object>;

  /** @param library the exports of `splitbrain` */
  constructor(library: object) {
    for (const [name, value] of Object.entries({ ...BUILT_IN, ...library, 'process.env': process.env })) {
      this.watch(name, value);
      if (typeof value === 'function') this.watch(`${name}.prototype`, value.prototype);
    }
    this.lasting = new Set(this.watched.keys());
  }

  watchHost({ nodes, initialMembers, options }: Host): void {
    for (const [name, value] of Object.entries({ nodes, initialMembers, options })) this.watch(`this.${name}`, value);
  }

  private watch(name: string, value: unknown): void {
    if (Object(value) === value && !this.watched.has(value as object))
      this.watched.set(value as object, { name, keys: new Set(Reflect.ownKeys(value as object)) });
  }

  /**
   * Deletes the values that were added to the objects, and returns their names. Added functions are kept, because a
   * helper such as `Array.prototype.last` holds no state.
   */
  takeAdditions(): readonly string[] {
    const added: string[] = [];
    for (const [object, { name, keys }] of this.watched) {
      for (const key of Reflect.ownKeys(object)) {
        // Node adds its own symbols and underscored fields to `process` and `console` as it runs.
        if (keys.has(key) || (isOfNode(object) && (typeof key === 'symbol' || key.startsWith('_')))) continue;
        const { value } = Object.getOwnPropertyDescriptor(object, key)!;
        if (value === undefined || typeof value === 'function') continue;
        added.push(`${name}.${String(key)}`);
        Reflect.deleteProperty(object, key);
      }
      if (!this.lasting.has(object)) this.watched.delete(object);
    }
    return added;
  }
}

const isOfNode = (object: object) => object === process || object === console;

/** The globals that a submission defines when it is loaded in the ordinary way. They exist only during `visibleIn`. */
export class SubmissionGlobals {
  private readonly original = new Set(Object.keys(globalThis));
  private own: Record<string, unknown> = {};

  get names(): readonly string[] {
    return Object.keys(this.own).map((name) => `globalThis.${name}`);
  }

  async visibleIn<Result>(work: () => Promise<Result>): Promise<Result> {
    Object.assign(globalThis, this.own);
    try {
      return await work();
    } finally {
      this.own = Object.fromEntries(Object.entries(globalThis).filter(([name]) => !this.original.has(name)));
      for (const name of Object.keys(this.own)) Reflect.deleteProperty(globalThis, name);
    }
  }
}
