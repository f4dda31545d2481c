import type { Fields } from '../../../../core/histories/fields.ts';
import { HistoryProblem } from '../../../../core/histories/problem.ts';
import { EdnProblem } from './edn.ts';
import { RecordCutter } from './record-cutter.ts';
import type { RecordSource, RecordTaker } from './record-source.ts';

/** Comments, and the forms that EDN discards. */
const SKIPPED = /^\s*(;|\/\/|#\s|#_)/;

/** Returns null for a text that is no record. */
type Parse = (text: string, line: number) => Fields | null;

/** The records of JSON, of EDN or of a log. */
export class TextRecords implements RecordSource {
  private readonly cutter: RecordCutter;

  constructor(taker: RecordTaker, parse: Parse, { byLine = false } = {}) {
    this.cutter = new RecordCutter(byLine, (text, line) => {
      try {
        const fields = SKIPPED.test(text) ? null : parse(text, line);
        if (fields !== null) taker.take(fields, { line, text: () => text });
      } catch (error) {
        if (error instanceof HistoryProblem) throw error;
        const at = error instanceof EdnProblem ? error.line : 1;
        throw new HistoryProblem(line + at - 1, (error as Error).message, text.split('\n')[at - 1]!);
      }
    });
  }

  read(text: string): void {
    this.cutter.read(text);
  }

  end(): void {
    this.cutter.end();
  }
}
