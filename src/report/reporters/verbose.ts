import { textFor, usual } from './default-text.ts';
import type { Reporter } from './reporter.ts';

export const verbose: Reporter = {
  name: 'verbose',
  about: 'A terminal report with every check and metric of every scenario, histograms and the injected faults.',
  extension: 'txt',
  isForPeople: true,
  needsCounterexamples: true,
  needsRuns: true,
  report: (results, context) => [textFor(results, context, true)],
  command: (report, layout) => report.text({ ...layout, verbose: true }),
  histories: usual.histories,
};
