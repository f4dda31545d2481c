import { type CompareOptions, compare } from '../../../tools/compare/node/index.js';
import { comparisonReport } from '../../../tools/compare/report/report.js';
import { type ExitCode, exitCodeOf } from '../../exit-code.js';
import { commonOptions, type GlobalFlags } from '../../flags/common-options.js';
import { commandReporters, writeCommandReport } from '../../output/command-output.js';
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
