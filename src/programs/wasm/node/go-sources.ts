import { type Dirent, existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';

export function isGoPackage(directory: string): boolean {
  return entriesOf(directory).some(({ name }) => name.endsWith('.go'));
}

/**
 * Lists the files whose changes may affect a Go package, without running Go: the sources of its whole module. Returns
 * nothing if the path is not a package.
 */
export function goSourcesOf(directory: string): readonly string[] {
  return isGoPackage(directory) ? sourcesUnder(moduleOf(directory) ?? directory) : [];
}

function moduleOf(directory: string): string | null {
  if (existsSync(join(directory, 'go.mod'))) return directory;
  return dirname(directory) === directory ? null : moduleOf(dirname(directory));
}

function sourcesUnder(directory: string): readonly string[] {
  return entriesOf(directory).flatMap((entry) => {
    const path = join(directory, entry.name);
    if (entry.isDirectory()) return /^([._]|(testdata|node_modules)$)/.test(entry.name) ? [] : sourcesUnder(path);
    return /(?<!_test)\.go$|^go\.(mod|sum)$/.test(entry.name) ? [path] : [];
  });
}

function entriesOf(directory: string): readonly Dirent[] {
  try {
    return readdirSync(directory, { withFileTypes: true });
  } catch {
    return [];
  }
}
