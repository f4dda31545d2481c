import type { ScenarioResult } from '../../../core/runner/scenario-result.ts';
import { resultOfSeed } from '../../../core/runner/sweep/sweep.ts';
import { hasStacks } from '../../../operations/jobs/programs/inspect.ts';
import { compareWithArtifact } from '../../../operations/store/formats/artifact-match.ts';
import { defaultReport } from '../../../report/index.ts';
import { outcomeOfSchedule } from '../../../report/page/outcome.ts';
import { fileWindowsIn } from '../../../report/processes/find-windows.ts';
import { playedReport } from '../../../tools/explore/report.ts';
import { inspectChosen, inspectChosenWindows } from '../../../tools/replay/node/index.ts';
import { type ExitCode, exitCodeOf } from '../../exit-code.ts';
import type { CommandOptions } from '../../flags/common-options.ts';
import { STANDARD_OUTPUT } from '../../output/outputs.ts';
import { columnsOf, print } from '../../output/terminal.ts';
import type { ReplayFlags } from './flags.ts';
import { diagnosisOf, type Explained, type Replayed } from './replayed.ts';

/** Prints the verdict of a seed or a schedule, and whether the run matches its artifact. Returns the exit code. */
export async function reportVerdict(
  replayed: Replayed,
  explained: Explained | null,
  options: CommandOptions<ReplayFlags>,
): Promise<ExitCode> {
  const { scenario, result, chosen } = replayed;
  const schedule = chosen.artifact?.schedule;
  const checked = resultOfSeed(scenario, result);
  const code = exitCodeOf(schedule === undefined ? checked : outcomeOfSchedule(result, checked));
  // Print nothing more if the trace was exported to standard output.
  if (options.trace === STANDARD_OUTPUT) return code;
  const { painter } = options;
  const columns = columnsOf(process.stdout);
  if (schedule === undefined) {
    const failure = await failureOf(checked, replayed, explained, options);
    print(`\n${defaultReport([checked], { painter, columns, quiet: true, failureOf: () => failure })}`);
  } else print(`\n${playedReport({ scenario, schedule, result }, painter, columns)}`);
  if (chosen.artifact !== null) print(`\n${compareWithArtifact(chosen.artifact, result)}`);
  return code;
}

/** Collects the details of the first failure that the timeline does not show. Some need a further run. */
async function failureOf(
  checked: ScenarioResult,
  replayed: Replayed,
  explained: Explained | null,
  options: CommandOptions<ReplayFlags>,
) {
  const { chosen, scenario, trace } = replayed;
  const first = checked.evidence.firstFailure?.violation;
  // The whole timeline replaces the diagram, but it does not show the messages that repeat during a stall.
  const diagnosis = first?.kind === 'liveness' ? (explained?.diagnosis ?? diagnosisOf(first, replayed)) : null;
  const showsStacks = diagnosis !== null && hasStacks(scenario) && !options.stacks;
  const inspection = showsStacks ? await inspectChosen(chosen, { untilUs: first!.atUs, stacks: true }, options) : null;
  const windows = await inspectChosenWindows(chosen, first ? fileWindowsIn(trace, first) : [], options);
  const detail = { waits: [], ...diagnosis, ...(inspection?.stacks && { stacks: inspection.stacks }), windows };
  return { ...detail, timeline: [], argument: explained?.diagnosis.argument, decisive: null, artifact: null };
}
