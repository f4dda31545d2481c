export { ColumnHistory } from './column-history.js';
export { knownNamesText } from './fields.js';
export type { ChooseTaker } from './model/first-events.js';
export { type EventSink, flatCasAdvice, OperationEvents } from './model/operation-events.js';
export {
  appendsToLists,
  areTransactions,
  hasOperations,
  haveKeysInValues,
  malformedOperation,
  mayReturn,
  misspeltOperation,
  recogniseModel,
} from './model/recognise.js';
export { UsedValues } from './model/used-values.js';
export type { HistoryFile } from './normalise/normaliser.js';
export { compareInstants } from './normalise/times.js';
export type { EventTaker, Instant, ParsedEvent } from './parsed-event.js';
export { HistoryProblem } from './problem.js';
export { HistoryReader } from './reader.js';
export { EdnReader } from './records/edn.js';
export type { HistoryFormat } from './records/record-source.js';
export type { HistoryWarning } from './warnings.js';
