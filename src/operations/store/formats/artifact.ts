import { statSync } from 'node:fs';
import { dirname, isAbsolute, join, relative } from 'node:path';
import { withoutSecrets } from '../../../core/base/text/secrets.ts';
import { storing } from '../../../core/models/json.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { forwardSlashes } from '../../../io/files.ts';
import { withoutHome } from '../../../io/home.ts';
import { makeDirectory, writeFileAtomically } from '../../../io/sink.ts';
import { storedRecord } from '../../../programs/node.ts';
import { stored } from '../secrets/stored-sources.ts';
import type { Artifact } from './artifact-document.ts';

export { type Artifact, artifactOf, changesOf } from './artifact-document.ts';

/** The default directory for failing seeds, relative to the working directory. */
export const ARTIFACTS = 'splitbrain-failures';

/** The option shared by all functions that write artifacts. */
export interface OutputOptions {
  /** The directory for artifacts of failing seeds. Default: `splitbrain-failures`. */
  readonly outputDir?: string | undefined;
}

/** @throws UsageError if the option is empty or names a file */
export function outputDirOf({ outputDir }: OutputOptions): string {
  if (outputDir === undefined) return ARTIFACTS;
  if (outputDir === '' || isFile(outputDir)) {
    const problem = outputDir === '' ? 'not an empty string' : `and ${outputDir} is a file`;
    throw new UsageError(`--output-dir takes a directory, ${problem}.`, 'For example: --output-dir out/failures');
  }
  return outputDir;
}

function isFile(path: string): boolean {
  try {
    return !statSync(path).isDirectory();
  } catch {
    return false;
  }
}

export function artifactPath(directory: string, name: string): string {
  return forwardSlashes(join(directory, `${name}.json`));
}

/**
 * Returns the prefix of each scenario's artifact names, such as `raft-leader-crash`. If several scenarios have the same
 * name, all but the first get a numeric suffix.
 */
export function artifactNames(scenarios: readonly Scenario[]): ReadonlyMap<Scenario, string> {
  const names = new Map<Scenario, string>();
  // The file systems of Windows and macOS ignore case.
  const taken = new Set<string>();
  for (const scenario of scenarios) {
    const { name, variant } = scenario;
    const part = variant === null ? '' : `-${variant.replace(/[^A-Za-z0-9.]+/g, '-').replace(/^-|-$/g, '')}`;
    const first = `${name}${part}`;
    let path = first;
    for (let number = 2; taken.has(path.toLowerCase()); number += 1) path = `${first}-${number}`;
    taken.add(path.toLowerCase());
    names.set(scenario, path);
  }
  return names;
}

/** @throws OutputError if it cannot be written */
export async function writeArtifact(path: string, artifact: Artifact, scenario: Scenario): Promise<void> {
  makeDirectory(dirname(path));
  const workingDirectory = forwardSlashes(relative(dirname(path), '.'));
  const isImplied = workingDirectory === '..' || isAbsolute(artifact.source.file);
  const document = { ...withMasks(artifact, scenario), ...(!isImplied && { workingDirectory }) };
  await writeFileAtomically(path, [`${JSON.stringify(document, storing, 2)}\n`]);
}

/** Returns data as an artifact stores it, without secrets or the home directory. */
export function asStored<Data>(data: Data): Data {
  return JSON.parse(withoutHome(withoutSecrets(JSON.stringify(data, storing), 'structured')));
}

/** Masks only what a replay can restore or does not read. */
function withMasks(artifact: Artifact, scenario: Scenario): Artifact {
  const { source, changes, violation, native, drawnBy, faults } = artifact;
  const { sources, overrides, masked } = stored({ sources: [source], overrides: changes.overrides }, [scenario]);
  return {
    ...artifact,
    ...(native && { native: storedRecord(native) }),
    ...(drawnBy !== undefined && { drawnBy: asStored(drawnBy) }),
    violation: violation && { ...violation, message: asStored(violation.message) },
    faults: asStored(faults),
    changes: { ...changes, overrides },
    source: sources[0]!,
    ...(masked.length > 0 && { masked }),
  };
}
