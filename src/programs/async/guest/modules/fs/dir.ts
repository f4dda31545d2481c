import { codedError } from '../errors.ts';
import { ofType } from '../validate.ts';
import type { Dirent } from './stats.ts';

type Done<Result> = (error: unknown, result?: Result) => void;

/** The entries that a directory had when it was opened. */
export class Dir {
  readonly path: string;
  /** Null once the directory is closed. */
  #entries: Dirent[] | null;

  constructor(path: string, entries: readonly Dirent[]) {
    this.path = path;
    this.#entries = [...entries];
  }

  readSync(): Dirent | null {
    if (this.#entries === null) throw closedError();
    return this.#entries.shift() ?? null;
  }

  closeSync(): void {
    if (this.#entries === null) throw closedError();
    this.#entries = null;
  }

  read(done?: Done<Dirent | null>): Promise<Dirent | null> | undefined {
    if (done === undefined) return new Promise((resolve) => resolve(this.readSync()));
    setImmediate(ofType('function', done, 'callback') as typeof done, null, this.readSync());
    return undefined;
  }

  close(done?: Done<never>): Promise<void> | undefined {
    if (done === undefined) return new Promise((resolve) => resolve(this.closeSync()));
    setImmediate(ofType('function', done, 'callback') as typeof done, this.#entries === null ? closedError() : null);
    this.#entries = null;
    return undefined;
  }

  [Symbol.dispose](): void {
    this.#entries = null;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Dirent> {
    try {
      for (let entry = this.readSync(); entry !== null; entry = this.readSync()) yield entry;
    } finally {
      this.closeSync();
    }
  }
}

function closedError(): Error {
  return codedError('ERR_DIR_CLOSED', 'Directory handle was closed');
}
