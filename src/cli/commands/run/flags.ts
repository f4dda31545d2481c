import { UsageError } from '../../../core/options/usage-error.ts';
import type { OutputOptions } from '../../../operations/store/formats/artifact.ts';
import type { SweepOptions } from '../../../operations/sweep.ts';
import type { GlobalFlags } from '../../flags/common-options.ts';
import { checkHuntSeeds } from '../../flags/hunt-flags.ts';
import { checkDeferral, resolveShard, type ShardFlags } from '../../flags/shard-flags.ts';
import { STANDARD_OUTPUT } from '../../output/outputs.ts';
import { parseReporters, type ReporterChoice } from '../../output/reporters.ts';
import type { BaselineFlags } from '../compare/baseline.ts';
import { checkTraceFormat, type RecordingFlags } from './recording.ts';

export interface RunFlags extends SweepOptions, OutputOptions, RecordingFlags, BaselineFlags, ShardFlags, GlobalFlags {
  readonly seeds?: string;
  readonly timeBudget?: string;
  readonly keep?: string;
  readonly hunt?: true;
  readonly huntSeeds?: string;
  readonly quiet?: true;
}

export function reportersOf(flags: RunFlags): readonly ReporterChoice[] {
  const recordsToOutput = [flags.history, flags.trace].includes(STANDARD_OUTPUT);
  return parseReporters(resolveShard(flags).reporter, process.env, recordsToOutput);
}

/** Refuses the mistakes that show without loading a scenario. */
export async function checkRunFlags(flags: RunFlags, reporters: readonly ReporterChoice[]): Promise<void> {
  checkDeferral(flags, reporters);
  await checkTraceFormat(flags);
  if (flags.keep !== undefined && flags.shard !== undefined) {
    throw new UsageError(
      '--keep and --shard are mutually exclusive.',
      'Pass --keep to splitbrain merge instead, because that command reads the failures of all shards.',
    );
  }
  if (flags.hunt && flags.shard !== undefined)
    throw new UsageError('--hunt and --shard are mutually exclusive.', 'Pass --hunt to splitbrain merge instead.');
  checkHuntSeeds(flags);
}
