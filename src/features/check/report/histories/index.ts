export {
  type CheckedHistory,
  type CheckVerdict,
  type HistoryCounts,
  shownEvents,
} from './checked-history.js';
export { type HistoryReportOptions, historyReport } from './default-report.js';
export { Excerpt } from './excerpt.js';
export { historyDocument } from './json-report.js';
export { type HistoryPicture, pictureOf } from './picture.js';
