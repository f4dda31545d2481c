import { version } from '../../core/base/version.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import { replacedBy } from '../../io/input-guard.ts';
import { type Painter, plainPainter, reporters } from '../../report/index.ts';
import type { CommandReport } from '../../report/reporters/command-report.ts';
import { json } from '../../report/reporters/json.ts';
import type { CheckContext, Reporter } from '../../report/reporters/reporter.ts';
import { inRepository } from '../in-repository.ts';
import { attempt, checkWritable, sinkFor } from './outputs.ts';
import { parseReporters, type ReporterChoice } from './reporters.ts';
import { buildFor, columnsOf, forStream, warn } from './terminal.ts';

/**
 * Parses the `--reporter` flags of a command that is not a sweep.
 *
 * @param options `hasPage`: the command has an HTML report; `merged`: the reports that it merges
 * @throws UsageError if a reporter supports only sweeps, or its file cannot be written
 */
export function commandReporters(
  flags: readonly string[] = [],
  { hasPage = false, merged = [] as readonly string[] } = {},
): readonly ReporterChoice[] {
  const choices = parseReporters(flags);
  const isSupported = ({ command, needsPlayer }: Reporter) => command !== undefined && (hasPage || !needsPlayer);
  const unsupported = choices.find(({ reporter }) => !isSupported(reporter));
  if (unsupported !== undefined) {
    const names = reporters.filter(isSupported).map(({ name }) => name);
    throw new UsageError(`This command has no ${unsupported.reporter.name} report.`, `Reporters: ${names.join(', ')}.`);
  }
  checkReportFiles(choices, merged);
  return choices;
}

/**
 * Applies `checkWritable` to the files of the reporters.
 *
 * @param merged the reports that the command merges. The JSON report contains them, so it may replace one.
 * @param renewals the files that renew the project's baseline
 */
export function checkReportFiles(
  choices: readonly ReporterChoice[],
  merged: readonly string[] = [],
  renewals: readonly string[] = [],
): void {
  const filesOf = (some: readonly ReporterChoice[]) => some.flatMap(({ file }) => file ?? []);
  const complete = filesOf(choices.filter(({ reporter }) => reporter === json));
  const updates = complete.filter((file) => replacedBy(file, merged) !== undefined);
  checkWritable(filesOf(choices), [...updates, ...renewals]);
}

/** Returns whether every report was written. */
export async function writeCommandReport(
  report: CommandReport,
  choices: readonly ReporterChoice[],
  painter: Painter,
): Promise<boolean> {
  const needsPage = choices.some(({ reporter }) => reporter.needsPlayer);
  const page = needsPage ? (await import('../../operations/load/player.ts')).playerPage() : '';
  const huntPage = needsPage ? await report.huntPage?.() : undefined;
  return writeReports(
    choices,
    painter,
    ({ reporter }, layout) => reporter.command!(report, { ...layout, version, page, huntPage }),
    ({ reporter, file }) => {
      if (reporter.needsPlayer && file !== null) warn(`Wrote ${file}. Open it in a browser.`);
    },
  );
}

/**
 * Writes one report per reporter. Reports in files are 80 columns wide and have no colours. Returns whether all reports
 * were written.
 */
export async function writeReports(
  choices: readonly ReporterChoice[],
  painter: Painter,
  format: (choice: ReporterChoice, layout: Omit<CheckContext, 'page'>) => string,
  onWritten?: (choice: ReporterChoice) => void,
): Promise<boolean> {
  let isComplete = true;
  for (const choice of choices) {
    const isFile = choice.file !== null;
    const layout = isFile ? { painter: plainPainter, columns: 80 } : { painter, columns: columnsOf(process.stdout) };
    const text = buildFor(choice.reporter, choice.file, () => format(choice, { ...layout, pathOf: inRepository }));
    const isWritten = await attempt(async () => {
      const sink = sinkFor(choice);
      await sink.write(isFile ? text : forStream(text, choice.reporter));
      sink.close();
    });
    if (isWritten) onWritten?.(choice);
    else isComplete = false;
  }
  return isComplete;
}
