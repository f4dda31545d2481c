import type { Rerun } from '../../../operations/store/corpus/rerun.ts';
import { ArtifactKeeper } from '../../../operations/store/formats/artifact-keeper.ts';
import type { Origin } from '../../../operations/store/formats/identity.ts';
import { shardDocument } from '../../../operations/store/formats/shard-document.ts';
import type { PreparedSweep } from '../../../operations/sweep.ts';
import type { JsonObject } from '../../../report/reporters/json-report.ts';
import type { Reporting } from '../../output/reporting.ts';
import { runKept, sweepReporting } from '../../output/sweep-reporting.ts';
import { baselineOf, baselinesAmong, sweepCommand } from '../compare/baseline.ts';
import type { RunRequest } from './request.ts';

/** The destinations of a sweep's results. */
export interface RunReports {
  readonly reporting: Reporting;
  readonly artifacts: ArtifactKeeper;
  /** The results of the regression scenarios of `--keep`, which are reported with those of the sweep. */
  readonly kept: Rerun;
}

/** Reads the baseline, prepares the hunt, runs the regression scenarios and opens the reports, before the first seed. */
export async function prepareReports(sweep: PreparedSweep, request: RunRequest): Promise<RunReports> {
  const { args, flags, options, reporters, corpus } = request;
  const commandFor = (isOfProject: boolean) => sweepCommand(args, flags, isOfProject);
  const compare = await baselineOf(flags, sweep.selection, reporters, commandFor);
  const hunt = flags.hunt && (await (await import('../hunt/gate.ts')).prepareHunt(sweep, corpus, options));
  const needsOrigin = compare !== null || reporters.some(({ reporter }) => reporter.isStored);
  const origin = needsOrigin ? await originOfSweep(sweep, request) : null;
  const kept = await runKept(corpus, sweep, options.signal);
  const artifacts = new ArtifactKeeper(sweep.selection, sweep.strict, options);
  const reporting = sweepReporting(sweep, kept, artifacts, {
    origin,
    compare,
    baselines: await baselinesAmong(reporters, flags),
    hunt,
    reporters,
    painter: options.painter,
    quiet: flags.quiet ?? false,
    shard: shardDocumentOf(sweep, request),
  });
  return { reporting, artifacts, kept };
}

async function originOfSweep({ selection }: PreparedSweep, { flags }: RunRequest): Promise<Origin> {
  return (await import('../../../operations/store/formats/identity.ts')).originOf(selection.subjects, flags);
}

function shardDocumentOf(sweep: PreparedSweep, { args, flags }: RunRequest): JsonObject | null {
  const { shard, strict, changes, filter, selection } = sweep;
  if (shard === null) return null;
  const { seeds = null, defaultSeeds, denyWarnings = false } = flags;
  const whole = { seeds, defaultSeeds, strict, denyWarnings, changes, filter, paths: args, sources: selection.sources };
  return shardDocument(shard, whole, selection.scenarios);
}
