import { NothingSelected } from '../../../core/options/usage-error.ts';
import { nothingIn } from '../../../io/files.ts';
import { type PreparedSweep, withSweep } from '../../../operations/sweep.ts';
import { discardingStore, RunSpool } from '../../../operations/sweeps/run-spool.ts';
import { type CommandOutcome, type ExitCode, exitCodeOf } from '../../exit-code.ts';
import { keepNew, sweepOutcome } from '../../output/sweep-reporting.ts';
import { warn } from '../../output/terminal.ts';
import type { RunFlags } from './flags.ts';
import { checkRecording, deliverRecord, recordingFlagOf, recordNeededBy } from './recording.ts';
import { prepareReports, type RunReports } from './reports.ts';
import { type RunHooks, type RunRequest, runRequestOf, sweepOptionsOf } from './request.ts';
import { logScenario } from './sweep-progress.ts';
import { sweepWarnings } from './sweep-warnings.ts';

/** The outcome of the seeds, and whether their record was written. */
type Swept = Awaited<ReturnType<PreparedSweep['start']>> & { readonly isRecorded: boolean };

/** `splitbrain run`: prints the reports and returns the verdict as an exit code. */
export async function runCommand(args: readonly string[], flags: RunFlags, hooks: RunHooks): Promise<ExitCode> {
  const request = await runRequestOf(args, flags, hooks);
  return withSweep(args, sweepOptionsOf(request), async (sweep) => {
    await warnAboutSelection(sweep, request);
    checkSweep(sweep, request);
    const reports = await prepareReports(sweep, request);
    using spool = reports.reporting.needsRuns || flags.trace !== undefined ? new RunSpool() : null;
    const swept = await runSeeds(sweep, request, reports, spool);
    const isReported = await reports.reporting.finish(swept.results, swept.stop);
    printEnding(swept, request);
    if (swept.stopped === null) await keepNew(request.corpus, swept.results, sweep, request.options.signal);
    for (const argument of sweep.selection.emptyPaths) warn(`note: ${nothingIn(argument)}`);
    const isWritten = swept.isRecorded && isReported;
    return exitCodeOf({ ...outcomeOf(sweep, swept, reports), isWritten, isDeferred: flags.deferVerdict ?? false });
  });
}

async function warnAboutSelection({ selection, total, shard }: PreparedSweep, request: RunRequest): Promise<void> {
  const files = selection.sources.map(({ file }) => file);
  for (const line of await request.warningsAbout(files)) warn(line);
  if (selection.scenarios.length === 0) warn('All scenarios are skipped. To run them anyway: --set skip=false');
  else if (total === 0 && request.progress.searchedSeeds === 0 && shard !== null)
    warn(`Shard ${shard.index}/${shard.of} has no seeds: there are more shards than seeds.`);
}

/** Refuses the mistakes that show only once the scenarios are loaded. */
function checkSweep({ selection, total }: PreparedSweep, request: RunRequest): void {
  const { flags, reader } = request;
  if (flags.deferVerdict && selection.emptyPaths.length > 0)
    throw new NothingSelected(selection.emptyPaths.map(nothingIn).join('\n'));
  checkRecording(recordingFlagOf(flags, reader), total);
  request.checkOutputs();
}

/** Runs the seeds, streams their results to the reports, and saves the record and the artifacts. */
async function runSeeds(
  sweep: PreparedSweep,
  { flags, reader, progress }: RunRequest,
  { reporting, artifacts }: RunReports,
  spool: RunSpool | null,
): Promise<Swept> {
  let saved = Promise.resolve();
  const running = sweep.start({
    record: recordNeededBy(flags, reader),
    createStore: () => spool?.store() ?? discardingStore,
    onRun: (scenario, run) => {
      reporting.run(scenario, run);
      artifacts.take(scenario, run);
    },
    onScenario: (result) => {
      reporting.scenario(result);
      // A later scenario may run until the process is killed.
      saved = saved.then(() => artifacts.write());
      if (!flags.quiet) logScenario(result);
    },
  });
  const outcome = await progress.show(running);
  const isRecorded = await deliverRecord(outcome, flags, reader);
  await saved;
  await artifacts.write();
  return { ...outcome, isRecorded };
}

function printEnding(swept: Swept, { flags, progress }: RunRequest): void {
  for (const line of sweepWarnings(swept, swept.stopped, flags.timeBudget ?? null)) warn(line);
  // The rate of the sweep's seeds would be wrong if the time included a hunt.
  if (!flags.quiet && !flags.hunt) progress.printRate(swept);
}

function outcomeOf({ selection, shard }: PreparedSweep, swept: Swept, { reporting, kept }: RunReports): CommandOutcome {
  const results = [...swept.results, ...kept.results];
  // A shard without results passes, because a shard is empty if there are more shards than seeds.
  return results.length > 0 ? sweepOutcome(results, reporting, selection) : { verdict: shard && 'pass' };
}
