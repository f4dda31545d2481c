import { EventEmitter } from 'node:events';
import { onDemand, popCallback, system } from '../support.ts';
import { INT32_MAX, integer, ofType } from '../validate.ts';
import { calls } from './calls.ts';
import { Dir } from './dir.ts';
import { promised, synchronous, withCallback } from './forms.ts';
import { exists } from './metadata.ts';
import { Dirent, Stats } from './stats.ts';
import { absolutePath, bytesOf, type Options, optionsOf, type Path } from './system-call.ts';

const PROMISIFY = Symbol.for('nodejs.util.promisify.custom');
const READ_BYTES = 16_384;
const WHOLE_TREE = { recursive: true, force: true };

type Members = Record<string, (...args: unknown[]) => unknown>;

/** Streams are loaded on first use, because many programs only read a file or two. */
const streams = (): typeof import('./streams.ts') => require('./streams.js');

/** `read` may be called without a buffer, or with the buffer among its options. */
function readArguments(args: readonly unknown[]): readonly unknown[] {
  if (ArrayBuffer.isView(args[0])) return args;
  const options = (args[0] ?? {}) as { readonly buffer?: Buffer };
  return [options.buffer ?? Buffer.alloc(READ_BYTES), options];
}

function isChunks(data: unknown): data is AsyncIterable<string> {
  if (typeof data !== 'object' || data === null || ArrayBuffer.isView(data)) return false;
  return Symbol.iterator in data || Symbol.asyncIterator in data;
}

/** The operations that report their buffer as well as a count, and the names of both results. */
const TRANSFERS = {
  read: ['bytesRead', 'buffer'],
  write: ['bytesWritten', 'buffer'],
  writev: ['bytesWritten', 'buffers'],
} as const;

class FileHandle extends EventEmitter {
  fd: number;

  constructor(fd: number) {
    super();
    this.fd = fd;
  }

  async close(): Promise<void> {
    const { fd } = this;
    this.fd = -1;
    if (fd === -1) return;
    this.emit('close');
    await promised(calls.close)(fd);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  createReadStream(options?: object): unknown {
    return fs.createReadStream!(undefined, { ...options, fd: this });
  }

  readLines(options?: object): unknown {
    return require('node:readline').createInterface({ input: this.createReadStream(options) });
  }

  createWriteStream(options?: object): unknown {
    return fs.createWriteStream!(undefined, { ...options, fd: this });
  }
}

const fs: Members = {
  existsSync: exists as never,
  exists: Object.assign(
    (path: unknown, done: unknown) => void setImmediate(done as () => void, ...([exists(path as Path)] as never as [])),
    {
      [PROMISIFY]: promised(exists),
    },
  ),
  createReadStream: (...args) => Reflect.construct(streams().ReadStream, args),
  createWriteStream: (...args) => Reflect.construct(streams().WriteStream, args),
};
const promises: Members = {};
const handleMethods = FileHandle.prototype as unknown as Members;

/** A `FileHandle` needs no such check: once it is closed, its operations fail with EBADF. */
function checkingDescriptor(operation: (fd: never, ...rest: never[]) => unknown): (...args: never[]) => unknown {
  return (fd, ...rest) => operation(integer(fd, 'fd', 0, INT32_MAX) as never, ...rest);
}

for (const [name, unchecked] of Object.entries(calls)) {
  const takesDescriptor = /^(f.*|close|read|writev?)$/.test(name);
  const operation = takesDescriptor ? checkingDescriptor(unchecked) : unchecked;
  fs[name] = withCallback(operation);
  fs[`${name}Sync`] = synchronous(operation);
  if (!takesDescriptor) promises[name] = promised(operation);
}

for (const [name, [countName, bufferName]] of Object.entries(TRANSFERS)) {
  const operation = calls[name as keyof typeof TRANSFERS];
  const complete = (args: readonly unknown[]) => (name === 'read' ? readArguments(args) : args);
  const transfer = async (fd: unknown, ...given: unknown[]) => {
    const args = complete(given);
    return { [countName]: await promised(operation)(fd, ...args), [bufferName]: args[0] };
  };
  const transferWithCallback = (fd: unknown, ...given: unknown[]) => {
    const done = ofType('function', popCallback(given), 'cb') as (...results: unknown[]) => void;
    const args = complete(given);
    withCallback(checkingDescriptor(operation))(fd, ...args, (error: unknown, count = 0) =>
      done(error, count, args[0]),
    );
  };
  fs[name] = Object.assign(transferWithCallback, { [PROMISIFY]: transfer });
  handleMethods[name] = function (this: FileHandle, ...args) {
    return transfer(this.fd, ...args);
  };
}

const ON_HANDLES = {
  ...{ sync: calls.fsync, datasync: calls.fdatasync, stat: calls.fstat, truncate: calls.ftruncate },
  ...{ chmod: calls.fchmod, chown: calls.fchown, utimes: calls.futimes },
  ...{ readFile: calls.readFile, writeFile: calls.writeFile, appendFile: calls.appendFile },
};
for (const [name, operation] of Object.entries(ON_HANDLES)) {
  handleMethods[name] = function (this: FileHandle, ...args) {
    return promised(operation)(this.fd, ...args);
  };
}
system.complete(handleMethods, 'FileHandle', { names: 'readableWebStream readv' }, 'node:fs');

fs.close = (fd, done = () => {}) => withCallback(checkingDescriptor(calls.close))(fd, done);
for (const name of ['realpath', 'realpathSync']) Object.assign(fs[name]!, { native: fs[name] });
promises.open = async (...args) => new FileHandle((await promised(calls.open)(...args)) as number);
for (const name of ['writeFile', 'appendFile'] as const) {
  promises[name] = async (file, data, options) => {
    if (!isChunks(data)) return promised(calls[name])(file, data, options);
    const { encoding } = optionsOf(options as Options);
    const chunks = [];
    for await (const chunk of data)
      chunks.push(ArrayBuffer.isView(chunk) ? bytesOf(chunk) : Buffer.from(chunk, encoding as BufferEncoding));
    return promised(calls[name])(file, Buffer.concat(chunks), options);
  };
}
// The path is resolved at once, because the working directory may change before the removal.
fs.mkdtempDisposableSync = (...args) => {
  const path = synchronous(calls.mkdtemp)(...args);
  const absolute = absolutePath(path);
  const remove = () => void synchronous(calls.rm)(absolute, WHOLE_TREE);
  return { path, remove, [Symbol.dispose]: remove };
};
promises.mkdtempDisposable = async (...args) => {
  const path = await promised(calls.mkdtemp)(...args);
  const absolute = absolutePath(path);
  const remove = async () => void (await promised(calls.rm)(absolute, WHOLE_TREE));
  return { path, remove, [Symbol.asyncDispose]: remove };
};
onDemand(promises, 'constants', () => fs.constants);
for (const name of ['ReadStream', 'WriteStream'] as const) onDemand(fs, name, () => streams()[name]);

export default Object.assign(fs, { promises, Stats, Dir, Dirent });
