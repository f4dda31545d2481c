import { execFileSync } from 'node:child_process';
import { closeSync, constants, openSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';

/** Named pipes are created in batches, because each `mkfifo` call takes a millisecond. */
const AT_A_TIME = 64;

/** The two ends of a blocking pipe. The pipes that Node creates are non-blocking. */
export interface Pipe {
  readonly read: number;
  readonly write: number;
}

/**
 * Creates pipes from FIFOs in a directory. Names are never reused, so a process that holds an old pipe cannot write to
 * a new one.
 */
export class Pipes {
  private readonly directory: string;
  private readonly names: string[] = [];
  private made = 0;

  constructor(directory: string) {
    this.directory = directory;
  }

  /**
   * @param waits whether reads block until data is available
   * @param writesWait whether writes block while the pipe is full
   */
  open(waits = true, writesWait = true): Pipe {
    if (this.names.length === 0) this.makeNames();
    const name = this.names.pop()!;
    // Opening one end of a FIFO blocks until the other end is open. Opening a non-blocking reader first keeps the next
    // two calls from blocking.
    const first = openSync(name, constants.O_RDONLY | constants.O_NONBLOCK);
    const write = openSync(name, constants.O_WRONLY | (writesWait ? 0 : constants.O_NONBLOCK));
    const read = waits ? openSync(name, constants.O_RDONLY) : first;
    if (waits) closeSync(first);
    unlinkSync(name);
    return { read, write };
  }

  private makeNames(): void {
    const names = Array.from({ length: AT_A_TIME }, (_, index) => join(this.directory, `pipe${this.made + index}`));
    execFileSync('mkfifo', names);
    this.made += AT_A_TIME;
    this.names.push(...names);
  }
}
