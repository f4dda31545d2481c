import { existsSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

/** The names that a project file may have. */
export const PROJECT_FILES: readonly string[] = ['splitbrain.yaml', 'splitbrain.yml'];

/** The nearest project file in the working directory or above it, within the repository. */
export function findProjectFile(): string | null {
  for (let directory = process.cwd(); ; directory = dirname(directory)) {
    const file = PROJECT_FILES.map((name) => join(directory, name)).find(existsSync);
    if (file !== undefined) return relative(process.cwd(), file);
    if (dirname(directory) === directory || existsSync(join(directory, '.git'))) return null;
  }
}
