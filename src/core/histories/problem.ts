/** An invalid record in a history. The caller adds the file name to the message. */
export class HistoryProblem extends Error {
  /** The 1-based line number. */
  readonly line: number;
  /** The text of the line, or null if it was not kept. */
  readonly text: string | null;

  /** @param message what was expected and what was found, without a final period */
  constructor(line: number, message: string, text: string | null = null) {
    super(message);
    this.name = 'HistoryProblem';
    this.line = line;
    this.text = text;
  }
}
