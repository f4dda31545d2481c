import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { secretIn, withoutSecrets } from '../../core/base/text/secrets.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { customProtocolPath } from '../../core/scenario/load.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { packageRoot } from '../../io/package-root.ts';
import { asyncProgramsOf } from '../../programs/index.ts';
import { carriedPrograms } from '../../programs/node.ts';
import type { CarriedModules } from '../../report/page/opening.ts';
import type { Source } from '../../report/page/sweep-page.ts';
import type { PlayerAssets } from '../../report/reporters/reporter.ts';
import { changesOf } from '../store/formats/artifact.ts';
import { withOmissions } from '../store/secrets/stored-sources.ts';
import type { RecordingPlan } from '../sweeps/record-for-report.ts';
import { type Changes, namesExecutables, type ScenarioSource } from './load.ts';
import type { Selection } from './select.ts';

/** Returns the player's HTML page, as produced by the build. */
export function playerPage(): string {
  return readFileSync(join(packageRoot(), 'dist/web/player.html'), 'utf8');
}

/** The scenario's protocol file and its imports, for embedding in a page; null for a built-in protocol. */
export async function carriedProtocol(
  source: ScenarioSource,
  { overrides }: Pick<Changes, 'overrides'>,
): Promise<CarriedModules | null> {
  const { file } = source;
  if (namesExecutables(source, overrides)) {
    throw new UsageError(`Cannot embed ${file} in a page, because a browser cannot start its programs.`);
  }
  const path = customProtocolPath(source, overrides);
  if (path === null) {
    const programs = asyncProgramsOf(source, overrides);
    return programs && carriedPrograms(programs, file, null);
  }
  const definition = resolve(dirname(file), path);
  const modules = await (await import('./page-modules.ts')).carriedModules(definition);
  const { asyncPrograms } = await (await import('./custom-protocol.ts')).loadCustomProtocol(path, file);
  if (asyncPrograms === undefined) return modules;
  return carriedPrograms(asyncPrograms, definition, modules);
}

/**
 * A page simulates the scenarios and the code that it embeds, so they cannot be masked.
 *
 * @throws UsageError if they contain a secret
 */
export function refuseSecrets(embedded: unknown, file: string): void {
  const secret = secretIn(JSON.stringify(embedded));
  if (secret === undefined) return;
  throw new UsageError(
    `Cannot embed ${file} in a page, because it or its code contains the value of ${secret}.`,
    'Remove the value. If it comes from a .env file and is no secret, remove it from that file instead.',
  );
}

/** The data that an HTML report needs to replay its seeds. */
export async function playerFor(
  selection: Selection,
  changes: Changes,
  results: readonly ScenarioResult[],
  plan: Omit<RecordingPlan, 'subjects'>,
): Promise<PlayerAssets> {
  const { scenarios, sources, subjects } = selection;
  const carried = await Promise.all(
    sources.map((source) =>
      carriedSource(
        source,
        changes,
        subjects.filter((each) => each.source === source).map(({ scenario }) => scenario),
      ),
    ),
  );
  const sourceOf = ({ scenario }: ScenarioResult): Source => {
    const subject = subjects[scenarios.indexOf(scenario)];
    // An outdated regression file has a result, but could not be loaded.
    if (subject === undefined) return { file: scenario.file, text: '', protocol: null, isPlayable: false };
    return carried[sources.indexOf(subject.source)]!;
  };
  const unplayable = results.filter((result) => scenarios.includes(result.scenario) && !sourceOf(result).isPlayable);
  const recordings =
    unplayable.length === 0
      ? null
      : await (await import('../sweeps/record-for-report.ts')).recordForReport(unplayable, { ...plan, subjects });
  return {
    page: playerPage(),
    originOf: (result) => {
      const { overrides, ...choice } = changesOf(result.scenario);
      const shown = withOmissions({ sources: [], overrides }, [result.scenario]).overrides;
      return { source: sourceOf(result), choice: { overrides: shown, ...choice, strict: plan.strict } };
    },
    recordingOf: (result, seed) =>
      recordings?.get(result)?.seed === seed ? recordings.get(result)!.recording : undefined,
  };
}

/**
 * Returns a scenario as a report or the page of `view` embeds it. Such a page is passed on, so it is not playable if
 * it would need a secret or the code of a program, whose bundle has every file that the program imports.
 *
 * @param scenarios the variants of the source that the page shows
 */
export async function carriedSource(
  source: ScenarioSource,
  changes: Changes,
  scenarios: readonly Scenario[],
): Promise<Source> {
  const shown = withOmissions({ sources: [source], overrides: changes.overrides }, scenarios);
  const recorded = { ...shown.sources[0]!, protocol: null, isPlayable: false };
  if (scenarios.some(({ protocol }) => protocol.asyncPrograms !== undefined)) return recorded;
  try {
    const protocol = await carriedProtocol(source, changes);
    const needed = JSON.stringify([shown, protocol]);
    return withoutSecrets(needed, 'structured') === needed ? { ...recorded, protocol, isPlayable: true } : recorded;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return recorded;
  }
}
