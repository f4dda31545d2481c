import { megabytes, share } from '../../../core/base/text/quantities.js';
import { worstOf } from '../../../report/reporters/histories.js';
import { checkHistories } from '../../../tools/check/node/index.js';
import type { CheckOptions, CheckProgress } from '../../../tools/check/options.js';
import { type ExitCode, exitCodeOf } from '../../exit-code.js';
import type { GlobalFlags } from '../../flags/common-options.js';
import { checkReportFiles } from '../../output/command-output.js';
import { parseReporters } from '../../output/reporters.js';
import { statusLine, warn } from '../../output/terminal.js';
import { signals } from '../../signals.js';
import { writeCheckReports } from './check-output.js';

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
