import { type Options, parse } from 'csv-parse/sync';
import { type FieldName, meaningOf } from '../../../../core/histories/fields.ts';
import { HistoryProblem } from '../../../../core/histories/problem.ts';
import { MOST_FIELDS, tooWide } from '../limits.ts';

const DELIMITERS = [',', ';', '\t', '|'];
/** A title or comments may precede the header. */
const HEADER_WITHIN_LINES = 10;

export const LINE_END = /\r\n?|\n/;

export interface CsvHeader {
  /** The 1-based line number. */
  readonly line: number;
  readonly delimiter: string;
  readonly cells: readonly string[];
  /** The field that each column holds, or null for an unused column. */
  readonly columns: readonly (FieldName | null)[];
  /** A distinct name for each column. */
  readonly names: readonly string[];
}

/** Reads CSV as people write it: rows may be short, and a cell without quotes around it may contain some. */
export function csvOptions(delimiter: string): Options {
  return {
    delimiter,
    record_delimiter: '\n',
    relax_column_count: true,
    relax_quotes: true,
    trim: true,
  };
}

/**
 * Finds the header row at the start of a CSV history. The header must have an operation column, and either a process
 * column or a time column.
 */
export function csvHeaderOf(start: string): CsvHeader | null {
  if (/^\s*[{[(]/.test(start)) return null;
  for (const [index, text] of start.split(LINE_END, HEADER_WITHIN_LINES).entries()) {
    for (const delimiter of DELIMITERS) {
      const cells = cellsOf(text, delimiter);
      const meant = cells.map(meaningOf);
      const has = (...fields: FieldName[]) => fields.some((field) => meant.includes(field));
      if (!has('f', 'type', 'outcome') || !(has('process', 'start') || (has('f') && has('type', 'outcome')))) continue;
      if (cells.length > MOST_FIELDS) throw new HistoryProblem(index + 1, tooWide(cells.length));
      // If two columns map to the same field, prefer the column with the canonical name, and otherwise use the first.
      const chosen = (field: FieldName) => (cells.includes(field) ? cells.indexOf(field) : meant.indexOf(field));
      const columns = meant.map((field, at) => (field !== null && chosen(field) === at ? field : null));
      const names = cells.map((cell, at) => (cells.indexOf(cell) === at ? cell : `${cell} (column ${at + 1})`.trim()));
      return { line: index + 1, delimiter, cells, columns, names };
    }
  }
  return null;
}

/** A table of latencies may have a client and an operation too, but no results. */
const OF_RESULTS: readonly (FieldName | null)[] = ['value', 'input', 'output', 'type', 'outcome'];
const LEAST_KNOWN_NAMES = 3;

/** Whether a table was probably meant as a history, even if its header lacks a column that one needs. */
export function resemblesCsvHistory(start: string): boolean {
  return start.split(LINE_END, HEADER_WITHIN_LINES).some((line) =>
    DELIMITERS.some((delimiter) => {
      const known = cellsOf(line, delimiter).flatMap((cell) => meaningOf(cell) ?? []);
      return known.length >= LEAST_KNOWN_NAMES && known.some((field) => OF_RESULTS.includes(field));
    }),
  );
}

function cellsOf(line: string, delimiter: string): readonly string[] {
  return parse(line, { ...csvOptions(delimiter), skip_records_with_error: true })[0] ?? [];
}
