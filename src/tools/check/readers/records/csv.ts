import type { FieldName, Fields } from '../../../../core/histories/fields.ts';
import { HistoryProblem } from '../../../../core/histories/problem.ts';
import type { Json } from '../../../../core/models/model.ts';
import { refuseDeep } from '../limits.ts';
import type { CsvHeader } from './csv-header.ts';
import { CsvRows, type Row } from './csv-rows.ts';
import { DecimalMarks } from './decimal-marks.ts';
import { EdnReader } from './edn.ts';
import type { RecordSource, RecordTaker } from './record-source.ts';

/** The rows of a longer text would outlive the young generation of the garbage collector. */
const BLOCK = 2 ** 15;
/** Rows with semicolons wait, because only a later time may show what `1,000` means. */
const MOST_HELD_ROWS = 20_000;
/** The rule below the header of a table from psql or Markdown, and psql's count of the rows. */
const DECORATION = /^([-+|: ]*|\(\d+ rows?\))$/;

/** In these columns, an empty cell means that the row does not have the field. */
const NEVER_NULL: readonly (FieldName | null)[] = ['f', 'start', 'timeUs'];
/** The cells of these columns, and of unused ones, stay text. */
const TEXT: readonly (FieldName | null)[] = [null, 'key', 'start', 'end', 'timestamp', 'error'];

/** The rows of a table as records. */
export class CsvRecords implements RecordSource {
  private readonly header: CsvHeader;
  private readonly taker: RecordTaker;
  private readonly rows: CsvRows;
  private readonly held: Row[] = [];
  private readonly isTime: readonly boolean[];
  private readonly marks = new DecimalMarks();
  /** How each value with a decimal point was first written. */
  private readonly spellings = new Map<number, string>();

  constructor(header: CsvHeader, taker: RecordTaker) {
    this.header = header;
    this.taker = taker;
    this.rows = new CsvRows(header);
    const times = header.columns.includes('start') ? ['start', 'end'] : ['time', 'timeUs', 'timestamp'];
    this.isTime = header.columns.map((field) => times.includes(field ?? ''));
  }

  read(text: string): void {
    for (let at = 0; at < text.length; at += BLOCK) this.readBlock(text.slice(at, at + BLOCK), false);
  }

  end(): void {
    this.readBlock('', true);
  }

  private readBlock(text: string, isLast: boolean): void {
    const rows = this.rows.read(text, isLast);
    // Spreadsheets separate cells with semicolons where the comma is the decimal mark.
    if (this.header.delimiter !== ';') for (const row of rows) this.takeRow(row);
    else {
      for (const row of rows) this.hold(row);
      if (isLast || this.held.length >= MOST_HELD_ROWS) this.takeHeld();
    }
  }

  private hold(row: Row): void {
    this.held.push(row);
    if (!isComment(row))
      for (const cell of row.cells.filter((_, at) => this.isTime[at])) this.marks.note(cell, row.line);
  }

  private takeHeld(): void {
    this.marks.refuseAmbiguous();
    for (const row of this.held.splice(0)) this.takeRow(row);
  }

  private takeRow(row: Row): void {
    try {
      if (this.isRecord(row)) this.taker.take(this.fieldsOf(row), row);
    } catch (error) {
      if (error instanceof HistoryProblem) throw error;
      throw new HistoryProblem(row.line, (error as Error).message, row.text());
    }
  }

  /** Files that were joined repeat their header. */
  private isRecord(row: Row): boolean {
    const { cells, line } = row;
    const { header } = this;
    if (isComment(row) && cells.length === header.cells.length) {
      const doubt = "This row was taken as a comment. If it is an operation, quote the cell that starts with '#'.";
      this.taker.warnings.addDoubt('comment', line, doubt);
    }
    const isHeader = header.cells.every((cell, at) => cell === cells[at]);
    return !isComment(row) && !isHeader && !cells.every((cell) => DECORATION.test(cell));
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
    const first = this.spellings.getOrInsert(Number(cell), cell);
    if (first === cell) return;
    const message = `${first} and ${cell} were read as the same number. If they differ, put a letter before each value.`;
    this.taker.warnings.addDoubt('spelling', line, message);
  }
}

function isComment(row: Row): boolean {
  return row.text().startsWith('#');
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
