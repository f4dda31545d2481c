import { Bytes } from '../shared/bytes.ts';
import { GuestFailure } from '../shared/errors.ts';
import { LIMITS, megabytes } from './limits.ts';

const NEWLINE = 10;

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** The standard input and output of one process. */
export class Streams {
  private readonly input: Uint8Array[] = [];
  private readonly output = new Bytes();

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
}
