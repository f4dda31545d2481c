import { playerPage } from '../../../operations/load/player.js';
import type { CheckReport } from '../../../report/index.js';
import { writeReports } from '../../output/command-output.js';
import { createPainter } from '../../output/painter.js';
import type { ReporterChoice } from '../../output/reporters.js';
import { warn } from '../../output/terminal.js';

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
