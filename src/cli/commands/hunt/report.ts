import type { CommandReport } from '../../../report/reporters/command-report.ts';
import type { HuntResult } from '../../../tools/hunt/generate/result.ts';
import { huntReport } from '../../../tools/hunt/report.ts';
import type { PageOptions } from './page.ts';

/** The report of a hunt, including the HTML page, which reads the saved scenarios. */
export function huntReportWithPage(result: HuntResult, options: PageOptions): CommandReport {
  return { ...huntReport(result), huntPage: async () => (await import('./page.ts')).huntPage(result, options) };
}
