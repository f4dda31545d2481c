import { type CompareOptions, compare } from '../../../tools/compare/node/index.ts';
import { comparisonReport } from '../../../tools/compare/report/report.ts';
import { type ExitCode, exitCodeOf } from '../../exit-code.ts';
import { commonOptions, type GlobalFlags } from '../../flags/common-options.ts';
import { commandReporters, writeCommandReport } from '../../output/command-output.ts';
import { tolerancesOf } from './baseline.ts';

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
