import { playerPage } from '../../../operations/load/player.ts';
import type { CheckReport } from '../../../report/index.ts';
import { writeReports } from '../../output/command-output.ts';
import { createPainter } from '../../output/painter.ts';
import type { ReporterChoice } from '../../output/reporters.ts';
import { warn } from '../../output/terminal.ts';

/** Writes the reports of `check`. Returns true if every report was written. */
export async function writeCheckReports(
  reports: readonly CheckReport[],
  choices: readonly ReporterChoice[],
  color: boolean | undefined,
): Promise<boolean> {
  return writeReports(
    choices,
    await createPainter(color),
    ({ reporter }, layout) =>
      reporter.histories(reports, { ...layout, page: reporter.needsPlayer ? playerPage() : '' }),
    ({ file, reporter }) =>
      file !== null && warn(`Wrote ${file}.${reporter.needsPlayer ? ' Open it in a browser.' : ''}`),
  );
}
