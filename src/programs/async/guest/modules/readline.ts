import { EventEmitter, on } from 'node:events';
import type { Readable } from 'node:stream';
import { StringDecoder } from 'node:string_decoder';
import { listenTo, system } from './support.ts';

/** Splits a stream into lines. Terminals are not simulated. */
class Interface extends EventEmitter {
  readonly input: Readable;
  closed = false;
  readonly #detach: () => void;

  constructor(given: Readable | { readonly input: Readable }) {
    super();
    system.refuseOptions('readline.createInterface', given);
    this.input = 'input' in given ? given.input : given;
    const decoder = new StringDecoder();
    let rest = '';
    this.#detach = listenTo(this.input, {
      data: (chunk: Buffer | string) => {
        // A carriage return at the end may be the first half of a line break.
        const lines = (rest + decoder.write(chunk)).split(/\r\n|\n|\r(?!$)/);
        rest = lines.pop()!;
        for (const line of lines) this.emit('line', line);
      },
      end: () => {
        if (rest !== '') this.emit('line', rest.replace(/\r$/, ''));
        this.close();
      },
      error: (error: Error) => this.emit('error', error),
    });
    this.input.resume();
  }

  pause(): this {
    this.input.pause();
    return this;
  }

  resume(): this {
    this.input.resume();
    return this;
  }

  close(): void {
    if (this.closed) return;
    this.closed = true;
    this.#detach();
    this.pause().emit('close');
  }

  [Symbol.dispose](): void {
    this.close();
  }

  [Symbol.asyncIterator](): AsyncIterator<string> {
    const events = on(this, 'line', { close: ['close'] });
    return (async function* () {
      for await (const [line] of events) yield line;
    })();
  }
}

export default { Interface, createInterface: (options: Readable) => new Interface(options) };
