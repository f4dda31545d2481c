import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { normalize } from 'node:path/posix';
import { packageRoot } from './package-root.ts';

// Bundled scenarios are identified by their documented path, such as `scenarios/raft/leader-crash.yaml`, regardless of
// the working directory. Reports and reproduction commands therefore do not depend on where splitbrain is installed.

/**
 * Returns the location of a scenario: the user's own file if it exists, and otherwise the bundled scenario with that
 * path.
 */
export function locateScenario(path: string): string {
  const bundled = join(packageRoot(), path);
  return normalize(path).startsWith('scenarios/') && !existsSync(path) && existsSync(bundled) ? bundled : path;
}

/**
 * Finds a bundled scenario by its name (`raft-leader-crash`) or by its path, where `scenarios/` and `.yaml` are optional.
 * Returns a path for `locateScenario`, or null.
 */
export function bundledFile(given: string): string | null {
  const short = normalize(given)
    .replace(/^scenarios\//, '')
    .replace(/\.yaml$/, '');
  const path = given.includes('/')
    ? bundledPaths().find((each) => each === `scenarios/${short}.yaml`)
    : bundledNames().get(given);
  if (path === undefined) return null;
  return existsSync(path) && !isInstallation() ? join(packageRoot(), path) : path;
}

function isInstallation(): boolean {
  return join(process.cwd(), '/') === join(packageRoot(), '/');
}

/** The documented paths of all bundled scenarios, sorted. */
export function bundledPaths(): readonly string[] {
  const directory = join(packageRoot(), 'scenarios');
  const files = existsSync(directory) ? readdirSync(directory, { recursive: true, encoding: 'utf8' }) : [];
  return files
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => `scenarios/${file.replaceAll('\\', '/')}`)
    .sort();
}

/** The documented path of each bundled scenario, by name. */
export function bundledNames(): ReadonlyMap<string, string> {
  const nameOf = (path: string) =>
    /^scenario: *(\S+)/m.exec(readFileSync(join(packageRoot(), path), 'utf8'))?.[1] ?? path;
  return new Map(bundledPaths().map((path) => [nameOf(path), path]));
}
