// A history is read in four stages: `io/text-file.ts` decodes its bytes, `records/` cuts the text into records
// with fields, `normalise/` turns those into events in time order, and `model/` gives them the meaning of a model.
import { type ChooseTaker, FirstEvents } from './first-events.ts';
import { type HistoryFile, Normaliser } from './normalise/normaliser.ts';
import { FORMAT_WITHIN_CHARACTERS, formatOf } from './records/format.ts';
import type { RecordSource } from './records/record-source.ts';

/** Parses streamed text into events, and passes them to a taker that is chosen from the first ones. */
export class HistoryReader {
  private readonly normaliser: Normaliser;
  private readonly events: FirstEvents;
  /** The start of the text, which waits here until it shows the format. */
  private start = '';
  private source: RecordSource | null = null;

  constructor(choose: ChooseTaker) {
    this.events = new FirstEvents((first, lineOf) => choose(first, this.file, lineOf));
    this.normaliser = new Normaliser(this.events);
  }

  /** What the text has shown so far, apart from its events. */
  get file(): HistoryFile {
    return this.normaliser;
  }

  /** @throws HistoryProblem if a record is not a valid event */
  read(text: string): void {
    if (this.source !== null) this.source.read(text);
    else {
      this.start += text;
      if (this.start.length >= FORMAT_WITHIN_CHARACTERS) this.chooseFormat();
    }
  }

  /** @throws HistoryProblem if the last records, or all of them together, are not valid */
  end(): void {
    if (this.source === null) this.chooseFormat();
    this.source?.end();
    this.normaliser.end();
    this.events.end();
  }

  /** Leaves the format open if the text has only had comments. */
  private chooseFormat(): void {
    const format = formatOf(this.start);
    if (format === null) return;
    this.normaliser.format = format.name;
    this.source = format.open(this.normaliser);
    this.source.read(this.start);
    this.start = '';
  }
}
