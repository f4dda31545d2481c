import type { CommandReport } from '../../../report/reporters/command-report.js';
import type { HuntResult } from '../../../tools/hunt/generate/result.js';
import { huntReport } from '../../../tools/hunt/report.js';
import type { PageOptions } from './page.js';

/** The report of a hunt, including the HTML page, which reads the saved scenarios. */
export function huntReportWithPage(result: HuntResult, options: PageOptions): CommandReport {
  return { ...huntReport(result), huntPage: async () => (await import('./page.js')).huntPage(result, options) };
}
