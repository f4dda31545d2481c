import type { TraceRow } from '../../../core/runner/scenario-result.ts';
import { traceFormat } from '../../../operations/store/formats/trace-formats.ts';
import { notationOf } from '../../../report/counterexample/notation.ts';
import { formatTimeline } from '../../../report/index.ts';
import type { ShownPeriod } from '../../../report/measured-periods.ts';
import { formatSummary } from '../../../report/narration/summary.ts';
import { acceptorsAsText } from '../../../report/slides/acceptor-text.ts';
import { type Figure, figuresOf } from '../../../report/slides/figures.ts';
import { logsAsText } from '../../../report/slides/log-text.ts';
import type { TracePart } from '../../../report/traces/trace-format.ts';
import { isWorkedExample, type TraceSetting } from '../../../report/traces/trace-setting.ts';
import { checkWritable, STANDARD_OUTPUT, writeOutput } from '../../output/outputs.ts';
import { createPainter } from '../../output/painter.ts';
import { columnsOf, print, warn } from '../../output/terminal.ts';
import type { ReplayFlags } from './flags.ts';

/** A trace, and what to show of it. */
export interface ShownTrace {
  readonly trace: readonly TraceRow[];
  readonly setting: TraceSetting;
  readonly part: TracePart;
  readonly periods: readonly ShownPeriod[];
}

/** Prints the selected part of a run, or exports it if `--trace` is given. */
export async function present(shown: ShownTrace, flags: ReplayFlags): Promise<void> {
  const { trace, setting, part } = shown;
  if (flags.trace === undefined) return printPart(shown, flags);
  if (flags.summary) return writeFigures(flags.trace, figuresOf(trace, setting, { ...part, grep: flags.grep }));
  await writeOutput(flags.trace, traceFormat(flags.traceFormat, flags.trace).write(trace, setting, part));
  if (flags.trace !== STANDARD_OUTPUT) print(`Wrote ${flags.trace}.`);
}

function whyEmpty({ from, until, around, node, grep }: ReplayFlags): string {
  if ([from, until, around, node, grep].every((filter) => filter === undefined))
    return 'Nothing to show: this run has no events to list.';
  const grepHint = grep === undefined ? '' : ' --grep takes literal text, not a regular expression.';
  return `Nothing to show: no line of this run matches --until, --around, --node and --grep.${grepHint}`;
}

async function printPart(shown: ShownTrace, flags: ReplayFlags): Promise<void> {
  const events = await eventsAsText(shown, flags);
  const state = stateAsText(shown, flags);
  if (isWorkedExample(shown.setting) && events === '' && state !== '') {
    print(state);
    return;
  }
  print(events || whyEmpty(flags));
  if (state !== '') print(`\n${state}`);
}

/** Formats the summary or the timeline. */
async function eventsAsText({ trace, setting, part, periods }: ShownTrace, flags: ReplayFlags): Promise<string> {
  // A wrapped line would reach `grep` in fragments. A summary is prose, so it is always wrapped.
  const columns = process.stdout.isTTY || flags.summary ? columnsOf(process.stdout) : Number.POSITIVE_INFINITY;
  const painter = await createPainter(flags.color);
  const options = { ...part, painter, columns, grep: flags.grep, verbose: flags.verbose ?? false };
  if (flags.summary) return formatSummary(trace, setting, options);
  const { leaderRole } = setting.protocol;
  return formatTimeline(trace, { ...options, periods, leaderRole, notation: notationOf(setting) });
}

/** Formats the logs and the acceptors, which follow a summary or a worked example. */
function stateAsText({ trace, setting, part }: ShownTrace, { grep, summary }: ReplayFlags): string {
  const isExample = isWorkedExample(setting);
  if (grep !== undefined || !(summary || isExample)) return '';
  const logs = logsAsText(trace, setting, part, columnsOf(process.stdout));
  return [...logs, ...(isExample ? acceptorsAsText(trace, setting, part) : [])].join('\n');
}

/** Writes the first figure to `file`, and the others beside it. Standard output can take only one. */
async function writeFigures(file: string, figures: readonly Figure[]): Promise<void> {
  if (file === STANDARD_OUTPUT) {
    await writeOutput(file, [figures[0]!.svg]);
    if (figures.length > 1)
      warn(`This is the first of ${figures.length} figures. To get them all, give --trace a file name.`);
    return;
  }
  const files = figures.map(({ name }, index) => (index === 0 ? file : `${file.replace(/\.svg$/i, '')}-${name}.svg`));
  checkWritable(files);
  for (const [index, { svg }] of figures.entries()) await writeOutput(files[index]!, [svg]);
  print(`Wrote ${files.join(', ')}.`);
}
