import type { OneRun } from '../../../operations/load/failing-seed.ts';
import { isTraceFile, readTrace, settingOfTrace } from '../../../operations/store/formats/trace-file.ts';
import { shownPeriodsOf } from '../../../report/measured-periods.ts';
import { recordRun } from '../../../tools/replay/node/index.ts';
import { type ExitCode, exitCode, exitCodeOf } from '../../exit-code.ts';
import { type CommandOptions, commonOptions, noteIgnored } from '../../flags/common-options.ts';
import { elapsed, whileShown } from '../../output/progress.ts';
import { warn } from '../../output/terminal.ts';
import { checkAgainstScenario, checkFlags, inspectionFlagOf, type ReplayFlags } from './flags.ts';
import { inspect } from './inspect.ts';
import { present } from './present.ts';
import { explainUnexpected, type Replayed } from './replayed.ts';
import { type Focus, focusOf, partOf, partOfRun } from './shown-part.ts';
import { reportVerdict } from './verdict.ts';

const TRACE_IS_FINISHED = 'a trace records a run that has already finished. Name the scenario file instead.';

/** `splitbrain replay`: prints the timeline and verdict of one seed. The verdict determines the exit code. */
export async function replayCommand(file: string, flags: ReplayFlags): Promise<ExitCode> {
  const focus = focusOf(flags);
  checkFlags(file, flags);
  if (isTraceFile(file)) return showTraceFile(file, focus, flags);
  const options = await commonOptions(flags);
  const work = recordRun(file, options, ({ subject }) => checkAgainstScenario(flags, subject.scenario));
  const chosen = await whileShown((ms) => `running · ${elapsed(ms)}`, work);
  const { subject, artifact, ran, stopped, lost } = chosen;
  if (ran === null) {
    const why = lost ?? (stopped === 'budget' ? 'the time budget ran out' : 'interrupted');
    return reportLost(chosen, why, lost !== null);
  }
  const scenario = artifact === null ? subject.scenario : { ...subject.scenario, artifact: file };
  const replayed = { chosen, scenario, result: ran.result, trace: ran.record?.trace ?? [] };
  const show = inspectionFlagOf(flags) === undefined ? showEvents : showState;
  return show(replayed, focus, options);
}

async function showTraceFile(file: string, focus: Focus, flags: ReplayFlags): Promise<ExitCode> {
  noteIgnored(flags, ['seed', 'set', 'variant', 'bug', 'strict', 'timeBudget'], TRACE_IS_FINISHED);
  const trace = readTrace(file);
  await present({ trace, setting: settingOfTrace(trace, file), part: partOf(focus, []), periods: [] }, flags);
  return exitCode.pass;
}

async function showEvents(replayed: Replayed, focus: Focus, options: CommandOptions<ReplayFlags>): Promise<ExitCode> {
  const { scenario, result, trace } = replayed;
  const explained = focus.around === 'violation' ? explainUnexpected(replayed) : null;
  const periods = shownPeriodsOf(scenario, result, options.grep !== undefined);
  await present({ trace, setting: scenario, part: partOfRun(focus, replayed, explained), periods }, options);
  return reportVerdict(replayed, explained, options);
}

async function showState(replayed: Replayed, focus: Focus, options: CommandOptions<ReplayFlags>): Promise<ExitCode> {
  if (await inspect(replayed, focus, options)) return reportVerdict(replayed, null, options);
  return reportLost(replayed.chosen, 'the run that was to be inspected did not finish', !options.signal?.aborted);
}

function reportLost({ subject, seed }: OneRun, why: string, isUnreliable: boolean): ExitCode {
  warn(`✖ LOST  ${subject.scenario.name}, seed ${seed}: ${why}`);
  return exitCodeOf({ verdict: 'inconclusive', isUnreliable });
}
