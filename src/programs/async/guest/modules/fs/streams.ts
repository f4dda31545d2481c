// As in Node, these constructors are plain functions, because graceful-fs applies them to its own objects.
import { Readable, Writable } from 'node:stream';
import type { Callback } from '../errors.ts';
import { system } from '../support.ts';
import { integer, outOfRange } from '../validate.ts';
import { calls, writeAll } from './calls.ts';
import { withCallback } from './forms.ts';
import { type Path, textOf } from './system-call.ts';

const CHUNK_BYTES = 65_536;

interface Options {
  readonly fd?: number | { fd: number };
  readonly flags?: string;
  readonly mode?: number;
  readonly encoding?: BufferEncoding;
  readonly autoClose?: boolean;
  readonly start?: number;
  readonly end?: number;
  readonly flush?: boolean;
}

interface FileState {
  fd: number | null;
  path: Path;
  flags: string;
  mode: number;
  pending: boolean;
  /** The offset of the next operation, or null to use the descriptor's position. */
  pos: number | null;
  _options: Options;
}

type ReadStream = Readable & FileState & { bytesRead: number };
type WriteStream = Writable & FileState & { bytesWritten: number };

function initialise(stream: FileState, path: Path, given: Options | string | undefined, flags: string): object {
  const options = (typeof given === 'string' ? { encoding: given } : (given ?? {})) as Options;
  system.refuseOptions('a file stream', options);
  const fd = typeof options.fd === 'object' ? (options.fd?.fd ?? null) : (options.fd ?? null);
  if (fd === null) textOf(path);
  if (options.start !== undefined) integer(options.start, 'start');
  Object.assign(stream, { fd, path, flags: options.flags ?? flags, pending: fd === null, pos: options.start ?? null });
  Object.assign(stream, { mode: options.mode ?? 0o666, start: options.start, autoClose: options.autoClose ?? true });
  stream._options = options;
  return { ...options, autoDestroy: options.autoClose ?? true, defaultEncoding: options.encoding };
}

const shared = {
  _construct(this: ReadStream, done: Callback): void {
    if (this.fd !== null) done();
    else {
      withCallback(calls.open)(this.path, this.flags, this.mode, (error: Error | null, fd: number) => {
        if (error === null) Object.assign(this, { fd, pending: false });
        done(error);
        if (error === null) for (const event of ['open', 'ready']) this.emit(event, fd);
      });
    }
  },
  _destroy(this: ReadStream, error: Error | null, done: Callback): void {
    const { fd } = this;
    const close = () => {
      if (this._options.flush) calls.fsync(fd!);
      calls.close(fd!);
    };
    this.fd = null;
    // A `FileHandle` shares the descriptor, which only one of them may close.
    const handle = typeof this._options.fd === 'object' ? this._options.fd : null;
    const isClosed = fd === null || handle?.fd === -1;
    if (handle) handle.fd = -1;
    if (isClosed) done(error);
    else withCallback(close)((another: Error | null) => done(error ?? another));
  },
};

export function ReadStream(this: ReadStream, path: Path, options?: Options | string): void {
  this.bytesRead = 0;
  const streamOptions = initialise(this, path, options, 'r');
  const { start = 0, end = Number.POSITIVE_INFINITY } = this._options;
  if (end !== Number.POSITIVE_INFINITY && start > integer(end, 'end')) throw outOfRange('start', '<= "end"', start);
  Readable.call(this, { highWaterMark: CHUNK_BYTES, ...streamOptions });
  Object.assign(this, { end });
}

Object.assign(Object.setPrototypeOf(ReadStream.prototype, Readable.prototype), shared, {
  _read(this: ReadStream, wanted: number): void {
    const left = (this._options.end ?? Number.POSITIVE_INFINITY) - (this.pos ?? this.bytesRead) + 1;
    const buffer = Buffer.alloc(Math.max(0, Math.min(wanted, left)));
    withCallback(calls.read)(this.fd, buffer, { position: this.pos }, (error: Error | null, count: number) => {
      if (error) this.destroy(error);
      else {
        this.bytesRead += count;
        if (this.pos !== null) this.pos += count;
        this.push(count === 0 ? null : buffer.subarray(0, count));
      }
    });
  },
  close(this: ReadStream, done?: Callback): void {
    if (done) this.once('close', done);
    this.destroy();
  },
});

export function WriteStream(this: WriteStream, path: Path, options?: Options | string): void {
  this.bytesWritten = 0;
  Writable.call(this, initialise(this, path, options, 'w'));
  Object.assign(this, { flush: this._options.flush ?? false });
}

Object.assign(Object.setPrototypeOf(WriteStream.prototype, Writable.prototype), shared, {
  _write(this: WriteStream, chunk: Buffer, _encoding: string, done: Callback): void {
    withCallback(writeAll)(this.fd, chunk, this.pos, (error: Error | null) => {
      if (error === null) this.bytesWritten += chunk.length;
      if (this.pos !== null) this.pos += chunk.length;
      done(error);
    });
  },
  close(this: WriteStream, done?: Callback): void {
    if (done && this.closed) process.nextTick(done);
    else if (done) this.once('close', done);
    this.end(() => this.destroy());
  },
  destroySoon: Writable.prototype.end,
});
