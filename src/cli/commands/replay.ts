import { resolve } from 'node:path';
import { commonOptions, type GlobalFlags, noteIgnored } from '../../cli-kit/common-options.js';
import { type ExitCode, exitCode, exitCodeOf } from '../../cli-kit/exit-code.js';
import { checkWritable, STANDARD_OUTPUT, writeOutput } from '../../cli-kit/outputs.js';
import { createPainter } from '../../cli-kit/painter.js';
import { elapsed, whileShown } from '../../cli-kit/progress.js';
import { columnsOf, print, warn } from '../../cli-kit/terminal.js';
import { playedReport } from '../../features/explore/report.js';
import {
  inspectChosen,
  inspectChosenWindows,
  type ReplayOptions,
  recordRun,
} from '../../features/replay/node/index.js';
import { hasStacks } from '../../jobs/programs/inspect.js';
import { UsageError } from '../../options/usage-error.js';
import { parseDuration, parseMoment } from '../../platform/duration.js';
import { compareWithArtifact } from '../../platform/formats/artifact-match.js';
import { isTraceFile, readTrace, settingOfTrace } from '../../platform/formats/trace-file.js';
import { traceFormat } from '../../platform/formats/trace-formats.js';
import { notationOf } from '../../report/counterexample/notation.js';
import { stallStartOf } from '../../report/diagnosis/stall-start.js';
import { acceptorsAsText } from '../../report/figures/acceptor-text.js';
import { type Figure, figuresOf } from '../../report/figures/figures.js';
import { logsAsText } from '../../report/figures/log-text.js';
import { defaultReport, diagnose, formatTimeline } from '../../report/index.js';
import { type ShownPeriod, shownPeriodsOf } from '../../report/measured-periods.js';
import { formatSummary } from '../../report/narration/summary.js';
import { outcomeOfSchedule } from '../../report/page/outcome.js';
import { fileWindowsIn } from '../../report/processes/find-windows.js';
import { formatCores, formatExport, formatStacks } from '../../report/processes/inspection.js';
import type { Inspection } from '../../report/results/inspection.js';
import type { TracePart } from '../../report/traces/trace-format.js';
import { isWorkedExample, type TraceSetting } from '../../report/traces/trace-setting.js';
import type { RunViolation, TraceRow } from '../../runner/result.js';
import { resultOfSeed } from '../../runner/sweep/sweep.js';
import { loaderOf } from '../../scenario/plugin-loader.js';
import type { Scenario } from '../../scenario/scenario.js';

interface ReplayFlags extends ReplayOptions, GlobalFlags {
  readonly from?: string;
  readonly until?: string;
  readonly around?: string;
  readonly node?: readonly string[];
  readonly grep?: string;
  readonly verbose?: true;
  readonly summary?: true;
  readonly stacks?: true;
  readonly export?: string;
  readonly core?: string;
  readonly trace?: string;
  readonly traceFormat?: string;
}

/** The time window that `--around` shows. The window is long enough to include an election and its outcome. */
const BEFORE_US = 500_000;
const AFTER_US = 100_000;
/** A stall is also explained by the attempts to recover that follow its start. */
const AFTER_STALL_US = 500_000;
const FAULTS_SHOWN_AT_MOST = 4;
const TRACE_IS_FINISHED = 'a trace records a run that has already finished. Name the scenario file instead.';

/** `splitbrain replay`: prints the timeline and verdict of one seed. The verdict determines the exit code. */
export async function replayCommand(file: string, options: ReplayFlags): Promise<ExitCode> {
  const untilUs = options.until === undefined ? undefined : parseDuration(options.until, '--until');
  const around = options.around === undefined ? null : parseMoment(options.around, '--around');
  const painter = await createPainter(options.color);
  const fromUs = options.from === undefined ? undefined : parseDuration(options.from, '--from');
  if ((fromUs ?? 0) > (untilUs ?? Number.POSITIVE_INFINITY)) throw new UsageError('--from is later than --until.');
  checkFlags(file, options);
  const partOf = (violations: readonly RunViolation[], momentUs?: number, afterUs = AFTER_US): TracePart => {
    const near = around === null ? {} : spanAround(momentUs ?? around, violations, afterUs, untilUs);
    return { untilUs, ...near, ...(fromUs !== undefined && { fromUs }), nodes: options.node, violations };
  };
  if (isTraceFile(file)) {
    noteIgnored(options, ['seed', 'set', 'variant', 'bug', 'strict', 'timeBudget'], TRACE_IS_FINISHED);
    const trace = readTrace(file);
    await present(trace, settingOfTrace(trace, file), partOf([]), options);
    return exitCode.pass;
  }
  const common = await commonOptions(options);
  const work = recordRun(file, common, ({ subject }) => {
    checkInspection(options, subject.scenario);
    for (const name of options.node ?? []) refuseUnknownNode(name, subject.scenario);
  });
  const chosen = await whileShown((ms) => `running · ${elapsed(ms)}`, work);
  const { subject, seed, artifact, ran, stopped, lost } = chosen;
  const scenario = artifact === null ? subject.scenario : { ...subject.scenario, artifact: file };
  if (ran === null) {
    const why = lost ?? (stopped === 'budget' ? 'the time budget ran out' : 'interrupted');
    warn(`✖ LOST  ${scenario.name}, seed ${seed}: ${why}`);
    return exitCodeOf({ verdict: 'inconclusive', isUnreliable: lost !== null });
  }
  const { result, record } = ran;
  const columns = columnsOf(process.stdout);
  const { leaderRole } = scenario.protocol;
  const wrong = around === 'violation' ? result.violations.find(({ expected }) => !expected) : undefined;
  // A replay does not search for the faults that the failure needs, so it shows them all if they are few.
  const faults = result.faults.length <= FAULTS_SHOWN_AT_MOST ? result.faults : [];
  const explain = (violation: RunViolation) =>
    diagnose(record?.trace ?? [], violation, faults, leaderRole, notationOf(scenario));
  const explained = wrong && explain(wrong);
  const argument = explained?.argument;
  if (inspectionFlagOf(options) !== undefined) {
    const [exportTo, coresTo] = [options.export, options.core].map((path) => path && resolve(path));
    const { stacks, node: nodes } = options;
    const wanted = { untilUs: untilUs ?? result.violations[0]?.atUs ?? null, nodes, stacks, exportTo, coresTo };
    const found = await inspectChosen(chosen, wanted, common);
    if (found === null) {
      warn(`✖ LOST  ${scenario.name}, seed ${seed}: the run that was to be inspected did not finish`);
      return exitCodeOf({ verdict: 'inconclusive', isUnreliable: !common.signal?.aborted });
    }
    printInspection(found, options);
  } else {
    const periods = shownPeriodsOf(scenario, result, options.grep !== undefined);
    // A check at the end of the run may report what happened long before.
    const momentUs = wrong?.kind === 'safety' ? argument?.at(-1)?.timeUs : undefined;
    const shown = around === 'violation' ? (wrong ?? result.violations[0]) : undefined;
    const stall = shown?.kind === 'liveness' ? stallStartOf(record?.trace ?? [], shown, leaderRole ?? null) : null;
    const part = stall ? partOf(result.violations, stall.timeUs, AFTER_STALL_US) : partOf(result.violations, momentUs);
    await present(record?.trace ?? [], scenario, part, options, periods);
  }
  const schedule = artifact?.schedule;
  const checked = resultOfSeed(scenario, result);
  const code = exitCodeOf(schedule === undefined ? checked : outcomeOfSchedule(result, checked));
  // Print nothing more if the trace was exported to standard output.
  if (options.trace === STANDARD_OUTPUT) return code;
  if (schedule !== undefined) {
    print(`\n${playedReport({ scenario, schedule, result }, painter, columns)}`);
    print(`\n${compareWithArtifact(artifact!, result)}`);
    return code;
  }
  const first = checked.evidence.firstFailure?.violation;
  // The whole timeline replaces the diagram, but it does not show the messages that repeat during a stall.
  const diagnosis = first?.kind === 'liveness' ? (explained ?? explain(first)) : null;
  const showsStacks = diagnosis !== null && hasStacks(scenario) && !options.stacks;
  const { stacks } =
    (showsStacks && (await inspectChosen(chosen, { untilUs: first!.atUs, stacks: true }, common))) || {};
  const windows = await inspectChosenWindows(chosen, first ? fileWindowsIn(record?.trace ?? [], first) : [], common);
  const detail = { waits: [], ...diagnosis, ...(stacks && { stacks }), windows };
  const failureOf = () => ({ ...detail, timeline: [], argument, decisive: null, artifact: null });
  print(`\n${defaultReport([checked], { painter, columns, quiet: true, failureOf })}`);
  if (artifact !== null) print(`\n${compareWithArtifact(artifact, result)}`);
  return code;
}

/** Prints the selected part of a run, or exports it if `--trace` is given. */
async function present(
  trace: readonly TraceRow[],
  setting: TraceSetting,
  part: TracePart,
  flags: ReplayFlags,
  periods: readonly ShownPeriod[] = [],
) {
  if (flags.trace !== undefined && flags.summary) {
    await writeFigures(flags.trace, figuresOf(trace, setting, { ...part, grep: flags.grep }));
    return;
  }
  if (flags.trace !== undefined) {
    await writeOutput(flags.trace, traceFormat(flags.traceFormat, flags.trace).write(trace, setting, part));
    if (flags.trace !== STANDARD_OUTPUT) print(`Wrote ${flags.trace}.`);
    return;
  }
  // A wrapped line would reach `grep` in fragments. A summary is prose, so it is always wrapped.
  const columns = process.stdout.isTTY || flags.summary ? columnsOf(process.stdout) : Number.POSITIVE_INFINITY;
  const layout = { painter: await createPainter(flags.color), columns };
  const options = { ...part, ...layout, grep: flags.grep, verbose: flags.verbose ?? false };
  const { leaderRole } = setting.protocol;
  const text = flags.summary
    ? formatSummary(trace, setting, options)
    : formatTimeline(trace, { ...options, periods, leaderRole, notation: notationOf(setting) });
  const isExample = isWorkedExample(setting);
  const showsState = flags.grep === undefined && (flags.summary || isExample);
  const logs = showsState ? logsAsText(trace, setting, part, columnsOf(process.stdout)) : [];
  const acceptors = showsState && isExample ? acceptorsAsText(trace, setting, part) : [];
  const state = [...logs, ...acceptors].join('\n');
  if (isExample && text === '' && state !== '') {
    print(state);
    return;
  }
  const grepHint = flags.grep === undefined ? '' : ' --grep takes literal text, not a regular expression.';
  print(text || `Nothing to show: no line of this run matches --until, --around, --node and --grep.${grepHint}`);
  if (state !== '') print(`\n${state}`);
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

/** Returns the first flag that asks for the state at a moment instead of the timeline. */
function inspectionFlagOf(flags: ReplayFlags): string | undefined {
  return (['stacks', 'export', 'core'] as const)
    .filter((name) => flags[name] !== undefined)
    .map((name) => `--${name}`)[0];
}

function checkInspection({ stacks, export: files, core }: ReplayFlags, scenario: Scenario): void {
  const plugin = loaderOf(scenario.protocol);
  if (stacks && !hasStacks(scenario))
    throw new UsageError("--stacks needs a protocol with 'main' or 'speaks: sockets'.");
  if (files !== undefined && plugin.files === 'never')
    throw new UsageError("--export needs a protocol with 'main' or 'run', because only programs have files.");
  if (core !== undefined && plugin.runsNativePrograms === undefined)
    throw new UsageError('--core needs a scenario with native programs.');
}

function printInspection(found: Inspection, { stacks, export: files, core }: ReplayFlags): void {
  if (found.problem !== null) throw new UsageError(found.problem);
  const parts = [stacks && formatStacks(found), files && formatExport(found, files), core && formatCores(found, core)];
  print(parts.filter(Boolean).join('\n\n'));
}

function checkFlags(file: string, flags: ReplayFlags): void {
  const { trace, traceFormat: format, summary, verbose, grep } = flags;
  const inspection = inspectionFlagOf(flags);
  if (flags.export === '' || flags.core === '') throw new UsageError('--export and --core take a directory.');
  if (inspection && isTraceFile(file))
    throw new UsageError(`${inspection} needs a scenario, because a trace has only events.`);
  if (inspection && (trace ?? summary ?? verbose ?? grep ?? flags.from ?? flags.around) !== undefined)
    throw new UsageError(
      `${inspection} replaces the timeline.`,
      'Choose the time and the nodes with --until and --node.',
    );
  if (summary && verbose) throw new UsageError('--summary and --verbose are mutually exclusive.');
  if (trace === undefined) {
    if (format !== undefined) throw new UsageError('--trace-format needs --trace FILE.');
    return;
  }
  if (verbose) throw new UsageError('--verbose does not apply to --trace.', 'Use --from, --until or --node.');
  if (grep !== undefined && !summary) {
    throw new UsageError('--grep applies to --trace only with --summary.', 'Use --from, --until or --node.');
  }
  if (traceFormat(format, trace).name !== 'svg' && summary)
    throw new UsageError(
      '--summary with --trace draws SVG figures.',
      'Use a file name that ends in .svg, or omit --summary.',
    );
  checkWritable([trace]);
}

/** Returns the time window to show for `--around`. */
function spanAround(
  around: 'violation' | number,
  violations: readonly RunViolation[],
  afterUs: number,
  untilUs = Number.POSITIVE_INFINITY,
) {
  const [first] = violations;
  if (around === 'violation' && first === undefined) {
    warn('The run has no violation, so the whole run is shown.');
    return {};
  }
  const moment = around === 'violation' ? first!.atUs : around;
  return { fromUs: Math.max(0, moment - BEFORE_US), untilUs: Math.min(untilUs, moment + afterUs) };
}

function refuseUnknownNode(name: string, { nodes, clients }: Scenario): void {
  const names = [
    ...nodes.map((node) => node.name),
    ...Array.from({ length: clients.from === undefined ? clients.count : 0 }, (_, index) => `c${index + 1}`),
  ];
  if (names.includes(name)) return;
  throw new UsageError(`Unknown node '${name}'.`, `Nodes and clients: ${names.join(', ')}.`);
}
