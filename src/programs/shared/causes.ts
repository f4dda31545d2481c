// Finds the cause of a failure in the last lines that a program has written.
import { causeOf, RUNTIME_FRAME, topFrameIn } from '../../core/base/text/causes.ts';
import { goroutinesIn, pythonFrameOf } from './printed-stacks.ts';

/** The start of a log line, up to its time of day. */
const TIMESTAMP = /^.{0,40}?\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-]\d\d:?\d\d| UTC)?["\]]*\s*/;
const ERROR = /\b(error|err|fatal|ftl|panic|crit|critical|assertion|fail|failed|exception)\b/i;
/** A server may log this many lines between an error and its exit. */
const FAREWELL_LINES = 3;

/** How a program ended, without its log. */
export interface Ending {
  /** Such as `exited with code 1`. */
  readonly text: string;
  /** Whether the program chose to exit, so that its last line probably gives the reason. */
  readonly isExit: boolean;
  /** The innermost frame of the program's own code, if the host knows it. */
  readonly frame?: string | undefined;
}

/** @param log the last lines that the program wrote, or its panic report */
export function causeOfEnding({ text, isExit, frame }: Ending, log: readonly string[]): string {
  const report = reportIn(log);
  if (report !== null) return causeOf('', ...report);
  const last = log.slice(-1 - FAREWELL_LINES).map((line) => line.replace(TIMESTAMP, ''));
  const error = last.findLast((line) => ERROR.test(line));
  const lines = new Set([error, isExit ? last.at(-1) : undefined]);
  return causeOf(text, [...lines].filter(Boolean).join(' … '), frame);
}

type Report = readonly [message: string, frame: string | undefined] | null;

/** Finds a runtime's report of a fatal error. */
export function reportIn(log: readonly string[]): Report {
  return goPanicIn(log) ?? tracebackIn(log) ?? rustPanicIn(log) ?? uncaughtErrorIn(log);
}

function goPanicIn(log: readonly string[]): Report {
  if (!/^(panic|fatal error): /.test(log[0] ?? '')) return null;
  return [log[0]!, goroutinesIn(log)[0]?.frames.find((frame) => !RUNTIME_FRAME.test(frame))];
}

/** Python prints the innermost frame last, and then the exception. */
function tracebackIn(log: readonly string[]): Report {
  const at = log.findLastIndex((line) => pythonFrameOf(line) !== null);
  const message = log.findIndex((line, index) => index > at && /^\S/.test(line));
  return at < 0 || message < 0 || !isNearEnd(log, message) ? null : [log[message]!, pythonFrameOf(log[at]!)!];
}

function rustPanicIn(log: readonly string[]): Report {
  const at = log.findLastIndex((line) => /^thread '.*panicked at \S+:$/.test(line));
  return at < 0 ? null : [`panic: ${log[at + 1] ?? ''}`, log[at]!.split(' ').at(-1)!.slice(0, -1)];
}

/** Node.js and Java print an error, its frames, and then perhaps its fields. */
function uncaughtErrorIn(log: readonly string[]): Report {
  const isFrame = (line: string) => /^\s+at \S/.test(line);
  const end = log.findLastIndex(isFrame);
  const start = log.findLastIndex((line, index) => index < end && /^\S*(Error|Exception)\b|^Caused by: /.test(line));
  return start < 0 || !isNearEnd(log, end) ? null : [log[start]!, topFrameIn(log.slice(start))];
}

/** An error that the program logged and survived is not the cause of its end. */
function isNearEnd(log: readonly string[], index: number): boolean {
  return log.slice(index + 1).filter((line) => /^\S/.test(line)).length <= FAREWELL_LINES;
}
