import type { OneRun } from '../../operations/load/failing-seed.js';
import { isTraceFile, readTrace, settingOfTrace } from '../../operations/store/formats/trace-file.js';
import { shownPeriodsOf } from '../../report/measured-periods.js';
import { recordRun } from '../../tools/replay/node/index.js';
import { type ExitCode, exitCode, exitCodeOf } from '../exit-code.js';
import { type CommandOptions, commonOptions, noteIgnored } from '../flags/common-options.js';
import { elapsed, whileShown } from '../output/progress.js';
import { warn } from '../output/terminal.js';
import { checkAgainstScenario, checkFlags, inspectionFlagOf, type ReplayFlags } from '../replay/flags.js';
import { inspect } from '../replay/inspect.js';
import { present } from '../replay/present.js';
import { explainUnexpected, type Replayed } from '../replay/replayed.js';
import { type Focus, focusOf, partOf, partOfRun } from '../replay/shown-part.js';
import { reportVerdict } from '../replay/verdict.js';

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
