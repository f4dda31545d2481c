import { writeSync } from 'node:fs';

/** An output could not be written completely. The command prints the message and exits with code 70. */
export class OutputError extends Error {
  readonly hint: string | null;

  constructor(what: string, reason: string, hint: string | null = null) {
    super(`Cannot write ${what}: ${reason}.`);
    this.name = 'OutputError';
    this.hint = hint;
  }

  /** The message as printed in the terminal. */
  get text(): string {
    return `error: ${this.message}${this.hint === null ? '' : `\n${this.hint}`}`;
  }
}

/** The delay before retrying a write to a full pipe. */
const PATIENCE_MS = 5;

/**
 * Writes the whole text or throws. A write to a nearly full disk can be partial without raising an error. A closed pipe
 * (`| head`) is ignored.
 */
export function writeAll(descriptor: number, text: string): void {
  const bytes = Buffer.from(text);
  for (let written = 0; written < bytes.length;) {
    try {
      written += writeSync(descriptor, bytes, written);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EPIPE') return;
      if (code !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PATIENCE_MS);
    }
  }
}
