import { parseDuration, parseMoment } from '../../node/duration.js';
import type { Artifact } from '../../node/files/artifact.js';
import { readText } from '../../node/files/text-file.js';
import { type ReplayOptions, recordRun } from '../../node/replay.js';
import { UsageError } from '../../options/usage-error.js';
import { notationOf } from '../../report/counterexample/notation.js';
import { playedReport } from '../../report/explored.js';
import { defaultReport, diagnose, formatTimeline } from '../../report/index.js';
import type { Painter } from '../../report/painter.js';
import type { RunResult, TraceRow } from '../../runner/result.js';
import { resultOfSeed } from '../../runner/sweep.js';
import type { Scenario } from '../../scenario/scenario.js';
import { version } from '../../version.js';
import { commonOptions, type GlobalFlags } from '../common-options.js';
import { codeOf, type ExitCode, exitCode } from '../exit-code.js';
import { elapsed, whileShown } from '../sweep/progress.js';
import { createPainter } from '../terminal/painter.js';
import { columnsOf, print, warn } from '../terminal/terminal.js';

interface ReplayFlags extends ReplayOptions, GlobalFlags {
  readonly until?: string;
  readonly around?: string;
  readonly node?: readonly string[];
  readonly grep?: string;
  readonly verbose?: true;
}

/** The time window that `--around` shows. The window is long enough to include an election and its outcome. */
const BEFORE_US = 500_000;
const AFTER_US = 100_000;

/** `splitbrain replay`: prints the timeline and verdict of one seed. The verdict determines the exit code. */
export async function replayCommand(file: string, options: ReplayFlags): Promise<ExitCode> {
  const untilUs = options.until === undefined ? undefined : parseDuration(options.until, '--until');
  const around = options.around === undefined ? null : parseMoment(options.around, '--around');
  const painter = await createPainter(options.color);
  if (/\.ndjson$/i.test(file)) return replayTrace(file, options, painter);
  const work = recordRun(file, await commonOptions(options), ({ subject }) => {
    for (const name of options.node ?? []) refuseUnknownNode(name, subject.scenario);
  });
  const { subject, seed, artifact, ran, stopped, lost } = await whileShown((ms) => `running · ${elapsed(ms)}`, work);
  const { scenario } = subject;
  if (ran === null) {
    const why = lost ?? (stopped === 'budget' ? 'the time budget ran out' : 'interrupted');
    warn(`✖ LOST  ${scenario.name}, seed ${seed}: ${why}`);
    return lost === null ? exitCode.inconclusive : exitCode.internal;
  }
  const { result, record } = ran;
  const columns = columnsOf(process.stdout);
  const { node: nodes, grep, verbose = false } = options;
  const { violations } = result;
  const { leaderRole } = scenario.protocol;
  const span = { untilUs, ...(around === null ? {} : spanAround(around, result, untilUs)) };
  const shown = {
    painter,
    columns,
    leaderRole,
    notation: notationOf(scenario),
    verbose,
    nodes,
    grep,
    ...span,
    violations,
  };
  const timeline = formatTimeline(record?.trace ?? [], shown);
  print(
    timeline === '' ? 'Nothing to show: no line of this run matches --until, --around, --node and --grep.' : timeline,
  );
  const schedule = artifact?.schedule;
  if (schedule !== undefined) {
    print(`\n${playedReport({ scenario, schedule, result }, painter, columns)}`);
    print(`\n${compareWith(artifact!, result)}`);
    return codeOf(result.verdict);
  }
  const checked = resultOfSeed(scenario, result);
  const first = checked.evidence.firstFailure?.violation;
  // The timeline above replaces the diagram, but it does not show the messages that repeat during a stall.
  const diagnosis = first?.kind === 'liveness' ? diagnose(record?.trace ?? [], first, [], leaderRole) : null;
  const failureOf = () => diagnosis && { ...diagnosis, timeline: [], decisive: null, artifact: null };
  print(`\n${defaultReport([checked], { painter, columns, quiet: true, failureOf })}`);
  if (artifact !== null) print(`\n${compareWith(artifact, result)}`);
  return codeOf(checked.verdict);
}

/** Prints a file written by `--trace`. A run in real time cannot be repeated from its seed. */
function replayTrace(file: string, { until, node: nodes, grep, verbose: all }: ReplayFlags, painter: Painter) {
  const untilUs = until === undefined ? undefined : parseDuration(until, '--until');
  const trace = rowsOf(file);
  const [leaderRole, verbose] = [null, all ?? false];
  print(
    formatTimeline(trace, { painter, columns: columnsOf(process.stdout), leaderRole, verbose, nodes, grep, untilUs }),
  );
  return exitCode.pass;
}

function rowsOf(file: string): readonly TraceRow[] {
  const lines = readText(file)
    .split('\n')
    .filter((line) => line.trim() !== '');
  return lines.map((line, index) => {
    try {
      const row: unknown = JSON.parse(line);
      if (typeof (row as TraceRow | null)?.timeUs === 'number') return row as TraceRow;
    } catch {
      // The error is reported below.
    }
    throw new UsageError(
      `${file}, line ${index + 1}, is not a trace event.`,
      'Such files are written by run --trace FILE.',
    );
  });
}

/** Returns the time window to show for `--around`. */
function spanAround(around: 'violation' | number, { violations }: RunResult, untilUs = Number.POSITIVE_INFINITY) {
  const [first] = violations;
  if (around === 'violation' && first === undefined) {
    warn('The run has no violation, so all of it is shown.');
    return {};
  }
  const moment = around === 'violation' ? first!.atUs : around;
  return { fromUs: Math.max(0, moment - BEFORE_US), untilUs: Math.min(untilUs, moment + AFTER_US) };
}

/** Reports whether this build reproduces the artifact's run, and if not, whether the seed still fails. */
function compareWith({ tool, hash, violation }: Artifact, result: RunResult): string {
  const found = result.violations.filter(({ expected }) => !expected).map(({ property }) => property);
  if (result.hash === hash) {
    const same = `This run matches the artifact: hash ${hash}.`;
    const isGone = violation !== null && !found.includes(violation.property);
    return isGone ? `${same} However, it no longer violates ${violation.property}.` : same;
  }
  const builds = tool.version === version ? `this build of ${version}` : `${version} instead of ${tool.version}`;
  const differs = `This run differs from the artifact: with ${builds} the hash is ${result.hash}, not ${hash}.`;
  if (violation !== null && found.includes(violation.property))
    return `${differs} It still violates ${violation.property}.`;
  if (found.length > 0) return `${differs} It now violates ${found.join(', ')} instead of ${violation?.property}.`;
  return `${differs} This seed no longer fails, but other seeds might.`;
}

function refuseUnknownNode(name: string, { nodes, clients }: Scenario): void {
  const names = [
    ...nodes.map((node) => node.name),
    ...Array.from({ length: clients.count }, (_, index) => `c${index + 1}`),
  ];
  if (names.includes(name)) return;
  throw new UsageError(`Unknown node '${name}'.`, `Nodes and clients: ${names.join(', ')}.`);
}
