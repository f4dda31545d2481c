import { closeSync, mkdtempSync, openSync, readSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UsageError } from '../../core/options/usage-error.ts';
import type { RunResult } from '../../core/runner/scenario-result.ts';
import type { RunStore } from '../../core/runner/sweep/sweep.ts';
import { OutputError, writeAll } from '../../io/write-all.ts';

/** Text is buffered up to about this length before it is written. */
const CHUNK = 1 << 20;
const HINT = 'Set TMPDIR to a directory with more free space.';

/**
 * Stores the runs of a sweep in a temporary file until the reports are written, so that memory use does not grow with
 * the number of runs. Latencies are omitted, because their histogram is stored in the scenario's evidence. Each
 * scenario occupies one contiguous range of the file.
 */
export class RunSpool {
  private readonly directory: string;
  private readonly path: string;
  private readonly file: number;
  private pending: string[] = [];
  /** The number of bytes that have been added, and the number that have been flushed. */
  private length = 0;
  private written = 0;
  private failure: OutputError | null = null;

  /** @throws UsageError if the temporary directory is not usable */
  constructor() {
    try {
      this.directory = mkdtempSync(join(tmpdir(), 'splitbrain-'));
      this.path = join(this.directory, 'runs.ndjson');
      this.file = openSync(this.path, 'w+');
    } catch (error) {
      const message = `Cannot create a temporary file for the report in ${tmpdir()}: ${(error as Error).message}.`;
      throw new UsageError(message, 'Set TMPDIR to a different directory.');
    }
    this.remove();
  }

  /** Unlinks the open file if the platform allows it, so that no file is left behind even if the process is killed. */
  private remove(): void {
    try {
      rmSync(this.directory, { recursive: true, force: true });
    } catch {
      // Windows keeps the directory until the file is closed.
    }
  }

  /** A store for the next scenario. The previous scenario must be complete. */
  store(): RunStore {
    const from = this.length;
    let to = from;
    return {
      add: ({ latencies: _counted, partLatencies: _alsoCounted, ...run }) => {
        this.append(`${JSON.stringify(run)}\n`);
        to = this.length;
      },
      [Symbol.iterator]: () => this.runsBetween(from, to),
    };
  }

  private append(line: string): void {
    this.pending.push(line);
    this.length += Buffer.byteLength(line);
    if (this.length - this.written >= CHUNK) this.flush();
  }

  /** A write error is raised only when the runs are read, so that the sweep and other reports can finish. */
  private flush(): void {
    try {
      if (this.failure === null) writeAll(this.file, this.pending.join(''));
    } catch (error) {
      this.failure = new OutputError(`the runs for the report to ${this.path}`, (error as Error).message, HINT);
    }
    this.pending = [];
    this.written = this.length;
  }

  /** @throws OutputError if the disk was full */
  private *runsBetween(from: number, to: number): Generator<RunResult> {
    this.flush();
    if (this.failure !== null) throw this.failure;
    for (const line of this.linesBetween(from, to)) yield { ...JSON.parse(line), latencies: new Float64Array(0) };
  }

  private *linesBetween(from: number, to: number): Generator<string> {
    const decoder = new TextDecoder();
    const buffer = new Uint8Array(CHUNK);
    let rest = '';
    for (let position = from; position < to;) {
      const read = readSync(this.file, buffer, 0, Math.min(CHUNK, to - position), position);
      if (read === 0) throw new Error(`${this.path} is truncated: it has ${position} bytes, expected at least ${to}`);
      position += read;
      const lines = (rest + decoder.decode(buffer.subarray(0, read), { stream: true })).split('\n');
      rest = lines.pop()!;
      yield* lines;
    }
  }

  /** Deletes the file. */
  [Symbol.dispose](): void {
    closeSync(this.file);
    this.remove();
  }
}

/** The store to use if no report needs individual runs. */
export const discardingStore: RunStore = {
  add: () => {},
  [Symbol.iterator](): Iterator<RunResult> {
    throw new Error('the runs were not kept, because no reporter needs them');
  },
};
