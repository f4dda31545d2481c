import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

/**
 * Returns the nearest directory above this module that contains a package.json. A search is needed because the module's
 * depth in the package depends on the bundler.
 */
export function packageRoot(): string {
  let directory = dirname(fileURLToPath(import.meta.url));
  while (!existsSync(join(directory, 'package.json'))) directory = dirname(directory);
  return directory;
}

/**
 * Returns the URL of the library's entry point. If this process runs precompiled code, the URL points to the
 * precompiled version.
 */
export function entryModule(name: 'index.js' | 'core.js'): URL {
  const { entries = join(packageRoot(), 'dist') } = import.meta as { readonly entries?: string };
  return pathToFileURL(join(entries, name));
}

/** Returns the script that starts a child process. Its argument is `worker.js` or `grader.js`. */
export function childLauncher(): string {
  return join(packageRoot(), 'bin', 'child.js');
}
