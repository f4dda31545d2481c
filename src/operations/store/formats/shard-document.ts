import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { JsonObject } from '../../../report/index.ts';
import type { Shard } from '../../jobs/seeds/seeds.ts';
import type { Filter } from '../../load/filter.ts';
import type { Changes, ScenarioSource } from '../../load/load.ts';
import { stored } from '../secrets/stored-sources.ts';

/** The metadata that tells `merge` which sweep a shard belongs to and which part of the sweep it covers. */
export interface ShardDocument {
  readonly index: number;
  readonly of: number;
  /** The value of `--seeds`, or null if the scenarios' own seeds were used. */
  readonly seeds: string | null;
  /** The `seeds` of the project file, which apply to the scenarios that name none. */
  readonly defaultSeeds?: string | undefined;
  readonly strict: boolean;
  /** Whether the shard ran with `--deny-warnings`, which then also applies to the merged report. */
  readonly denyWarnings?: boolean;
  readonly changes: Changes;
  /** The values of `--grep` and `--tag`. This field is null or missing if neither flag was given. */
  readonly filter?: Filter | null;
  /** The files, directories and patterns that selected the scenarios. */
  readonly paths: readonly string[];
  /** The contents of the scenario files at run time, so that merging does not depend on the files. */
  readonly sources: readonly ScenarioSource[];
  /** The secrets that `sources` and `changes` show as `${NAME}`. */
  readonly masked?: readonly string[] | undefined;
}

export function shardDocument(
  { index, of }: Shard,
  {
    seeds,
    defaultSeeds,
    strict,
    denyWarnings,
    changes,
    filter,
    paths,
    sources: written,
  }: Omit<ShardDocument, 'index' | 'of'>,
  scenarios: readonly Scenario[],
): JsonObject {
  const { bug, variant } = changes;
  const { sources, overrides, masked } = stored({ sources: written, overrides: changes.overrides }, scenarios);
  return {
    index,
    of,
    seeds,
    ...(defaultSeeds !== undefined && { defaultSeeds }),
    strict,
    ...(denyWarnings && { denyWarnings }),
    changes: { overrides: overrides.map(({ path, value }) => ({ path, value })), bug, variant },
    ...(filter && { filter }),
    paths,
    ...(masked.length > 0 && { masked }),
    sources: sources.map(({ file, text, files }) => ({
      file,
      text,
      ...(files && { files: files as unknown as JsonObject }),
    })),
  };
}
