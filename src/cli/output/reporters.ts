import { nearest } from '../../core/base/text/nearest.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import { type Reporter, reporters } from '../../report/index.ts';
import { type Destination, STANDARD_OUTPUT } from './outputs.ts';

/** A reporter and its destination, from one `--reporter` option. */
export interface ReporterChoice extends Destination {
  readonly reporter: Reporter;
}

/**
 * Parses the `--reporter` options. At most one reporter may write to standard output, and the default report goes there
 * if none does. Reporters for a detected CI service are added on standard error.
 * @param environment the environment variables used to detect a CI service
 * @param isTaken true if standard output is already in use, which sends the default report to standard error
 */
export function parseReporters(
  texts: readonly string[],
  environment: Readonly<Record<string, string | undefined>> = {},
  isTaken = false,
): readonly ReporterChoice[] {
  const choices = texts.map(parseReporter);
  const toStandardOutput = choices.filter(({ file }) => file === null);
  if (isTaken && toStandardOutput.length > 0) {
    throw new UsageError(
      `The ${toStandardOutput[0]!.reporter.name} report and a trace or history cannot both use standard output.`,
      'Write one of them to a file.',
    );
  }
  if (toStandardOutput.length > 1) {
    const { name, extension } = toStandardOutput[1]!.reporter;
    throw new UsageError(
      `Only one reporter can write to standard output, not ${toStandardOutput.map(({ reporter }) => reporter.name).join(' and ')}.`,
      `Write the others to files: --reporter ${name}=out.${extension}`,
    );
  }
  const usual = { reporter: reporters[0]!, stream: isTaken ? 'error' : 'output', file: null } as const;
  const all = toStandardOutput.length === 1 ? choices : [usual, ...choices];
  const added = reporters.filter(
    (reporter) =>
      reporter.addedBy !== undefined &&
      environment[reporter.addedBy] === 'true' &&
      !all.some((choice) => choice.reporter === reporter),
  );
  return [...all, ...added.map((reporter) => ({ reporter, stream: 'error', file: null }) as const)];
}

function parseReporter(text: string): ReporterChoice {
  const [name = '', ...rest] = text.split('=');
  const file = rest.join('=');
  const reporter = reporters.find((candidate) => candidate.name === name);
  if (reporter === undefined) {
    const names = reporters.map((each) => each.name);
    const meant = nearest(name, names);
    throw new UsageError(
      `Unknown reporter '${name}'.`,
      meant === null ? `Reporters: ${names.join(', ')}.` : `Did you mean '${meant}'?`,
    );
  }
  if (rest.length > 0 && file === '')
    throw new UsageError(
      `--reporter ${text} is missing a file name.`,
      `For example: ${name}=out.${reporter.extension}`,
    );
  if (rest.length === 0 && reporter.needsPlayer && process.stdout.isTTY)
    throw new UsageError(
      `--reporter ${name} writes a page for a browser, so it needs a file.`,
      `For example: --reporter ${name}=report.${reporter.extension}`,
    );
  return { reporter, stream: 'output', file: file === '' || file === STANDARD_OUTPUT ? null : file };
}
