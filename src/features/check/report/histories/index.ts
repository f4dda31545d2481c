export { type CheckedHistory, type HistoryCounts, shownEvents } from './checked-history.js';
export { historyReport } from './default-report.js';
export { Excerpt } from './excerpt.js';
export { historyDocument } from './json-report.js';
export { type HistoryPicture, pictureOf } from './picture.js';
