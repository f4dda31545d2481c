import type { BindOptions, SocketOptions } from 'node:dgram';
import { EventEmitter } from 'node:events';
import { type Address, ANY_IP, dotted, isLoopbackIp, LOOPBACK_IP } from '../../../../os/net/names.ts';
import type { Binding } from '../../../../os/net/ports.ts';
import { MAX_DATAGRAM_BYTES } from '../../../../os/net/segment.ts';
import { codedError, destroyOnAbort, systemError } from '../errors.ts';
import { bufferOf, type Data, system } from '../support.ts';
import { bindError, boundIp } from './address.ts';

const { net } = system;

type Callback = (error?: Error | null, bytes?: number) => void;

const callbackIn = (args: readonly unknown[]) =>
  args.find((each) => typeof each === 'function') as Callback | undefined;

/** A program that receives `node` sees node names as addresses, so that it can compare them with `node.peers`. */
function shownAddress(ip: number): string {
  return system.hasMainFunction ? net.names[net.nodeAt(ip)]! : dotted(ip);
}

/** A program that sees names replies to its own node by name, even if the datagram came from the loopback address. */
function destinationOf(host: string, port: number): number | null {
  const ip = net.resolveIp(host);
  const meansLoopback = system.hasMainFunction && host === net.hostName && !net.receivesDatagrams({ ip: net.ip, port });
  return meansLoopback ? LOOPBACK_IP : ip;
}

/** A UDP socket. */
class Socket extends EventEmitter {
  readonly type: string;
  readonly #reusesAddress: boolean;
  #bound: Binding<unknown> | null = null;
  #remote: { readonly port: number; readonly address: string } | null = null;
  #isClosed = false;

  constructor(given: string | SocketOptions, listener?: Callback) {
    super();
    const options = typeof given === 'object' ? given : ({ type: given } as SocketOptions);
    system.refuseOptions('dgram.createSocket', options);
    this.type = options.type;
    this.#reusesAddress = options.reuseAddr === true;
    destroyOnAbort(this, options.signal, () => this.#isClosed || this.close());
    if (listener) this.on('message', listener);
  }

  bind(...args: unknown[]): this {
    this.#requireOpen();
    system.refuseOptions('socket.bind', args[0]);
    if (this.#bound !== null) throw codedError('ERR_SOCKET_ALREADY_BOUND', 'Socket is already bound');
    const port = Number((args[0] as { port?: number } | undefined)?.port ?? args[0]) || 0;
    const ip = boundIp(typeof args[1] === 'string' ? args[1] : (args[0] as BindOptions | undefined)?.address) ?? ANY_IP;
    try {
      this.#bound = net.bindUdp({ ip, port }, (data, from) => this.#receive(data, from), this.#reusesAddress);
    } catch (thrown) {
      process.nextTick(() => this.emit('error', bindError('bind', thrown, dotted(ip), port)));
      return this;
    }
    const callback = callbackIn(args);
    if (callback) this.once('listening', callback);
    system.handles.add(this);
    process.nextTick(() => {
      // A program that receives `node` sees names instead of addresses, so the family does not matter to it.
      if (this.type === 'udp6' && !system.hasMainFunction) system.unsupported('A udp6 socket');
      this.emit('listening');
    });
    return this;
  }

  #receive(data: Uint8Array, { ip, port }: Address): void {
    const remote = this.#remote;
    if (remote !== null && (remote.port !== port || net.resolve(remote.address) !== net.nodeAt(ip))) return;
    this.emit('message', Buffer.from(data), { address: shownAddress(ip), family: 'IPv4', port, size: data.length });
  }

  connect(port: number, ...args: unknown[]): void {
    if (this.#bound === null) this.bind();
    this.#remote = { port: Number(port), address: typeof args[0] === 'string' ? args[0] : 'localhost' };
    const callback = callbackIn(args);
    if (callback) this.once('connect', callback);
    process.nextTick(() => this.emit('connect'));
  }

  disconnect(): void {
    this.#remote = null;
  }

  /** `send(data[, offset, length][, port][, address][, callback])` */
  send(message: Data | readonly Data[], ...args: unknown[]): void {
    this.#requireOpen();
    if (this.#bound === null) this.bind();
    const callback = callbackIn(args);
    const rest = args.filter((each) => each !== callback);
    let data = Buffer.concat([message].flat().map((part) => bufferOf(part)));
    if (rest.length > (this.#remote === null ? 2 : 1)) {
      const [offset, length] = rest.splice(0, 2) as [number, number];
      data = data.subarray(offset, offset + length);
    }
    const { port, address } = this.#remote ?? { port: Number(rest[0]), address: String(rest[1] || 'localhost') };
    if (!(port > 0 && port < 65_536))
      throw Object.assign(new RangeError('Port should be > 0 and < 65536.'), { code: 'ERR_SOCKET_BAD_PORT' });
    const ip = destinationOf(address, port);
    if (ip === null) {
      const error = codedError('ENOTFOUND', `getaddrinfo ENOTFOUND ${address}`);
      setImmediate(() => (callback ? callback(error) : this.emit('error', error)));
    } else if (data.length > MAX_DATAGRAM_BYTES) {
      if (callback) process.nextTick(callback, codedError('EMSGSIZE', `send EMSGSIZE ${address}:${port}`));
    } else if (isLoopbackIp(this.#bound!.ip) && net.nodeAt(ip) !== net.id) {
      if (callback) process.nextTick(callback, codedError('EINVAL', `send EINVAL ${address}:${port}`));
    } else {
      if (!net.sendDatagram(this.#bound!, { ip, port }, data) && this.#remote !== null)
        setImmediate(
          () => this.#isClosed || this.emit('error', systemError('recvmsg', 'ECONNREFUSED', 'recvmsg ECONNREFUSED')),
        );
      // Use `setImmediate` instead of `nextTick`, so that virtual time advances even if the program sends again from
      // the callback.
      if (callback) setImmediate(callback, null, data.length);
    }
  }

  address(): object {
    this.#requireOpen();
    if (this.#bound === null) throw codedError('EBADF', 'getsockname EBADF');
    return {
      address: system.hasMainFunction ? net.hostName : dotted(this.#bound.ip),
      family: 'IPv4',
      port: this.#bound.port,
    };
  }

  close(callback?: Callback): this {
    this.#requireOpen();
    this.#isClosed = true;
    system.handles.delete(this);
    if (this.#bound !== null) net.unbind(this.#bound);
    if (callback) this.once('close', callback);
    process.nextTick(() => this.emit('close'));
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (!this.#isClosed) await new Promise((resolve) => this.close(resolve));
  }

  #requireOpen(): void {
    if (this.#isClosed) throw codedError('ERR_SOCKET_DGRAM_NOT_RUNNING', 'Not running');
  }

  setRecvBufferSize(): void {}
  setSendBufferSize(): void {}
  setTTL(): void {}

  ref(): this {
    system.unreferenced.delete(this);
    return this;
  }

  unref(): this {
    system.unreferenced.add(this);
    return this;
  }
}

export default {
  Socket,
  createSocket: (options: string | SocketOptions, listener?: Callback) => new Socket(options, listener),
};
