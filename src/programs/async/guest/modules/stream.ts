import type * as Streams from 'node:stream';
import { system, waitForEnd } from './support.ts';

const stream: typeof Streams = require('readable-stream/lib/stream.js');
const { Readable, Writable, Duplex } = stream;

// The polyfill declares the conversions to and from web streams, but lacks their implementation.
Object.assign(Readable, {
  fromWeb: (source: AsyncIterable<unknown>, options?: object) =>
    Readable.from(source, { objectMode: false, ...options }),
  toWeb: (source: AsyncIterable<unknown>) =>
    (ReadableStream as unknown as { from(source: unknown): unknown }).from(source),
});
// The polyfill can dispose only of readable streams.
Reflect.set(Writable.prototype, Symbol.asyncDispose, Readable.prototype[Symbol.asyncDispose]);
for (const [name, owner] of Object.entries({ Writable, Duplex })) {
  for (const method of ['fromWeb', 'toWeb'])
    Object.assign(owner, { [method]: system.missing(`node:stream.${name}.${method}`, 'node:stream') });
}
for (const owner of [stream, stream.promises]) waitForEnd(owner, ['finished', 'pipeline']);

export default stream;
