/** A TCP socket. Its results after a refusal, a reset or a shutdown are compared with Linux's by generated sequences. */
import { type Sockets, TcpSocket } from '../../os/net/sockets.ts';
import { DATA_RETRIES, WINDOW_SEGMENTS } from '../../os/net/tcp-settings.ts';
import * as C from '../abi/constants.ts';
import { Linger, TcpInfo } from '../abi/structs.ts';
import { attempt, E } from '../errno.ts';
import type { Thread } from '../kernel/tasks.ts';
import { EMPTY } from '../memory.ts';
import { InetSocket, receiveBuffer } from './inet-socket.ts';
import { ETHERNET_MTU } from './netlink.ts';
import { END_OF_STREAM, familyOf, type Received, type Socket } from './socket.ts';

export class StreamSocket extends InetSocket<TcpSocket> {
  /**
   * What the program has been told, which lags behind the connection. For example, a refused socket is `connecting`
   * until another call of connect reports the failure, and only then can it be used again.
   */
  private phase: 'unconnected' | 'connecting' | 'connected' | 'disconnecting' = 'unconnected';

  static create(family: number, sockets: Sockets): StreamSocket {
    return new StreamSocket(family, C.SOCK_STREAM, new TcpSocket(sockets));
  }

  /** Whether a connection or an attempt has ended, which shuts down both directions. */
  private get hasEnded(): boolean {
    return this.inner.error !== null || this.inner.connection?.isClosed === true;
  }

  get state(): number {
    const { connection, isConnecting, isShut } = this.inner;
    if (this.isListening) return C.TCP_LISTEN;
    if (connection === null || this.hasEnded) return C.TCP_CLOSE;
    if (isConnecting) return C.TCP_SYN_SENT;
    if (connection.hasReceivedEnd) return isShut.writing ? C.TCP_LAST_ACK : C.TCP_CLOSE_WAIT;
    if (!isShut.writing) return C.TCP_ESTABLISHED;
    return connection.unacknowledgedBytes > 0 ? C.TCP_FIN_WAIT1 : C.TCP_FIN_WAIT2;
  }

  /** The value of TCP_INFO. For a listener, Linux puts the length and the limit of its queue into two other fields. */
  get info(): Uint8Array {
    const { backlog, backlogLimit, connection, segmentBytes } = this.inner;
    return TcpInfo.encode({
      tcpi_state: this.state,
      tcpi_rto: DATA_RETRIES.waitUs,
      tcpi_snd_mss: segmentBytes,
      tcpi_rcv_mss: segmentBytes,
      tcpi_advmss: segmentBytes,
      tcpi_pmtu: ETHERNET_MTU,
      tcpi_snd_cwnd: WINDOW_SEGMENTS,
      tcpi_unacked: backlog?.length ?? connection?.unacknowledgedSegments,
      tcpi_sacked: backlog === null ? 0 : backlogLimit,
    });
  }

  override get peerAddress(): Uint8Array | null {
    return this.inner.isConnecting || this.hasEnded ? null : super.peerAddress;
  }

  override get lastPeerAddress(): Uint8Array | null {
    return super.peerAddress;
  }

  override get isListening(): boolean {
    return this.inner.backlog !== null;
  }

  override get unsentBytes(): number {
    return this.inner.connection?.unacknowledgedBytes ?? 0;
  }

  override applyOptions(): void {
    super.applyOptions();
    const { inner, options } = this;
    if (options.has('SO_KEEPALIVE'))
      inner.setKeepAlive({
        isOn: this.option('SO_KEEPALIVE') !== 0,
        idleUs: 1e6 * this.option('TCP_KEEPIDLE'),
        intervalUs: 1e6 * this.option('TCP_KEEPINTVL'),
        probes: this.option('TCP_KEEPCNT'),
      });
    const { l_onoff, l_linger } = Linger.decode(options.get('SO_LINGER') ?? EMPTY);
    inner.resetsOnClose = l_onoff !== 0 && l_linger === 0;
    this.lingerNs = l_onoff === 0 ? 0 : 1e9 * (l_linger >>> 0);
    inner.timeouts.userUs = 1000 * this.option('TCP_USER_TIMEOUT');
    inner.timeouts.openRetries = this.option('TCP_SYNCNT');
  }

  override listen(_thread: Thread, backlog: number): number {
    if (this.phase !== 'unconnected') return E.EINVAL;
    if (this.unreachablePort === null) this.inner.listen(backlog);
    else this.inner.backlog ??= [];
    return 0;
  }

  override accept(): Socket | number {
    if (this.inner.backlog?.length === 0) return E.EAGAIN;
    const socket = new StreamSocket(this.family, this.kind, this.inner.accept());
    socket.phase = 'connected';
    socket.options = new Map(this.options);
    socket.receiveTimeoutNs = this.receiveTimeoutNs;
    socket.sendTimeoutNs = this.sendTimeoutNs;
    socket.applyOptions();
    return socket;
  }

  connect(address: Uint8Array, thread: Thread): number {
    if (familyOf(address) === C.AF_UNSPEC) return this.disconnect();
    if (this.phase === 'connected' || this.isListening) return E.EISCONN;
    if (this.phase === 'disconnecting') return E.EINVAL;
    if (this.phase === 'connecting') return this.finishConnect() ?? E.EALREADY;
    const result = attempt(() => this.inner.connect(this.decode(address, thread)));
    // Even the node's own refusal is reported only after the call that has started the attempt.
    if (result === E.ECONNREFUSED) this.inner.onError('ECONNREFUSED');
    else if (result !== E.EINPROGRESS) return result;
    this.phase = 'connecting';
    return E.EINPROGRESS;
  }

  /** Returns the outcome of the attempt to connect, or undefined while it is in progress. */
  finishConnect(): number | undefined {
    if (this.state === C.TCP_SYN_SENT) return undefined;
    if (this.state !== C.TCP_CLOSE) {
      this.phase = 'connected';
      return 0;
    }
    const error = this.takeError() || E.ECONNABORTED;
    this.disconnect();
    return error;
  }

  private disconnect(): number {
    this.inner.disconnect();
    this.phase = 'unconnected';
    return 0;
  }

  override shutDown(reading: boolean, writing: boolean): number {
    const { state, inner } = this;
    if (state === C.TCP_LISTEN) return reading ? this.disconnect() : 0;
    if (state === C.TCP_SYN_SENT) return this.disconnect();
    if (this.phase === 'connecting') this.phase = state === C.TCP_CLOSE ? 'disconnecting' : 'connected';
    if (state === C.TCP_CLOSE) {
      inner.isShut.reading ||= reading;
      inner.isShut.writing ||= writing;
      return E.ENOTCONN;
    }
    inner.shutDown(reading, writing);
    inner.connection!.refusesData = inner.isShut.reading && inner.isShut.writing;
    return 0;
  }

  override events(_thread: Thread, wanted: number = C.POLLOUT): number {
    const { inner, hasEnded } = this;
    const { backlog, connection, isShut } = inner;
    if (backlog !== null) return backlog.length > 0 ? C.POLLIN : 0;
    if (inner.isConnecting) return 0;
    const isInputShut = hasEnded || isShut.reading || connection?.hasReceivedEnd === true;
    let events = inner.unreadBytes > 0 ? C.POLLIN : 0;
    if (isInputShut) events |= C.POLLIN | C.POLLRDHUP;
    if (wanted & (C.POLLOUT | C.POLLWRNORM) && inner.isWritable) events |= C.POLLOUT;
    if (connection === null || hasEnded || (isInputShut && isShut.writing)) events |= C.POLLHUP;
    if (inner.pendingError !== null) events |= C.POLLERR;
    return events;
  }

  receive(limit: number, peeks: boolean): Received | number {
    const { inner } = this;
    if (this.isListening) return E.ENOTCONN;
    if (inner.unreadBytes === 0) return this.resultWithoutData() || END_OF_STREAM;
    const into = receiveBuffer(Math.min(limit, inner.unreadBytes));
    return { bytes: into, length: inner.read(into, peeks) };
  }

  private resultWithoutData(): number {
    const { connection, isShut, pendingError } = this.inner;
    if (connection?.hasReceivedEnd) return 0;
    if (pendingError !== null) return this.takeError();
    if (this.hasEnded || isShut.reading) return 0;
    return connection === null ? E.ENOTCONN : E.EAGAIN;
  }

  send(bytes: Uint8Array, _to: Uint8Array | null, { kernel, process }: Thread): number {
    const { inner } = this;
    if (inner.connection === null) return this.takeError() || E.EPIPE;
    if (!inner.isWritable || inner.isConnecting) return E.EAGAIN;
    kernel.gaps.onServed(process);
    return attempt(() => inner.write(bytes));
  }
}
