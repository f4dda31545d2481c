export type { HistoryPicture } from '../../../../report/page/history-picture.js';
export { type CheckedHistory, type HistoryCounts, shownEvents } from './checked-history.js';
export { historyReport } from './default-report.js';
export { Excerpt } from './excerpt.js';
export { historyDocument } from './json-report.js';
export { pictureOf } from './picture.js';
