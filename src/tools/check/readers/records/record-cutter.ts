/** A callback that receives a record and the 1-based number of the line on which the record starts. */
type Take = (text: string, line: number) => void;

/** The kind of record at the current position. */
const BETWEEN = 0;
const IN_MAP = 1;
const IN_LINE = 2;

/** The lexical state inside a map. */
const PLAIN = 0;
const QUOTED = 1;
const COMMENT = 2;

/** A record that is longer than this limit is assumed to contain an unclosed bracket or string. */
const LONGEST = 2 ** 28;

const NEWLINE = 10;
const QUOTE = 34;
const HASH = 35;
const PARENTHESIS = 40;
const PARENTHESIS_END = 41;
const COMMA = 44;
const SEMICOLON = 59;
const BRACKET = 91;
const BACKSLASH = 92;
const BRACKET_END = 93;
const BRACE = 123;
const BRACE_END = 125;

/**
 * Splits streamed text into records. A record is either a map in braces or a line of other text. A map may span several
 * lines, share a line with other maps, or be inside a list. Braces in strings and comments are ignored.
 */
export class RecordCutter {
  /** If true, each line is one record. */
  private readonly byLine: boolean;
  private readonly take: Take;
  private text = '';
  private position = 0;
  private within = BETWEEN;
  /**
   * The state of the current record: its offset and line, whether it starts in the first column, and the scan progress.
   */
  private start = 0;
  private startLine = 1;
  private isFlush = false;
  private depth = 0;
  private mode = PLAIN;
  private line = 1;
  /** The offset of the current line. */
  private lineStart = 0;

  constructor(byLine: boolean, take: Take) {
    this.byLine = byLine;
    this.take = take;
  }

  read(text: string): void {
    this.text += text;
    while (this.position < this.text.length) {
      if (this.within === IN_MAP) this.passMap();
      else if (this.within === IN_LINE) this.passLine();
      else this.passBetween();
    }
    const done = this.within === BETWEEN ? this.text.length : this.start;
    this.text = this.text.slice(done);
    this.position -= done;
    this.lineStart -= done;
    this.start = 0;
    if (this.text.length > LONGEST)
      throw new Error(
        `the record that starts on line ${this.startLine} has more than ${LONGEST / 2 ** 20} million characters; look for an unclosed bracket or string`,
      );
  }

  /** Emits the last record, even if it is incomplete. */
  end(): void {
    if (this.within !== BETWEEN) this.finish(this.text.length);
  }

  private passBetween(): void {
    const next = this.text.charCodeAt(this.position);
    if (next === NEWLINE) this.beginLine();
    else if (this.byLine || !isBetweenRecords(next)) {
      this.start = this.position;
      this.startLine = this.line;
      this.isFlush = this.position === this.lineStart;
      this.within = !this.byLine && (next === BRACE || next === HASH) ? IN_MAP : IN_LINE;
      return;
    }
    this.position++;
  }

  private passLine(): void {
    const end = this.text.indexOf('\n', this.position);
    this.position = end < 0 ? this.text.length : end;
    if (end >= 0) this.finish(end);
  }

  private passMap(): void {
    const { text } = this;
    const { length } = text;
    let { position, depth, mode } = this;
    for (; position < length; position++) {
      const next = text.charCodeAt(position);
      // Most characters are lower-case letters or digits, which are in these two ranges and change nothing.
      if ((next > BRACKET_END && next < BRACE) || (next > PARENTHESIS_END && next < SEMICOLON)) continue;
      if (next === NEWLINE) {
        this.position = position;
        this.beginLine();
        if (mode === COMMENT) mode = PLAIN;
      } else if (next === BRACE && this.isFlush && position === this.lineStart && position > this.start) {
        // A new record starts here, so the current one has an unclosed bracket or string.
        this.position = position;
        this.finish(position - 1);
        return;
      } else if (mode === COMMENT) {
      } else if (next === BACKSLASH) position++;
      else if (next === QUOTE) mode = mode === PLAIN ? QUOTED : PLAIN;
      else if (mode === QUOTED) {
      } else if (next === SEMICOLON) mode = COMMENT;
      else if (next === BRACE || next === BRACKET || next === PARENTHESIS) depth++;
      else if ((next === BRACE_END || next === BRACKET_END || next === PARENTHESIS_END) && --depth <= 0) {
        this.position = position + 1;
        this.finish(position + 1);
        return;
      }
    }
    this.position = position;
    this.depth = depth;
    this.mode = mode;
  }

  private beginLine(): void {
    this.line++;
    this.lineStart = this.position + 1;
  }

  private finish(end: number): void {
    this.within = BETWEEN;
    this.depth = 0;
    this.mode = PLAIN;
    this.take(this.text.slice(this.start, end), this.startLine);
  }
}

/** Matches whitespace, commas, and the brackets of a list around the records. */
function isBetweenRecords(next: number): boolean {
  return (
    (next <= 32 && ((next >= 9 && next <= 13) || next === 32)) ||
    next === COMMA ||
    next === BRACKET ||
    next === BRACKET_END ||
    next === PARENTHESIS ||
    next === PARENTHESIS_END
  );
}
