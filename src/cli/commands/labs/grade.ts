import { forStoring } from '../../../core/base/text/commands.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { type Painter, plainPainter } from '../../../report/painter.ts';
import { usual } from '../../../report/reporters/default-text.ts';
import { type GradeOptions, grade } from '../../../tools/labs/node/grade.ts';
import { gradeFormats, gradescopeResults } from '../../../tools/labs/report/formats.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { commonOptions, type GlobalFlags } from '../../flags/common-options.ts';
import { attempt, checkWritable, STANDARD_OUTPUT, writeOutput } from '../../output/outputs.ts';
import { elapsed, whileShown } from '../../output/progress.ts';
import { warn } from '../../output/terminal.ts';

type GradeFlags = GradeOptions & GlobalFlags & { readonly reporter?: readonly string[] };

type GradeReport = Awaited<ReturnType<typeof grade>>;

/** A reporter and its destination. */
interface Output {
  readonly name: string;
  readonly file: string;
}

/**
 * `splitbrain grade`: grades lab submissions. After Ctrl-C, the submissions that have already been graded are still
 * reported.
 */
export async function gradeCommand(folders: readonly string[], flags: GradeFlags): Promise<ExitCode> {
  const outputs = outputsOf(flags.reporter ?? [], folders.length);
  checkWritable(outputs.map(({ file }) => file));
  const options = await commonOptions(flags);
  await writeUngraded(outputs, 'Grading was stopped before it finished, perhaps because it ran out of time or memory.');
  const report = await gradeWithProgress(folders, {
    ...options,
    outputDir: flags.outputDir ?? 'splitbrain-failures',
  }).catch(async (error) => {
    await writeUngraded(outputs, error.message);
    throw error;
  });
  const isWritten = await writeReports(report, outputs, options.painter);
  if (report.ungraded.length > 0) warn(`Not graded: ${report.ungraded.join(', ')}`);
  if (!isWritten || (report.ungraded.length > 0 && !options.signal?.aborted)) return exitCode.internal;
  return report.submissions.every(({ points, maxPoints }) => points === maxPoints) ? exitCode.pass : exitCode.fail;
}

/** Without a result file, Gradescope says only that the autograder failed. It may kill this process at any time. */
async function writeUngraded(outputs: readonly Output[], why: string): Promise<void> {
  const results = outputs.find(({ name, file }) => name === 'gradescope' && file !== STANDARD_OUTPUT);
  if (results !== undefined)
    await attempt(() => writeOutput(results.file, [gradescopeResults(0, `Not graded: ${why}`)]));
}

function gradeWithProgress(folders: readonly string[], options: GradeOptions): Promise<GradeReport> {
  let progress = '';
  const work = grade(folders, {
    ...options,
    onProgress: ({ done, total }) => {
      progress = ` · ${done} of ${total} scenarios`;
    },
  });
  return whileShown((ms) => `grading${progress} · ${elapsed(ms)}`, work);
}

/** Returns true if every report was written. */
async function writeReports(report: GradeReport, outputs: readonly Output[], painter: Painter): Promise<boolean> {
  let isWritten = true;
  for (const { name, file } of outputs) {
    const format = () => gradeFormats[name]!(report, file === STANDARD_OUTPUT ? painter : plainPainter);
    const text = name === usual.name && file === STANDARD_OUTPUT ? format() : forStoring(format);
    if (text !== null && !(await attempt(() => writeOutput(file, [text])))) isWritten = false;
  }
  return isWritten;
}

/**
 * Parses `--reporter NAME[=FILE]`. The terminal report is printed unless a different report is written to standard
 * output.
 */
function outputsOf(reporters: readonly string[], submissions: number): readonly Output[] {
  const outputs = reporters.map((given) => {
    const [name = '', ...rest] = given.split('=');
    if (!Object.hasOwn(gradeFormats, name))
      throw new UsageError(`grade has no reporter '${name}'.`, `Reporters: ${Object.keys(gradeFormats).join(', ')}.`);
    if (name === 'gradescope' && submissions > 1)
      throw new UsageError('The gradescope reporter takes one submission.', 'For a class, use --reporter csv=FILE.');
    return { name, file: rest.join('=') || STANDARD_OUTPUT };
  });
  const isPrinted = outputs.some(({ file }) => file === STANDARD_OUTPUT);
  return isPrinted ? outputs : [...outputs, { name: usual.name, file: STANDARD_OUTPUT }];
}
