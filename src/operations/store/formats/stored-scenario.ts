// The scenarios in stored files are migrated here, so that the loader knows only today's language and defaults.
import { existsSync } from 'node:fs';
import type { ProtocolDefinition } from '../../../core/protocol/definition.ts';
import { customProtocolPath, type Override } from '../../../core/scenario/load.ts';
import { CustomProtocolError } from '../../../io/custom-protocol-error.ts';
import type { Changes, ScenarioSource } from '../../jobs/subject.ts';
import { allProtocols } from '../../load/protocols.ts';
import { migrateRegression, releaseOfRegression } from '../migrations/regressions.ts';
import { withSeparateFiles } from '../migrations/scenarios/embedded-files.ts';
import type { Origin } from '../migrations/scenarios/step.ts';
import { needsMigration, stagesOf } from '../migrations/scenarios/steps.ts';
import { originalPathOf } from './regression-file.ts';

/** Loads the protocols that a migration needs. */
export async function protocolsFor(
  source: ScenarioSource,
  overrides: readonly Override[],
): Promise<Pick<Origin, 'protocol' | 'builtIns'>> {
  return { protocol: await protocolOf(source, overrides), builtIns: await allProtocols() };
}

/** Loads the user's protocol file. Returns null if there is none, or if it has an error, which the loader will report. */
async function protocolOf(source: ScenarioSource, overrides: readonly Override[]): Promise<ProtocolDefinition | null> {
  const path = customProtocolPath(withSeparateFiles(source), overrides);
  if (path === null) return null;
  try {
    return await (await import('../../load/custom-protocol.ts')).loadCustomProtocol(path, source.file);
  } catch (error) {
    if (error instanceof CustomProtocolError) return null;
    throw error;
  }
}

/**
 * Migrates a file that `shrink`, `--keep` or `hunt` wrote. Any other scenario is returned as it is.
 *
 * @param target an earlier release, to get the file as that release loaded it
 */
export async function withMigratedRegression(source: ScenarioSource, target?: string): Promise<ScenarioSource> {
  const release = releaseOfRegression(source.text, existsSync(originalPathOf(source.file)));
  if (release === null || !needsMigration(release, target)) return source;
  return { ...source, ...migrateRegression(source, { release, ...(await protocolsFor(source, [])) }, target) };
}

/** A scenario's source, and the flags with which a sweep ran it. */
export interface SweptSource {
  readonly source: ScenarioSource;
  readonly changes: Changes;
}

/** Returns a scenario that a release has swept as it was then, and after each step of its migration. */
export async function stagesOfSwept(
  { source, changes }: SweptSource,
  release: string,
): Promise<readonly SweptSource[]> {
  const protocols = needsMigration(release) ? await protocolsFor(source, changes.overrides) : { protocol: null };
  const { overrides, variant, bug } = changes;
  return stagesOf({ ...source, overrides, variant, bug }, { release, ...protocols }).map((stage) => ({
    source: { file: source.file, text: stage.text, files: stage.files },
    changes: { ...changes, overrides: stage.overrides, variant: stage.variant ?? null, isStored: true },
  }));
}
