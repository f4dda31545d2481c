import module from 'node:module';

/** A name that Node has resolved during a link, without the bundler's knowledge. */
export interface NodeImport {
  readonly name: string;
  readonly importer: string;
  readonly found: string | null;
}

export type Resolve = typeof resolveInNode;

/** Returns the result of `require.resolve` in a file, or null if Node finds no such module. */
export function resolveInNode(name: string, importer: string): string | null {
  try {
    return module.createRequire(importer).resolve(name);
  } catch {
    return null;
  }
}

/** Returns a `resolveInNode` that adds each call to a list. */
export function recordingIn(imports: NodeImport[]): Resolve {
  return (name, importer) => {
    const found = resolveInNode(name, importer);
    imports.push({ name, importer, found });
    return found;
  };
}
