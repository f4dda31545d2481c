import { HistoryProblem } from '../../../../core/histories/problem.ts';
import { CsvRecords } from './csv.ts';
import { csvHeaderOf } from './csv-header.ts';
import { EdnReader } from './edn.ts';
import { parseJsonRecord } from './json.ts';
import { parseLogLine, resemblesEvent } from './log-line.ts';
import type { HistoryFormat, RecordSource, RecordTaker } from './record-source.ts';
import { TextRecords } from './text-records.ts';

/** The format is chosen from this much of a file. */
export const FORMAT_WITHIN_CHARACTERS = 2 ** 16;

/** Blank space, comments, and the brackets of a list around the records. */
const BEFORE_FIRST_RECORD = /^(?:[\s,[\]()]+|(?:;|\/\/|#\s).*)*/;

const EXPECTED =
  'expected a history: JSON ({"process":0,"type":"invoke","f":"read",…}), EDN ({:process 0, :type :invoke, …}), CSV with a header (process,type,f,value or client,op,value,start,end) or lines of a log (0 :invoke :read nil)';

interface Format {
  readonly name: HistoryFormat;
  open(taker: RecordTaker): RecordSource;
}

const json: Format = {
  name: 'ndjson',
  open: (taker) => new TextRecords(taker, (text) => parseJsonRecord(text, taker.fields)),
};

const edn: Format = { name: 'edn', open: (taker) => new TextRecords(taker, (text) => new EdnReader(text).readMap()) };

const log: Format = {
  name: 'log',
  open(taker) {
    const parse = (text: string, line: number) => {
      const fields = parseLogLine(text);
      const doubt = 'This line was ignored. If it is an event, write it like `0 :invoke :write 3`.';
      if (fields === null && resemblesEvent(text)) taker.warnings.addDoubt('no-event', line, doubt);
      return fields;
    };
    return new TextRecords(taker, parse, { byLine: true });
  },
};

/**
 * Returns null if the text has no record.
 *
 * @throws HistoryProblem if the first record is in none of the formats
 */
export function formatOf(start: string): Format | null {
  const header = csvHeaderOf(start.slice(0, FORMAT_WITHIN_CHARACTERS));
  if (header !== null) return { name: 'csv', open: (taker) => new CsvRecords(header, taker) };
  const [skipped] = BEFORE_FIRST_RECORD.exec(start)!;
  const rest = start.slice(skipped.length);
  if (rest === '') return null;
  if (/^\{\s*"/.test(rest)) return json;
  if (/^[{#]/.test(rest)) return edn;
  const [firstLine = ''] = rest.split('\n', 1);
  if (resemblesLog(firstLine)) return log;
  throw new HistoryProblem(skipped.split('\n').length, EXPECTED, firstLine);
}

function resemblesLog(line: string): boolean {
  return /\b(INFO|WARN|DEBUG)\b|(^|\s)(\d+|:[\w-]+)\s+:(invoke|ok|fail|info)\s+:\S/.test(line);
}
