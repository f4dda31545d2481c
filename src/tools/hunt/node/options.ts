import { quoted, variantFlag } from '../../../core/base/text/commands.ts';
import { withoutSecrets } from '../../../core/base/text/secrets.ts';
import { atLeastOne } from '../../../operations/jobs/seeds/seeds.ts';
import type { Changes } from '../../../operations/jobs/subject.ts';
import { parseChanges } from '../../../operations/load/changes.ts';
import type { FilterOptions } from '../../../operations/load/filter.ts';
import { budgetMsOf, type CommonOptions, type TimeBudget } from '../../../operations/options.ts';
import type { OutputOptions } from '../../../operations/store/formats/artifact.ts';
import { isCredential } from '../../../operations/store/secrets/kinds.ts';
import { checksumOf } from '../../../operations/store/secrets/placeholders.ts';
import { shardOf } from '../../../operations/sweeps/shard.ts';
import { huntSeeds } from '../generate/shards.ts';
import type { HuntKey } from './hunt-state.ts';

/** Options of `hunt`. */
export interface HuntOptions extends CommonOptions, OutputOptions, FilterOptions {
  /** The wall-clock limit, including shrinking. Default: one minute, or no limit if `seeds` is given. */
  readonly timeBudget?: TimeBudget | undefined;
  /** The number of seeds for each configuration, across all shards. Default for several scenarios: a budget of work. */
  readonly seeds?: number | string | undefined;
  /** The shard to run, in the same format as for `run`. No two shards run the same seed. */
  readonly shard?: string | undefined;
  /** An id that the report records, so that shards of different runs cannot be merged. */
  readonly runId?: string | undefined;
  /** The string that seeds the scenario generator. A different name produces different scenarios. Default: `'1'`. */
  readonly name?: string | undefined;
  /**
   * Injects faults at each file operation of one scenario, instead of generating scenarios. There is then no default
   * time limit, and `seeds` limits the number of runs.
   */
  readonly crashPoints?: boolean | undefined;
  /** @internal With `crashPoints`, gives every fault a long run of its own. Tests compare the usual search with this one. */
  readonly isExhaustive?: boolean | undefined;
  /**
   * A directory that stores the findings and the position of the hunt. The scenarios already stored there run first.
   */
  readonly corpus?: string | undefined;
  /** If false, the hunt starts at its first seed and stores no position in the corpus. Default: true. */
  readonly resume?: boolean | undefined;
  /** Writes failing seeds to `outputDir`. If there is no corpus, the findings are written there too. */
  readonly writeArtifacts?: boolean | undefined;
  /** Makes every warning a failure. */
  readonly denyWarnings?: boolean | undefined;
  /** @internal True if `signal` also fires when a time budget ends. The default seeds then need not spend a budget of work. */
  readonly isSignalTimed?: boolean | undefined;
  /** Stops at the first failing seed. */
  readonly bail?: boolean | undefined;
  /** Default: 20, where the seeds in which a program exits for the same cause count as one. */
  readonly maxFailures?: number | string | undefined;
  readonly strict?: boolean | undefined;
  /**
   * The number of seeds that may run in parallel. Results do not depend on this number. Default: the number of CPUs
   * that this process may use.
   */
  readonly jobs?: number | string | undefined;
  readonly onProgress?: ((progress: HuntProgress) => void) | undefined;
}

/** The progress of a hunt. */
export interface HuntProgress {
  readonly phase: 'search' | 'shrink';
  readonly scenario: string;
  readonly done: number;
  /** With `crashPoints`, the number of attempts that are planned so far. */
  readonly planned?: number;
  /**
   * During the search, this is the number of failing seeds. After the search, it is the number of failures that are
   * being shrunk.
   */
  readonly failed: number;
  /** The violation in the seed that has just finished, if that seed failed. */
  readonly found?: { readonly seed: number; readonly property: string };
  /** The time that remained when this progress was reported, or null if there is no time limit. */
  readonly leftMs: number | null;
}

export type HuntLimits = ReturnType<typeof limitsOf> & {
  /** If set, the hunt goes on after `count` seeds, until its seeds have done this much work. Costly seeds never do. */
  readonly work?: number | undefined;
  /** The seeds to run instead if the probe shows that they are costly. */
  readonly ifCostly?: () => { readonly offset: number; readonly count: number };
};

export function limitsOf(options: HuntOptions) {
  const { seeds, timeBudget, corpus, shard, resume = true } = options;
  const budgetMs = budgetMsOf(timeBudget ?? (seeds === undefined ? '1m' : undefined)) ?? Number.POSITIVE_INFINITY;
  return {
    ...huntSeeds(
      seeds === undefined ? null : atLeastOne(String(seeds), '--seeds'),
      shardOf(shard),
      corpus !== undefined && resume,
    ),
    maxFailures: maxFailuresOf(options),
    budgetMs,
  };
}

export function maxFailuresOf({ bail, maxFailures = 20 }: HuntOptions): number {
  return bail ? 1 : atLeastOne(String(maxFailures), '--max-failures');
}

/** The flags that determine the generated scenarios, apart from `--name`. */
export function generatorFlagsOf(options: HuntOptions): readonly string[] {
  return [...(options.crashPoints ? ['--crash-points'] : []), ...flagsOf(parseChanges(options))];
}

/** The key under which a corpus stores the position of a hunt. */
export function positionKeyOf(scenario: string, options: HuntOptions): HuntKey {
  const shard = shardOf(options.shard);
  // The first shard shares its key with an unsharded hunt, because both run the same seeds.
  const part = shard === null || shard.index === 1 ? [] : ['--shard', shard.index];
  const changes = parseChanges(options);
  const plain = [scenario, options.name ?? '1', ...flagsOf(changes), ...part].join(' ');
  const masked = withoutSecrets(plain);
  // A checksum tells masked settings apart, but a hunt continues with a new credential.
  const settings = changes.overrides.filter(({ path, value }) => !isCredential({ name: `${path}=${value}`, value }));
  return { plain, masked: masked === plain ? plain : `${masked} @${checksumOf(JSON.stringify(settings))}` };
}

function flagsOf({ variant, bug, overrides }: Changes): readonly string[] {
  return [
    ...(variant === null ? [] : [variantFlag(variant)]),
    ...(bug === null ? [] : ['--bug', quoted(bug)]),
    ...overrides.flatMap(({ path, value }) => ['--set', quoted(`${path}=${value}`)]),
  ];
}
