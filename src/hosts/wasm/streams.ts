import { STDERR_BYTES_PER_EVENT, stderrLines } from '../programs/stderr.js';
import { concat } from './binary.js';
import { GuestFailure, LIMITS, megabytes } from './limits.js';

const NEWLINE = 10;
/** Limits on the standard error that an error message quotes. */
const TAIL_BYTES = 16384;
const LINES_SHOWN = 8;
const CHARACTERS_SHOWN = 200;
/** The Go runtime begins a fatal report with a separate write of one of these strings. */
const PANICS = ['panic: ', 'fatal error: '];

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** A growing array of bytes. */
class Bytes {
  private buffer = new Uint8Array(1024);
  length = 0;

  append(bytes: Uint8Array): void {
    const length = this.length + bytes.length;
    if (length > this.buffer.length) this.buffer = concat([this.buffer, new Uint8Array(length)]) as typeof this.buffer;
    this.buffer.set(bytes, this.length);
    this.length = length;
  }

  get content(): Uint8Array {
    return this.buffer.subarray(0, this.length);
  }

  /** Removes bytes from the start. */
  drop(count: number): void {
    this.buffer.copyWithin(0, count, this.length);
    this.length -= count;
  }
}

/** The standard input, output and error of one process. */
export class Streams {
  private readonly input: Uint8Array[] = [];
  private readonly output = new Bytes();
  /** The first bytes written to standard error during the current event, and the total number of bytes written. */
  private readonly errors = new Bytes();
  private errorBytes = 0;
  /** The most recent bytes written to standard error, across all events. */
  private readonly tail = new Bytes();
  /** The start of a panic report. The Go runtime may write the report over several events. */
  private panic: Bytes | null = null;

  beginEvent(): void {
    this.errors.length = 0;
    this.errorBytes = 0;
  }

  addInput(line: string): void {
    this.input.push(encoder.encode(`${line}\n`));
  }

  get hasInput(): boolean {
    return this.input.length > 0;
  }

  /** Returns the number of bytes read. Call this only if there is input. */
  readInput(into: Uint8Array): number {
    const line = this.input[0]!;
    const count = Math.min(line.length, into.length);
    into.set(line.subarray(0, count));
    if (count === line.length) this.input.shift();
    else this.input[0] = line.subarray(count);
    return count;
  }

  writeOutput(bytes: Uint8Array): void {
    if (this.output.length + bytes.length > LIMITS.stdout)
      throw new GuestFailure(`printed more than ${megabytes(LIMITS.stdout)} on standard output at once`);
    this.output.append(bytes);
  }

  /** Removes and returns the complete lines of standard output. */
  takeOutput(): string[] {
    const { content } = this.output;
    const end = content.lastIndexOf(NEWLINE);
    if (end < 0) return [];
    const lines = decoder.decode(content.subarray(0, end)).split('\n');
    this.output.drop(end + 1);
    return lines;
  }

  writeError(bytes: Uint8Array): void {
    this.errorBytes += bytes.length;
    if (this.errorBytes > LIMITS.stderr)
      throw new GuestFailure(`flooded standard error with more than ${megabytes(LIMITS.stderr)} at once`);
    this.errors.append(bytes.subarray(0, STDERR_BYTES_PER_EVENT - this.errors.length));
    if (this.panic === null && bytes.length < 16 && PANICS.includes(decoder.decode(bytes))) this.panic = new Bytes();
    this.panic?.append(bytes.subarray(0, TAIL_BYTES - this.panic.length));
    this.tail.append(bytes.subarray(-TAIL_BYTES));
    if (this.tail.length > 2 * TAIL_BYTES) this.tail.drop(this.tail.length - TAIL_BYTES);
  }

  /** Returns the lines that the program wrote to stderr while it handled the current event. */
  errorLines(): readonly string[] {
    return stderrLines(decoder.decode(this.errors.content), this.errorBytes - this.errors.length);
  }

  /** The lines of standard error that best explain a failure: the start of a Go panic, or else the last lines. */
  excerpt(format = (line: string) => line): readonly string[] {
    const linesOf = ({ content }: Bytes) => stderrLines(decoder.decode(content));
    const lines =
      this.panic === null ? linesOf(this.tail).slice(-LINES_SHOWN) : linesOf(this.panic).slice(0, LINES_SHOWN);
    return lines.map((line) => format(line).slice(0, CHARACTERS_SHOWN));
  }
}
