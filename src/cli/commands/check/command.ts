import { megabytes, share } from '../../../core/base/text/quantities.ts';
import { worstOf } from '../../../report/reporters/histories.ts';
import { checkHistories } from '../../../tools/check/node/index.ts';
import type { CheckOptions, CheckProgress } from '../../../tools/check/options.ts';
import { type ExitCode, exitCodeOf } from '../../exit-code.ts';
import type { GlobalFlags } from '../../flags/common-options.ts';
import { checkReportFiles } from '../../output/command-output.ts';
import { parseReporters } from '../../output/reporters.ts';
import { statusLine, warn } from '../../output/terminal.ts';
import { signals } from '../../signals.ts';
import { writeCheckReports } from './check-output.ts';

interface CheckFlags extends CheckOptions, GlobalFlags {
  readonly reporter?: readonly string[];
}

const REDRAW_EVERY_MS = 100;

/** `splitbrain check`: checks client histories from any source. */
export async function checkCommand(paths: readonly string[], flags: CheckFlags): Promise<ExitCode> {
  const reporters = parseReporters(flags.reporter ?? []);
  checkReportFiles(reporters);
  // The search is synchronous and blocks timers, so the progress callback draws the progress line itself.
  let drawnMs = performance.now();
  const onProgress = (progress: CheckProgress) => {
    if (performance.now() - drawnMs < REDRAW_EVERY_MS) return;
    drawnMs = performance.now();
    statusLine(progressLine(progress));
  };
  const withPicture = reporters.some(({ reporter }) => reporter.needsPlayer);
  const { reports, unreadable } = await checkHistories(paths, { ...flags, withPicture, onProgress, onWarning: warn });
  statusLine(null);
  // From here on, a signal does not end the process until the reports have been written.
  signals.listen();
  const isWritten = await writeCheckReports(reports, reporters, flags.color);
  return exitCodeOf({ verdict: worstOf(reports), isWritten, hasInvalidInput: unreadable > 0 });
}

/**
 * Formats the progress line, such as `reading 1.5 MB of 20.0 MB` or `checking linearizable · 3 of 5 keys · 12 % of the
 * budget`.
 */
export function progressLine(progress: CheckProgress): string {
  if (progress.phase === 'read') {
    return `reading ${megabytes(progress.bytes)}${progress.of === null ? '' : ` of ${megabytes(progress.of)}`}`;
  }
  if (progress.search === null) return `checking ${progress.condition}`;
  const { keys, decided, steps, budget } = progress.search;
  return `checking ${progress.condition} · ${decided} of ${keys} keys · ${share(Math.floor((100 * steps) / budget) / 100)} of the budget`;
}
