import { fail } from '../../os/errno.ts';
import type { RegularFile } from '../../os/fs/inodes.ts';
import { OpenFile } from '../../os/fs/open-file.ts';
import type { Address } from '../../os/net/names.ts';
import { type Pollable, type Sockets, TcpSocket, UdpSocket } from '../../os/net/sockets.ts';
import { NotSimulatedError } from '../../shared/errors.ts';
import type { Memory } from '../memory.ts';
import { type Environment, Wasi } from '../wasi.ts';
import { Mappings } from './mappings.ts';

/** Go raises its limit on open files to the hard limit, which is 524,288 under systemd. */
const MOST_DESCRIPTORS = 524_288;
const [STDIN, STDERR] = [0, 2];
const [STATUS_TYPE_AT, STREAM_SOCKET] = [16, 6];

// The constants of wasm/node/overlay/std/syscall.
const DATAGRAM = 2;
const [SOCKET_LEVEL, TCP_LEVEL] = [0xffff, 6];
const OPTION = { keepAlive: 8, linger: 0x80, reusePort: 0x200, keepIdle: 4, keepInterval: 5, keepCount: 6 } as const;
const SHUT = { reading: 1, writing: 2 } as const;
const LOCK = { exclusive: 2, nonblocking: 4, unlock: 8 } as const;
const [WRITABLE, SHARED] = [2, 1];
const SIGNAL_ACTIONS = ['terminate', 'notify', 'ignore'] as const;

export const USE_NATIVE_HOST =
  "The native host lacks fewer features than WebAssembly: set 'target: native' in 'protocol' (see docs/real-software/go.md)";

/** A descriptor that yields one byte for each event. */
class Events implements Pollable {
  references = 0;
  readonly isWritable = false;
  /** Returns the next event, and consumes it unless `peeks` is true. */
  private readonly next: (peeks: boolean) => number | undefined;

  constructor(next: (peeks: boolean) => number | undefined) {
    this.next = next;
  }

  get isReadable(): boolean {
    return this.next(true) !== undefined;
  }

  read(into: Uint8Array): number {
    into[0] = this.next(false) ?? fail('EAGAIN');
    return 1;
  }

  write(): never {
    fail('EBADF');
  }

  close(): void {}
}

/**
 * The system calls of a server: WASI, and the calls for sockets, syncs, locks, mappings and signals that the Go overlay
 * adds. Only `poll_oneoff` suspends the whole process. Any other wait blocks only the calling goroutine.
 */
export class ServerWasi extends Wasi {
  private readonly sockets: Sockets;
  private readonly mappings: Mappings;
  private readonly locks = new Map<number, { readonly inode: number; readonly how: number }>();
  private readonly signalActions = new Map<number, (typeof SIGNAL_ACTIONS)[number]>();
  private readonly signals: number[] = [];

  constructor(memory: Memory, environment: Environment & { readonly sockets: Sockets }) {
    super(memory, environment);
    this.sockets = environment.sockets;
    this.mappings = new Mappings(memory);
    this.descriptors.limit = MOST_DESCRIPTORS;
  }

  /** Returns false if the program does not handle or ignore the signal, which then ends it. */
  signal(signal: number): boolean {
    const action = this.signalActions.get(signal) ?? 'terminate';
    if (action === 'notify') this.signals.push(signal);
    return action !== 'terminate';
  }

  protected override isReady(fd: number, forReading: boolean): boolean {
    const pollable = this.findPollable(fd);
    if (pollable === undefined) return super.isReady(fd, forReading);
    return forReading ? pollable.isReadable : pollable.isWritable;
  }

  private add(pollable: Pollable, result: number): void {
    this.memory.set32(result, this.addDescriptor(pollable));
  }

  private findPollable(fd: number): Pollable | undefined {
    const found = this.descriptors.find(fd);
    return found instanceof OpenFile ? undefined : (found as Pollable | undefined);
  }

  private pollable(fd: number): Pollable {
    return this.findPollable(fd) ?? fail('EBADF');
  }

  private socket(fd: number): TcpSocket | UdpSocket {
    const socket = this.findPollable(fd);
    return socket instanceof TcpSocket || socket instanceof UdpSocket ? socket : fail('ENOTSOCK');
  }

  private tcp(fd: number): TcpSocket {
    const socket = this.socket(fd);
    return socket instanceof TcpSocket ? socket : fail('EINVAL');
  }

  private udp(fd: number): UdpSocket {
    const socket = this.socket(fd);
    return socket instanceof UdpSocket ? socket : fail('EINVAL');
  }

  private setAddress({ ip, port }: Address, ipAt: number, portAt: number): void {
    this.memory.set32(ipAt, ip);
    this.memory.set32(portAt, port);
  }

  // --- Descriptors ---

  /** Standard input is empty, as under a service manager. */
  override fd_read(fd: number, vector: number, length: number, result: number): void {
    if (fd === STDIN) this.memory.set32(result, 0);
    else if (!this.findPollable(fd)) super.fd_read(fd, vector, length, result);
    else this.memory.set32(result, this.pollable(fd).read(this.memory.buffer(vector)));
  }

  /** Both standard streams are the log. */
  override fd_write(fd: number, vector: number, length: number, result: number): void {
    if (this.findPollable(fd)) {
      this.memory.set32(result, this.pollable(fd).write(this.memory.buffer(vector)));
      this.onSent();
    } else super.fd_write(Math.max(fd, STDERR), vector, length, result);
  }

  /** Fails with EINPROGRESS instead of blocking the process. The Go overlay handles that error by syncing the file. */
  protected override sync(): void {
    fail('EINPROGRESS');
  }

  override fd_close(fd: number): void {
    this.locks.delete(fd);
    super.fd_close(fd);
  }

  override fd_fdstat_get(fd: number, result: number): void {
    super.fd_fdstat_get(!this.findPollable(fd) ? fd : STDIN, result);
  }

  /**
   * Reports the log streams as sockets, as under a service manager, because a server would colour its output on a
   * terminal.
   */
  override fd_filestat_get(fd: number, result: number): void {
    super.fd_filestat_get(fd, result);
    if (fd !== STDIN && fd <= STDERR) this.memory.bytes[result + STATUS_TYPE_AT] = STREAM_SOCKET;
  }

  // --- Sockets ---

  sock_open(kind: number, result: number): void {
    this.add(new (kind === DATAGRAM ? UdpSocket : TcpSocket)(this.sockets), result);
  }

  sock_bind(fd: number, ip: number, port: number): void {
    const socket = this.socket(fd);
    // On Linux, Go sets SO_REUSEADDR on every listening socket.
    if (socket instanceof TcpSocket) socket.reusesAddress = true;
    socket.bind({ ip: ip >>> 0, port });
  }

  sock_listen(fd: number): void {
    this.tcp(fd).listen();
  }

  sock_connect(fd: number, ip: number, port: number): void {
    this.socket(fd).connect({ ip: ip >>> 0, port });
  }

  sock_accept(fd: number, _flags: number, result: number): void {
    this.add(this.tcp(fd).accept(), result);
  }

  /** A negative descriptor asks for the address of the node. */
  sock_name(fd: number, ofPeer: number, ip: number, port: number): void {
    const { local, remote } = fd < 0 ? { local: { ip: this.sockets.net.ip, port: 0 }, remote: null } : this.socket(fd);
    this.setAddress(ofPeer ? (remote ?? fail('ENOTCONN')) : local, ip, port);
  }

  sock_error(fd: number): void {
    const socket = this.socket(fd);
    if (socket.error !== null) fail(socket.error);
    if (socket instanceof TcpSocket && socket.isConnecting) fail('EINPROGRESS');
  }

  /** Other options are accepted and have no effect. */
  sock_option(fd: number, level: number, option: number, value: number): void {
    const socket = this.socket(fd);
    if (level === SOCKET_LEVEL && option === OPTION.reusePort) socket.reusesPort = value !== 0;
    if (!(socket instanceof TcpSocket)) return;
    if (level === SOCKET_LEVEL && option === OPTION.linger) socket.resetsOnClose = value === 0;
    if (level === SOCKET_LEVEL && option === OPTION.keepAlive) socket.setKeepAlive({ isOn: value !== 0 });
    // Go passes 0 for its own defaults, and a negative number to keep a setting.
    if (level !== TCP_LEVEL || value < 0) return;
    if (option === OPTION.keepIdle) socket.setKeepAlive({ idleUs: (value || 15) * 1e6 });
    if (option === OPTION.keepInterval) socket.setKeepAlive({ intervalUs: (value || 15) * 1e6 });
    if (option === OPTION.keepCount) socket.setKeepAlive({ probes: value || 9 });
  }

  sock_sendto(fd: number, at: number, length: number, ip: number, port: number): void {
    this.udp(fd).sendTo(this.memory.slice(at, length), { ip: ip >>> 0, port });
    this.onSent();
  }

  sock_recvfrom(fd: number, at: number, length: number, result: number, ip: number, port: number): void {
    const { count, from } = this.udp(fd).receive(this.memory.slice(at, length));
    this.memory.set32(result, count);
    this.setAddress(from, ip, port);
  }

  sock_shutdown(fd: number, how: number): void {
    this.tcp(fd).shutDown((how & SHUT.reading) !== 0, (how & SHUT.writing) !== 0);
  }

  // --- Files ---

  /** Returns a descriptor that becomes readable when the sync is complete. */
  file_sync_start(fd: number, result: number): void {
    if (fd <= STDERR) fail('EINVAL');
    const sync = this.opened(fd).sync();
    const next = (peeks: boolean) => (!sync.isDone ? undefined : peeks || sync.error === null ? 0 : fail(sync.error));
    this.add(new Events(next), result);
  }

  file_lock(fd: number, how: number): void {
    const inode = this.opened(fd).inode.number;
    this.locks.delete(fd);
    if (how & LOCK.unlock) return;
    const isTaken = this.locks.values().some((lock) => lock.inode === inode && (lock.how | how) & LOCK.exclusive);
    if (!isTaken) this.locks.set(fd, { inode, how });
    else if (how & LOCK.nonblocking) fail('EAGAIN');
    else throw new NotSimulatedError(`waited for a file lock, which is not simulated. ${USE_NATIVE_HOST}`);
  }

  private mappable(fd: number): RegularFile {
    const { inode } = this.opened(fd);
    return inode.type === 'file' ? inode : fail('EISDIR');
  }

  file_map_size(fd: number, offset: bigint, length: bigint, result: number): void {
    if (length <= 0n || offset < 0n) fail('EINVAL');
    this.memory.set32(result, this.mappings.sizeFor(this.mappable(fd), Number(offset), Number(length)));
  }

  file_map(fd: number, offset: bigint, length: bigint, at: number, size: number, access: number, flags: number): void {
    if (access & WRITABLE && flags & SHARED)
      throw new NotSimulatedError(
        `mapped ${this.opened(fd).inode.path} for writing, which is not simulated. ${USE_NATIVE_HOST}`,
      );
    this.mappings.add(at, { file: this.mappable(fd), offset: Number(offset), length: Number(length), size });
  }

  file_unmap(at: number, result: number): void {
    this.memory.set32(result, this.mappings.remove(at) ?? fail('EINVAL'));
  }

  // --- Signals ---

  signal_open(result: number): void {
    this.add(new Events((peeks) => (peeks ? this.signals[0] : this.signals.shift())), result);
  }

  signal_action(signal: number, action: number): void {
    this.signalActions.set(signal, SIGNAL_ACTIONS[action]!);
  }
}
