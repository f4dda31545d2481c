import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Metafile } from 'esbuild';
import { runtimeDirectory, VIRTUAL } from '../modules.ts';
import type { NodeImport } from '../node-imports.ts';
import { ImportSearch } from './import-search.ts';
import type { Inputs } from './input-state.ts';
import { VisitedPaths } from './visited-paths.ts';

interface LinkRecord {
  readonly metafile: Metafile;
  /** The directory to which the other paths are relative. */
  readonly directory: string;
  /** The entry point and the substitutes. */
  readonly namedFiles: readonly string[];
  readonly nodeImports: readonly NodeImport[];
}

const SOURCE_MAP_COMMENT = /\/[/*][#@] sourceMappingURL=(?!data:)([^\s*]+)/g;

const isGenerated = (name: string) => name.startsWith('<') || name.startsWith(`${VIRTUAL}:`);

/** Returns the inputs of a link, or null if they are in doubt. */
export function findInputs(record: LinkRecord): Inputs | null {
  const { metafile, directory } = record;
  const sources = Object.keys(metafile.inputs).flatMap((name) => (isGenerated(name) ? [] : resolve(directory, name)));
  const visited = new VisitedPaths();
  try {
    visitImports(record, visited);
    // A file that the search has missed was found by a rule that the search lacks, such as Yarn's Plug'n'Play.
    if (!visited.hasFound(sources)) return null;
    for (const file of [...sources, ...sources.flatMap(sourceMapsOf)]) visited.read(file);
  } catch {
    // A file is unreadable, is invalid or lacks its base, so it is unknown what the bundler has made of it.
    return null;
  }
  // The bundler loads files in no fixed order.
  const nodeImports = record.nodeImports.toSorted((a, b) => (a.importer + a.name < b.importer + b.name ? -1 : 1));
  return { ...visited.list(), nodeImports };
}

/** Source maps decide which places a stack trace shows. */
function sourceMapsOf(file: string): readonly string[] {
  return [...readFileSync(file, 'utf8').matchAll(SOURCE_MAP_COMMENT)].flatMap(([, address]) => {
    try {
      return fileURLToPath(new URL(address!, pathToFileURL(file)));
    } catch {
      // The bundler reads only local maps.
      return [];
    }
  });
}

function visitImports({ metafile, directory, namedFiles, nodeImports }: LinkRecord, visited: VisitedPaths): void {
  const search = new ImportSearch(visited);
  search.visitSettings(directory);
  // Every build of the runtime writes this file, together with the tables from which modules are generated.
  visited.read(join(runtimeDirectory(), 'runtime.js'));
  for (const file of namedFiles) visited.lookUp(resolve(directory, file));
  for (const { found } of nodeImports) if (found?.endsWith('package.json')) visited.read(found);
  for (const [name, { imports }] of Object.entries(metafile.inputs)) {
    const parent = isGenerated(name) ? runtimeDirectory() : dirname(resolve(directory, name));
    search.visitSettings(parent);
    for (const { path, original = path } of imports) if (!isGenerated(path)) search.visitImport(original, parent);
  }
}
