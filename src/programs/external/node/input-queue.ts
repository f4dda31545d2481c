import { writeSync } from 'node:fs';

/**
 * The input that a program in real time has not read yet. A blocking write would deadlock with a program that is itself
 * blocked on a full output pipe.
 */
export class InputQueue {
  private readonly pipe: number;
  private readonly chunks: Buffer[] = [];
  /** The number of bytes that have not been written to the pipe. */
  bytes = 0;

  /** @param pipe the write end of a non-blocking pipe */
  constructor(pipe: number) {
    this.pipe = pipe;
  }

  push(text: string): void {
    const chunk = Buffer.from(text);
    this.chunks.push(chunk);
    this.bytes += chunk.length;
    this.flush();
  }

  /** Writes as much as the pipe accepts. */
  flush(): void {
    try {
      while (this.chunks.length > 0) {
        const chunk = this.chunks[0]!;
        const count = writeSync(this.pipe, chunk);
        this.bytes -= count;
        if (count < chunk.length) this.chunks[0] = chunk.subarray(count);
        else this.chunks.shift();
      }
    } catch (error) {
      // The pipe is full, or the program has exited and its earlier output must still be read.
      const { code } = error as NodeJS.ErrnoException;
      if (code !== 'EAGAIN' && code !== 'EPIPE') throw error;
    }
  }
}
