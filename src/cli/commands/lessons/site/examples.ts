import { basename, dirname, isAbsolute, posix, relative, resolve } from 'node:path';
import { parse } from 'yaml';
import { UsageError } from '../../../../core/options/usage-error.ts';
import { customProtocolPath } from '../../../../core/scenario/load.ts';
import { topLevelField } from '../../../../core/scenario/text/scenario-text.ts';
import { locateScenario } from '../../../../io/bundled-paths.ts';
import { forwardSlashes } from '../../../../io/files.ts';
import { packageRoot } from '../../../../io/package-root.ts';
import { parseChanges } from '../../../../operations/load/changes.ts';
import { loadSource, readSources } from '../../../../operations/load/load.ts';
import { carriedProtocol, refuseSecrets } from '../../../../operations/load/player.ts';
import { InvalidScenarioError } from '../../../../operations/load/select.ts';
import { asyncProgramsOf } from '../../../../programs/index.ts';
import type { Example } from '../../../../report/page/shelf.ts';

/**
 * Reads scenario files for the playground, together with their protocols. Skips YAML files that are not scenarios, and
 * warns about scenarios that a browser cannot run.
 *
 * @throws UsageError if a scenario is invalid
 */
export async function examplesOf(files: readonly string[], onWarning: (text: string) => void): Promise<Example[]> {
  const changes = parseChanges({});
  const examples: Example[] = [];
  for (const { file, source } of readSources(files)) {
    if (source instanceof UsageError) throw source;
    const { text, files: referenced } = source;
    if (topLevelField(text, 'scenario') === null) continue;
    const inPackage = forwardSlashes(relative(packageRoot(), resolve(locateScenario(file))));
    if (inPackage.startsWith('scenarios/')) {
      const name = inPackage.replace(/^scenarios\/|\.yaml$/g, '');
      examples.push({ name, file: inPackage, about: String(parse(text).about ?? ''), text, files: referenced });
      continue;
    }
    const { scenarios, problems } = await loadSource(source, changes);
    if (problems.length > 0) throw new InvalidScenarioError(problems);
    try {
      const modules = await carriedProtocol(source, changes);
      refuseSecrets([text, referenced, modules], file);
      // An async program may have no definition file.
      const path = customProtocolPath(source) ?? (asyncProgramsOf(source) === null ? '' : 'main:');
      examples.push({
        name: unused(posix.join(basename(resolve(dirname(file))), basename(file).replace(/\.ya?ml$/i, '')), examples),
        // A public site should not show the lecturer's own folders.
        file: isAbsolute(file) ? basename(file) : forwardSlashes(file),
        about: scenarios[0]!.about ?? '',
        text,
        files: referenced,
        ...(modules !== null && { protocol: { path, modules } }),
      });
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      onWarning(`The site omits ${file}. ${error.message}`);
    }
  }
  return examples;
}

function unused(name: string, examples: readonly Example[]): string {
  const isTaken = (wanted: string) => examples.some((example) => example.name === wanted);
  let wanted = name;
  for (let number = 2; isTaken(wanted); number += 1) wanted = `${name}-${number}`;
  return wanted;
}
