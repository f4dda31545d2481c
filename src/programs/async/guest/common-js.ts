import type { System } from './system.ts';

/** The `module` of a CommonJS file. */
export interface Module {
  readonly id: string;
  readonly filename: string;
  readonly path: string;
  readonly paths: readonly string[];
  readonly children: Module[];
  /** Null for the entry point, and undefined for a file that an ES module has imported. */
  readonly parent: Module | null | undefined;
  exports: unknown;
  loaded: boolean;
}

export function createModule(filename: string, parent: Module['parent']): Module {
  const id = parent === null ? '.' : filename;
  const module = { id, path: filename.replace(/\/[^/]*$/, ''), exports: {}, filename, loaded: false };
  // As in Node, the parent is not printed or copied with its child.
  return Object.defineProperty({ ...module, children: [], paths: [], parent }, 'parent', { enumerable: false });
}

/** `require.cache`. A program deletes an entry to evaluate a file again, or sets one to replace the file. */
export type ModuleCache = Record<string, Pick<Module, 'exports'> | undefined>;

/** Returns the functions through which the files of one process get their `module`. */
export function commonJsModules(main: Module, cache: ModuleCache): Pick<System, 'commonJs' | 'moduleAt'> {
  const modules = new Map([[main.filename, main]]);
  const evaluated = new WeakSet<object>();
  function create(filename: string, parent: Module | undefined): Module {
    const module = createModule(filename, parent);
    modules.set(filename, module);
    parent?.children.push(module);
    return module;
  }
  const moduleAt = (filename: string, isEntry = false) =>
    isEntry ? main : (modules.get(filename) ?? create(filename, main));
  return {
    moduleAt,
    commonJs(definition, filename, isEntry) {
      let module: Module | null = null;
      return (parent) => {
        const cached = cache[filename];
        if (cached !== undefined && !evaluated.has(cached)) return cached.exports;
        // An ES module keeps what it has imported. Two files outside the project may have the same name.
        if (module !== null && (cached !== undefined || parent === undefined)) return module.exports;
        module = isEntry ? main : create(filename, parent === undefined ? undefined : moduleAt(parent));
        evaluated.add(module);
        cache[filename] = module;
        try {
          Object.values(definition)[0]!.call(undefined, module.exports, module);
        } catch (error) {
          // The next `require` evaluates the file again.
          module = null;
          delete cache[filename];
          throw error;
        }
        module.loaded = true;
        return module.exports;
      };
    },
  };
}
