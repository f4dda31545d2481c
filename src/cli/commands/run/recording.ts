import { withPlainIntegers } from '../../../core/models/exact-json.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { HISTORY_ONLY, type TraceWindow } from '../../../core/runner/recording/trace-window.ts';
import type { RunRecord } from '../../../core/runner/scenario-result.ts';
import { historyLine } from '../../../operations/store/formats/json-lines.ts';
import type { SweepOutcome } from '../../../operations/sweeps/run-scenarios.ts';
import type { TraceFormat } from '../../../report/traces/trace-format.ts';
import { attempt, writeOutput } from '../../output/outputs.ts';
import { warn } from '../../output/terminal.ts';

/** The flags that write the record of one seed to files. */
export interface RecordingFlags {
  readonly history?: string;
  readonly trace?: string;
  readonly traceFormat?: string;
}

/** An additional consumer of a single seed's record, with the flag that enabled the consumer. */
export interface RecordReader {
  readonly flag: string;
  read(record: RunRecord): void;
}

/** Refuses an unknown format before the run. */
export async function checkTraceFormat(flags: RecordingFlags): Promise<void> {
  if (flags.traceFormat === undefined) return;
  await traceFormatOf(flags);
  if (flags.trace === undefined) warn('note: --trace-format has no effect without --trace FILE.');
}

/** Returns the first flag that needs the record of a seed, or null if none does. */
export function recordingFlagOf({ history, trace }: RecordingFlags, reader?: RecordReader): string | null {
  if (history !== undefined) return '--history';
  return trace === undefined ? (reader?.flag ?? null) : '--trace';
}

/** Returns what a run must record. A trace can be a thousand times as large as the history, so it is kept only if it is read. */
export function recordNeededBy({ history, trace }: RecordingFlags, reader?: RecordReader): boolean | TraceWindow {
  if (trace !== undefined || reader !== undefined) return true;
  return history !== undefined && HISTORY_ONLY;
}

/** A record is that of one seed, so a flag that needs it is refused for any other number of runs. */
export function checkRecording(flag: string | null, runs: number): void {
  if (flag === null || runs === 1) return;
  throw new UsageError(`${flag} records one seed of one scenario, not ${runs} runs.`, 'Choose one with --seed N.');
}

/** Passes the record to its reader, and writes the files of `--history` and `--trace`. Returns true if both were written. */
export async function deliverRecord(
  { record, results }: SweepOutcome,
  flags: RecordingFlags,
  reader?: RecordReader,
): Promise<boolean> {
  if (record === null) return true;
  reader?.read(record);
  const { history, trace } = flags;
  const format = await traceFormatOf(flags);
  const chunks = () =>
    format.write(record.trace, results[0]!.scenario, {
      violations: [...results[0]!.runs][0]?.violations,
    });
  const lines = () => record.history.values().map(historyLine).map(withPlainIntegers);
  const isHistory = history === undefined || (await attempt(() => writeOutput(history, lines())));
  const isTrace = trace === undefined || (await attempt(() => writeOutput(trace, chunks())));
  return isHistory && isTrace;
}

async function traceFormatOf({ traceFormat: name, trace = '' }: RecordingFlags): Promise<TraceFormat> {
  return (await import('../../../operations/store/formats/trace-formats.ts')).traceFormat(name, trace);
}
