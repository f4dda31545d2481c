import { Bytes } from '../../shared/bytes.ts';

export const LONGEST_LINE_BYTES = 2 ** 20;
const NEWLINE = 10;
const NO_LINES: readonly Line[] = [];

const decoder = new TextDecoder();
const strictDecoder = new TextDecoder('utf-8', { fatal: true });

/** The message says what is wrong with a line. The reader adds the node and the line. */
export class MalformedLine extends Error {}

export interface Line {
  readonly number: number;
  readonly text: string;
  /** The number of the write that completed the line. */
  readonly write: number;
  /** If true, `text` is only the start of the line. */
  readonly isTooLong: boolean;
  /** If false, `text` has replacement characters, so that different values may look equal. */
  readonly isUtf8: boolean;
}

/** Cuts a program's writes into lines. A line that exceeds the limit is yielded at once, without waiting for its end. */
export class LineSplitter {
  private readonly unfinished = new Bytes();
  private finished: Line[] = [];
  private lines = 0;
  private writes = 0;

  add(bytes: Uint8Array): void {
    this.writes += 1;
    for (let start = 0; start < bytes.length;) {
      const newline = bytes.indexOf(NEWLINE, start);
      const end = newline < 0 ? bytes.length : newline;
      this.unfinished.append(bytes.subarray(start, Math.min(end, start + LONGEST_LINE_BYTES + 1)));
      if (newline >= 0 || this.unfinished.length > LONGEST_LINE_BYTES) this.endLine();
      start = end + 1;
    }
  }

  /** The line that has begun and has no line break yet, if any. */
  get pending(): Pick<Line, 'number' | 'text'> | null {
    const text = decoder.decode(this.unfinished.content).trim();
    return text === '' ? null : { number: this.lines + 1, text };
  }

  endLine(): void {
    const { content, length } = this.unfinished;
    this.lines += 1;
    const text = decoder.decode(content).trim();
    const isUtf8 = !text.includes('\uFFFD') || isWellFormed(content);
    this.finished.push({
      number: this.lines,
      text,
      write: this.writes,
      isTooLong: length > LONGEST_LINE_BYTES,
      isUtf8,
    });
    this.unfinished.drop(length);
  }

  take(): readonly Line[] {
    const { finished } = this;
    if (finished.length === 0) return NO_LINES;
    this.finished = [];
    return finished;
  }
}

function isWellFormed(bytes: Uint8Array): boolean {
  try {
    strictDecoder.decode(bytes);
    return true;
  } catch {
    return false;
  }
}
