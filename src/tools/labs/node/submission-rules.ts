/** What a submission may import. Every `run` loads this module, so it loads the others only inside a lab's folder. */
import { existsSync } from 'node:fs';
import module from 'node:module';
import { dirname, join, relative, resolve } from 'node:path';
import { isPure, PERMITTED } from '../../../operations/load/isolation/pure-modules.ts';

export const MANIFEST = 'lab.yaml';

/** Warns about imports that work in `run` but that `grade` would refuse to use, if a scenario is in a student's folder. */
export async function importWarnings(scenarioFiles: readonly string[]): Promise<readonly string[]> {
  const folders = new Set(scenarioFiles.flatMap((file) => [resolve(dirname(file)), resolve(dirname(file), '..')]));
  const labs = [...folders].filter((folder) => existsSync(join(folder, MANIFEST)));
  if (labs.length === 0) return [];
  const { localModules, specifiersOf } = await import('../../../io/imports.ts');
  const submitted = (await Promise.all(labs.map(submittedIn))).flat();
  const files = new Set((await Promise.all(submitted.map(localModules))).flat());
  return [...files].flatMap((file) =>
    [...new Set(specifiersOf(file))]
      .filter((name) => module.isBuiltin(name) && !isPure(name))
      .map(
        (name) =>
          `warning: ${relative('', file)} imports '${name}'. A submission that uses it fails in grading. ${PERMITTED}`,
      ),
  );
}

async function submittedIn(folder: string): Promise<readonly string[]> {
  const { readManifest } = await import('./lab.ts');
  try {
    const names = Object.values(readManifest(folder).languages).flatMap(({ submit }) => submit);
    return names.filter((name) => /\.m?[jt]s$/.test(name)).map((name) => join(folder, name));
  } catch {
    // The file may be a scenario that happens to have this name.
    return [];
  }
}
