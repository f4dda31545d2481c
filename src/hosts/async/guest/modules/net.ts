import { EventEmitter } from 'node:events';
import { Duplex } from 'node:stream';
import type { Connection, ConnectionListener } from '../../../../os/net/tcp.js';
import type { System } from '../system.js';

declare const __system: System;
const { net } = __system;

type Callback = (error?: Error | null) => void;

interface Options {
  readonly allowHalfOpen?: boolean;
  readonly port?: number | string;
  readonly host?: string;
  readonly path?: string;
  readonly timeout?: number;
}

/** Parses `(options)` or `(port, host)`, each with an optional callback. */
function parse(args: readonly unknown[]): Options & { readonly callback: Callback | undefined } {
  const [first, second] = args;
  const callback = args.find((each) => typeof each === 'function') as Callback | undefined;
  const positional = { port: first === callback ? 0 : first, host: typeof second === 'string' ? second : undefined };
  const options = (typeof first === 'object' && first !== null ? first : positional) as Options;
  if (options.path || Number.isNaN(Number(options.port ?? 0))) __system.unsupported('A Unix socket', 'node:net');
  return { ...options, callback };
}

function systemError(syscall: string, code: string, detail = ''): Error {
  return Object.assign(new Error(`${syscall} ${code} ${detail}`.trim()), { code, syscall });
}

class Socket extends Duplex {
  connecting = false;
  remoteAddress: string | undefined;
  remotePort: number | undefined;
  readonly remoteFamily = 'IPv4';
  readonly localAddress = net.hostName;
  localPort: number | undefined;
  bytesRead = 0;
  bytesWritten = 0;
  timeout: number | undefined;
  #connection: Connection | null = null;
  #idle: NodeJS.Timeout | undefined;
  /** The unsent remainder of the write that is in progress. */
  #writing: { data: Buffer; readonly done: Callback } | null = null;
  #hadError = false;

  constructor({ allowHalfOpen = false }: Options = {}) {
    super({ allowHalfOpen });
  }

  static accepted(connection: Connection, options: Options): Socket {
    const socket = new Socket(options);
    connection.listener = socket.#listener();
    socket.#attach(connection);
    return socket;
  }

  get pending(): boolean {
    return this.#connection === null || this.connecting;
  }

  get readyState(): string {
    if (this.connecting) return 'opening';
    if (this.readable) return this.writable ? 'open' : 'readOnly';
    return this.writable ? 'writeOnly' : 'closed';
  }

  connect(...args: unknown[]): this {
    const { port, host, timeout, callback } = parse(args);
    if (this.destroyed) __system.unsupported('Reconnecting a closed net.Socket', 'node:net');
    if (callback) this.once('connect', callback);
    if (timeout) this.setTimeout(timeout);
    this.connecting = true;
    const peer = net.resolve(host || 'localhost');
    if (peer === null) setImmediate(() => this.destroy(systemError('getaddrinfo', 'ENOTFOUND', host)));
    else this.#attach(net.connect(peer, Number(port), this.#listener()));
    return this;
  }

  #attach(connection: Connection): void {
    this.#connection = connection;
    this.remoteAddress = net.environment.names[connection.peer];
    this.remotePort = connection.remotePort as number;
    this.localPort = connection.localPort as number;
  }

  #listener(): ConnectionListener {
    return {
      onOpen: () => {
        this.connecting = false;
        this.#idle?.refresh();
        this.#flush();
        this.emit('connect');
        this.emit('ready');
      },
      onReadable: () => {
        const data = this.#connection!.read();
        this.bytesRead += data.length;
        if (data.length > 0) {
          this.#idle?.refresh();
          this.push(Buffer.from(data));
        }
        if (!this.#connection!.isAtEnd) return;
        this.push(null);
        // Emits `end` even if the program never reads.
        this.read(0);
      },
      onWritable: () => this.#flush(),
      onError: (code) => {
        const address = `${this.remoteAddress}:${this.remotePort}`;
        this.destroy(this.connecting ? systemError('connect', code, address) : systemError('read', code));
      },
    };
  }

  #flush(): void {
    const writing = this.#writing;
    const connection = this.#connection;
    if (writing === null || connection === null || this.connecting) return;
    const count = connection.write(writing.data);
    connection.flush();
    writing.data = writing.data.subarray(count);
    if (count > 0) this.#idle?.refresh();
    if (writing.data.length > 0) return;
    this.#writing = null;
    writing.done();
  }

  override _read(): void {}

  override _write(data: Buffer, _encoding: string, done: Callback): void {
    this._writev([{ chunk: data }], done);
  }

  override _writev(chunks: readonly { readonly chunk: Buffer }[], done: Callback): void {
    if (this.#connection === null && !this.connecting) {
      done(Object.assign(new Error('Socket is closed'), { code: 'ERR_SOCKET_CLOSED' }));
      return;
    }
    this.#writing = { data: Buffer.concat(chunks.map(({ chunk }) => chunk)), done };
    this.bytesWritten += this.#writing.data.length;
    this.#flush();
  }

  override _final(done: Callback): void {
    if (this.connecting) this.once('connect', () => this._final(done));
    else {
      this.#connection?.end();
      done();
    }
  }

  override _destroy(error: Error | null, done: Callback): void {
    this.connecting = false;
    this.#hadError = Boolean(error);
    this.#connection?.close();
    clearTimeout(this.#idle);
    done(error);
  }

  override emit(event: string | symbol, ...args: unknown[]): boolean {
    return event === 'close' ? super.emit(event, this.#hadError) : super.emit(event, ...args);
  }

  resetAndDestroy(): this {
    this.#connection?.reset();
    return this.destroy();
  }

  destroySoon(): void {
    this.end(() => this.destroy());
  }

  setTimeout(ms: number, listener?: () => void): this {
    clearTimeout(this.#idle);
    this.timeout = ms;
    this.#idle = ms > 0 && !this.destroyed ? setTimeout(() => this.emit('timeout'), ms) : undefined;
    if (listener === undefined) return this;
    return ms > 0 ? this.once('timeout', listener) : this.off('timeout', listener);
  }

  address(): object {
    return { address: this.localAddress, family: 'IPv4', port: this.localPort };
  }

  setKeepAlive(): this {
    return this;
  }

  setNoDelay(): this {
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

class Server extends EventEmitter {
  readonly #options: Options;
  #port: number | null = null;
  #connections = 0;
  #isClosing = false;

  constructor(...args: unknown[]) {
    super();
    const { callback, ...options } = parse(args);
    this.#options = options;
    if (callback) this.on('connection', callback);
  }

  get listening(): boolean {
    return this.#port !== null;
  }

  listen(...args: unknown[]): this {
    const { port: given, callback } = parse(args);
    const port = Number(given ?? 0) || net.ephemeralPort();
    if (callback) this.once('listening', callback);
    if (net.servers.has(port)) {
      process.nextTick(() => this.emit('error', systemError('listen', 'EADDRINUSE', `:${port}`)));
      return this;
    }
    this.#port = port;
    net.servers.set(port, (connection) => {
      this.#connections += 1;
      const socket = Socket.accepted(connection, this.#options).once('close', () => {
        this.#connections -= 1;
        this.#closeIfIdle();
      });
      this.emit('connection', socket);
    });
    process.nextTick(() => this.emit('listening'));
    return this;
  }

  close(callback?: Callback): this {
    const notRunning = Object.assign(new Error('Server is not running.'), { code: 'ERR_SERVER_NOT_RUNNING' });
    const error = this.listening ? undefined : notRunning;
    if (callback) this.once('close', () => callback(error));
    if (this.#port !== null) net.servers.delete(this.#port);
    this.#port = null;
    this.#isClosing = true;
    this.#closeIfIdle();
    return this;
  }

  #closeIfIdle(): void {
    if (!this.#isClosing || this.#connections > 0) return;
    this.#isClosing = false;
    process.nextTick(() => this.emit('close'));
  }

  address(): object | null {
    return this.#port === null ? null : { address: net.hostName, family: 'IPv4', port: this.#port };
  }

  getConnections(callback: (error: null, count: number) => void): this {
    process.nextTick(callback, null, this.#connections);
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

const connect = (...args: unknown[]) => new Socket(parse(args)).connect(...args);
const isIPv4 = (text: string) => /^((25[0-5]|(2[0-4]|1\d|[1-9]|)\d)(\.(?!$)|$)){4}$/.test(text);
const isIPv6 = (text: string) => /^[\da-f:.]+$/i.test(text) && URL.canParse(`http://[${text}]`);

export default {
  Socket,
  Server,
  connect,
  createConnection: connect,
  createServer: (...args: unknown[]) => new Server(...args),
  isIPv4,
  isIPv6,
  isIP: (text: string) => (isIPv4(text) ? 4 : isIPv6(text) ? 6 : 0),
};
