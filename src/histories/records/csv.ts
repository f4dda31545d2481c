import { CsvError, parse } from 'csv-parse/sync';
import { entryOf } from '../../collections/maps.js';
import type { Json } from '../../models/model.js';
import type { FieldName, Fields } from '../fields.js';
import { refuseDeep } from '../limits.js';
import { HistoryProblem } from '../problem.js';
import { type CsvHeader, csvOptions, LINE_END } from './csv-header.js';
import { DecimalMarks } from './decimal-marks.js';
import { EdnReader } from './edn.js';
import type { Place, RecordSource, RecordTaker } from './record-source.js';

/** A table is held whole, because only a later row may show what `1,000` means. */
const MOST_MEGABYTES = 1000;
/** The rule below the header of a table from psql or Markdown, and psql's count of the rows. */
const DECORATION = /^([-+|: ]*|\(\d+ rows?\))$/;
/** The header lies within the first 2^16 characters, each of which has at most three bytes. */
const MOST_HEADER_BYTES = 3 * 2 ** 16;
const COMMENT = '#'.charCodeAt(0);

/** In these columns, an empty cell means that the row does not have the field. */
const NEVER_NULL: readonly (FieldName | null)[] = ['f', 'start', 'timeUs'];
/** The cells of these columns, and of unused ones, stay text. */
const TEXT: readonly (FieldName | null)[] = [null, 'key', 'start', 'end', 'timestamp', 'error'];

interface Row extends Place {
  readonly cells: readonly string[];
  readonly isComment: boolean;
}

/** The rows of a table as records. */
export class CsvRecords implements RecordSource {
  private readonly header: CsvHeader;
  private readonly taker: RecordTaker;
  private readonly chunks: Buffer[] = [];
  private bytes = 0;
  private readonly isTime: readonly boolean[];
  private readonly marks = new DecimalMarks();
  /** How each value with a decimal point was first written. */
  private readonly spellings = new Map<number, string>();

  constructor(header: CsvHeader, taker: RecordTaker) {
    this.header = header;
    this.taker = taker;
    const times = header.columns.includes('start') ? ['start', 'end'] : ['time', 'timeUs', 'timestamp'];
    this.isTime = header.columns.map((field) => times.includes(field ?? ''));
  }

  read(text: string): void {
    this.chunks.push(Buffer.from(text));
    this.bytes += this.chunks.at(-1)!.length;
    if (this.bytes > MOST_MEGABYTES * 2 ** 20)
      throw new HistoryProblem(
        1,
        `a table may have at most ${MOST_MEGABYTES} MB; write a longer history as JSON lines`,
      );
  }

  end(): void {
    const table = withoutLines(Buffer.concat(this.chunks.splice(0)), this.header.line);
    // Spreadsheets separate cells with semicolons where the comma is the decimal mark.
    if (this.header.delimiter === ';') {
      this.eachRow(table, (row) => this.noteTimes(row));
      this.marks.refuseAmbiguous();
    }
    this.eachRow(table, (row) => this.takeRow(row));
  }

  private eachRow(table: Buffer, take: (row: Row) => void): void {
    let line = this.header.line + 1;
    let offset = 0;
    const onRecord = (cells: string[], { bytes }: { readonly bytes: number }) => {
      const from = offset;
      const text = () => table.toString('utf8', from, bytes).trimEnd();
      take({ cells, line, text, isComment: table[from] === COMMENT });
      line += cells.reduce((lines, cell) => lines + (LINE_END.test(cell) ? cell.split(LINE_END).length - 1 : 0), 1);
      offset = bytes;
      return null;
    };
    try {
      parse(table, { ...csvOptions(this.header.delimiter), on_record: onRecord });
    } catch (error) {
      if (!(error instanceof CsvError)) throw error;
      const isOpen = error.code === 'CSV_QUOTE_NOT_CLOSED';
      throw new HistoryProblem(
        line,
        isOpen ? 'a quoted cell is not closed' : 'a cell has text after its closing quote',
      );
    }
  }

  private noteTimes({ cells, line, isComment }: Row): void {
    if (!isComment) for (const cell of cells.filter((_, at) => this.isTime[at])) this.marks.note(cell, line);
  }

  private takeRow(row: Row): void {
    try {
      if (this.isRecord(row)) this.taker.take(this.fieldsOf(row), row);
    } catch (error) {
      if (error instanceof HistoryProblem) throw error;
      throw new HistoryProblem(row.line, (error as Error).message, row.text().split('\n', 1)[0]!);
    }
  }

  /** Files that were joined repeat their header. */
  private isRecord({ cells, line, isComment }: Row): boolean {
    const { header } = this;
    if (isComment && cells.length === header.cells.length) {
      const doubt = "This row was taken as a comment. If it is an operation, quote the cell that starts with '#'.";
      this.taker.warnings.addDoubt('comment', line, doubt);
    }
    const isHeader = header.cells.every((cell, at) => cell === cells[at]);
    return !isComment && !isHeader && !cells.every((cell) => DECORATION.test(cell));
  }

  private fieldsOf({ cells, line }: Row): Fields {
    const { columns, names, delimiter } = this.header;
    if (cells.length > columns.length && cells.slice(columns.length).some((cell) => cell !== '')) {
      throw new Error(
        `expected ${columns.length} cells as in the header, found ${cells.length}: quote cells that contain '${delimiter}'`,
      );
    }
    const fields: Record<string, Json> = {};
    for (let index = 0; index < columns.length; index++) {
      const field = columns[index]!;
      const written = cells[index] ?? '';
      const cell = this.isTime[index] ? this.marks.withPoint(written) : written;
      const value = parseCell(cell, field);
      if (cell !== '' || !NEVER_NULL.includes(field)) fields[names[index]!] = value;
      if (typeof value === 'number' && field !== 'time' && cell.includes('.')) this.noteSpelling(cell, line);
    }
    return fields;
  }

  /** The versions `1.1` and `1.10` are the same number. */
  private noteSpelling(cell: string, line: number): void {
    const first = entryOf(this.spellings, Number(cell), () => cell);
    if (first === cell) return;
    const message = `${first} and ${cell} were read as the same number. If they differ, put a letter before each value.`;
    this.taker.warnings.addDoubt('spelling', line, message);
  }
}

/** A title need not be valid CSV, so the parser does not see it. */
function withoutLines(table: Buffer, count: number): Buffer {
  const lines = new RegExp(`^(?:[^\\r\\n]*(?:${LINE_END.source}|$)){${count}}`);
  return table.subarray(lines.exec(table.toString('latin1', 0, MOST_HEADER_BYTES))![0].length);
}

/** CSV cells are untyped, so numbers, Booleans and lists are recognized by their syntax. Any other cell is a string. */
function parseCell(cell: string, field: FieldName | null): Json {
  if (/^(|null|nil|NULL|None|NaN|nan|<nil>|N\/?A|\\N)$/.test(cell)) return null;
  if (TEXT.includes(field)) return cell;
  if (field === 'f' || field === 'type' || field === 'outcome') return cell.replace(/^:/, '').toLowerCase();
  if (/^(true|false)$/i.test(cell)) return cell.toLowerCase() === 'true';
  if (/^-?(0|[1-9]\d*)(\.\d+)?(e[+-]?\d+)?$/i.test(cell)) {
    // Keep very large integers as strings, because two different identifiers could round to the same number.
    return Math.abs(Number(cell)) <= Number.MAX_SAFE_INTEGER || field === 'time' ? Number(cell) : cell;
  }
  if (!/^[[{]/.test(cell)) return cell;
  const value = parseStructure(cell);
  refuseDeep(value);
  return value;
}

function parseStructure(cell: string): Json {
  try {
    return JSON.parse(cell);
  } catch {
    return new EdnReader(`{:value ${cell}}`).readMap().value!;
  }
}
