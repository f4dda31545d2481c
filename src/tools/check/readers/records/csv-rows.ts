import { CsvError, parse } from 'csv-parse/sync';
import { HistoryProblem } from '../../../../core/histories/problem.ts';
import { type CsvHeader, csvOptions, LINE_END } from './csv-header.ts';
import type { Place } from './record-source.ts';

/** A quoted cell that is still open after this many characters is assumed to lack its closing quote. */
const LONGEST_CELL = 2 ** 24;

export interface Row extends Place {
  readonly cells: readonly string[];
}

/** Splits streamed text into the rows below a header. The parser takes whole blocks, because a callback doubles its cost. */
export class CsvRows {
  private readonly header: CsvHeader;
  /** The complete lines that have not been parsed, because a quoted cell goes on after them. */
  private lines: string[] = [];
  private rest = '';
  /** Parsing them again after every block would take quadratic time. */
  private linesWorthParsing = 1;
  /** The number of lines before `lines`. */
  private done = 0;

  constructor(header: CsvHeader) {
    this.header = header;
  }

  /** @throws HistoryProblem if the quotes of a row are wrong */
  read(text: string, isLast: boolean): readonly Row[] {
    // A carriage return at the end of the text may be the first half of a CRLF sequence.
    const lines = (this.rest + text).split(isLast ? LINE_END : /\r\n|\n|\r(?!$)/);
    this.rest = isLast ? '' : lines.pop()!;
    // A title need not be valid CSV, so the parser does not see it.
    const skipped = lines.splice(0, Math.max(0, this.header.line - this.done));
    this.done += skipped.length;
    this.lines = this.lines.concat(lines);
    return this.lines.length < (isLast ? 1 : this.linesWorthParsing) ? [] : this.parseLines(isLast);
  }

  private parseLines(isLast: boolean): readonly Row[] {
    const block = `${this.lines.join('\n')}\n`;
    const options = csvOptions(this.header.delimiter);
    try {
      return this.takeRows(parse(block, options));
    } catch (error) {
      if (!(error instanceof CsvError)) throw error;
      const isOpen = error.code === 'CSV_QUOTE_NOT_CLOSED';
      this.linesWorthParsing = 2 * this.lines.length;
      if (isOpen && !isLast && block.length < LONGEST_CELL) return [];
      const valid = Number(error.records);
      if (valid > 0) this.takeRows(parse(block, { ...options, to: valid }));
      const message = isOpen ? 'a quoted cell is not closed' : 'a cell has text after its closing quote';
      throw new HistoryProblem(this.done + 1, message);
    }
  }

  private takeRows(records: readonly (readonly string[])[]): readonly Row[] {
    const { lines, done } = this;
    const hasLongRows = records.length < lines.length;
    let at = 0;
    const rows = records.map((cells): Row => {
      const first = lines[at]!;
      const row = { cells, line: done + at + 1, text: () => first };
      at += hasLongRows ? cells.join().split('\n').length : 1;
      return row;
    });
    this.done += at;
    this.lines = [];
    this.linesWorthParsing = 1;
    return rows;
  }
}
