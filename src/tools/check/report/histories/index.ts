export type { HistoryPicture } from '../../../../report/page/history-picture.ts';
export { type CheckedHistory, type HistoryCounts, shownEvents } from './checked-history.ts';
export { historyReport } from './default-report.ts';
export { Excerpt } from './excerpt.ts';
export { historyDocument } from './json-report.ts';
export { pictureOf } from './picture.ts';
