import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { forwardSlashes } from '../io/files.ts';
import { packageRoot } from '../io/package-root.ts';

/**
 * Returns the location of the JSON Schema for editors. If the enclosing project has splitbrain installed, the location
 * is a relative path, which also works in other checkouts. Otherwise, the location is a URL that points into this
 * installation.
 */
export function editorSchema(file: string): string {
  const directory = dirname(resolve(file));
  const own = packageRoot();
  for (let above = directory; ; above = dirname(above)) {
    const home = above === own ? own : join(above, 'node_modules', 'splitbrain');
    const schema = schemaIn(home);
    if (existsSync(schema)) return forwardSlashes(relative(directory, schema));
    if (above === dirname(above)) return pathToFileURL(schemaIn(own)).href;
  }
}

function schemaIn(home: string): string {
  return join(home, 'schema', 'scenario.json');
}
