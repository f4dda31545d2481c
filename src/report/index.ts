export type { DescribedRow } from './counterexample/counterexample.js';
export { formatTimeline, type TimelineOptions } from './counterexample/format-timeline.js';
export { narrate, type Sentence, type Words } from './counterexample/narrate.js';
export type { TimelineRow, Tone } from './counterexample/timeline.js';
export { type Diagnosis, diagnose, keyEventsBetween } from './diagnosis/index.js';
export type { SliceRow } from './diagnosis/slice-row.js';
export type { FailureDetail } from './failure.js';
export { markSentence, sampleSentence } from './faults-in-words.js';
export { type ChalkStyles, chalkPainter, type Painter, plainPainter } from './painter.js';
export { jsonReport } from './reporters/json.js';
export {
  type JsonObject,
  type JsonReportOptions,
  type JsonValue,
  reportDocument,
  schemaVersion,
} from './reporters/json-report.js';
export { reporters } from './reporters/registry.js';
export type {
  CheckReport,
  PlayerAssets,
  ReportContext,
  Reporter,
  ReportLines,
  Summary,
} from './reporters/reporter.js';
export { quoted, reproduceCommand } from './reproduce.js';
export { defaultReport, type ReportOptions } from './terminal/default-report.js';
export { outageInWords } from './terminal/outages.js';
