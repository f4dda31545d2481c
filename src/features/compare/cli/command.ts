import { commandReporters, writeCommandReport } from '../../../cli-kit/command-output.js';
import { commonOptions, type GlobalFlags } from '../../../cli-kit/common-options.js';
import { type ExitCode, exitCodeOf } from '../../../cli-kit/exit-code.js';
import { type CompareOptions, compare } from '../node/index.js';
import { comparisonReport } from '../report/report.js';
import { tolerancesOf } from './baseline.js';

interface CompareFlags extends CompareOptions, GlobalFlags {
  readonly reporter?: readonly string[];
}

/** `splitbrain compare`: compares a report with a baseline, and fails if there is a regression. */
export async function compareCommand(baseline: string, current: string, flags: CompareFlags): Promise<ExitCode> {
  const reporters = commandReporters(flags.reporter, { hasPage: true });
  const options = await commonOptions(flags);
  const { text: _text, ...comparison } = await compare(baseline, current, {
    ...options,
    tolerance: await tolerancesOf(flags),
  });
  const isReported = await writeCommandReport(comparisonReport(comparison), reporters, options.painter);
  return exitCodeOf({ verdict: comparison.verdict, isWritten: isReported });
}
