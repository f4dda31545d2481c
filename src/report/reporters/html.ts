import { pageOf } from '../page/opening.ts';
import { sweepPage } from '../page/sweep-page.ts';
import { plainPainter } from '../painter.ts';
import { printable } from '../terminal/text.ts';
import { worstOf } from './histories.ts';
import type { CheckContext, CheckReport, Reporter } from './reporter.ts';

export const html: Reporter = {
  name: 'html',
  about: 'An HTML page that can replay each failing seed.',
  extension: 'html',
  needsRuns: true,
  needsPlayer: true,
  needsCounterexamples: true,
  report: (results, context) => [pageOf(context.player!.page, { sweep: sweepPage(results, context) })],
  histories: historiesPage,
  command: (report, { page, huntPage }) =>
    pageOf(page!, huntPage ? { hunt: huntPage } : { comparison: report.page!() }),
};

const COLUMNS = { wide: 100, narrow: 46 };

/** Renders each history as a diagram above its text report. */
function historiesPage(reports: readonly CheckReport[], { page }: CheckContext): string {
  const histories = reports.map((report) => {
    const { file, model, picture = null } = report;
    const textAt = (columns: number) => report.text({ painter: plainPainter, columns });
    const [text, narrowText] = [textAt(COLUMNS.wide), textAt(COLUMNS.narrow)];
    return { file: printable(file), model, verdict: worstOf([report]), text, narrowText, picture };
  });
  return pageOf(page, { histories });
}
