import { worstVerdict } from '../../core/verdicts/verdicts.ts';
import { type ValidateOptions, validate } from '../../operations/validate.ts';
import { validationReport } from '../../report/validation.ts';
import { type ExitCode, exitCodeOf } from '../exit-code.ts';
import type { GlobalFlags } from '../flags/common-options.ts';
import { createPainter } from '../output/painter.ts';
import { columnsOf, print, warn } from '../output/terminal.ts';
import { scenariosOf } from '../project.ts';

interface ValidateFlags extends ValidateOptions, GlobalFlags {
  readonly reporter?: readonly string[];
  readonly quiet?: true;
}

/** `splitbrain validate`: reports every problem in every scenario file, without running the scenarios. */
export async function validateCommand(args: readonly string[], flags: ValidateFlags): Promise<ExitCode> {
  // The reporters import the whole simulator, which would make a plain `validate` a third slower.
  const output = flags.reporter?.length ? await import('../output/command-output.ts') : null;
  const reporters = output?.commandReporters(flags.reporter) ?? [];
  const painter = await createPainter(flags.color);
  const result = await validate(await scenariosOf(args, flags), { ...flags, painter, onWarning: warn });
  const report = validationReport(result, flags.quiet ?? false);
  const text = output === null ? report.text({ painter, columns: columnsOf(process.stdout) }).trimEnd() : '';
  if (text !== '') print(text);
  const isReported = (await output?.writeCommandReport(report, reporters, painter)) ?? true;
  const { files, unmatched } = result;
  return exitCodeOf({
    verdict: files.length === 0 ? null : worstVerdict(files.map(({ verdict }) => verdict)),
    isWritten: isReported,
    hasInvalidInput: files.some(({ errors }) => errors.length > 0),
    hasUnmatched: unmatched.length > 0,
  });
}
