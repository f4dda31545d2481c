import type { Microseconds } from '../../../core/sim/message.ts';
import { copyToProgram, prefixOf } from '../data.ts';
import { type BlockedWrite, withoutBlockedWrites } from './blocked-writes.ts';
import { ByteQueue } from './byte-queue.ts';
import { LINGER_US, type Occupation, type Reuse } from './lingering.ts';
import type { Address } from './names.ts';
import { RoundTrips } from './round-trips.ts';
import type { OrphanedConnection, Segment, Service } from './segment.ts';
import type { ConnectionListener, ConnectionOwner, Labeller, TcpErrorCode } from './tcp-interfaces.ts';
import { Prober } from './tcp-probes.ts';
import {
  DATA_RETRIES,
  DEFAULT_TIMEOUTS,
  doubled,
  HTTP_PORT,
  type KeepAlive,
  OPEN_RETRIES,
  RECEIVE_BUFFER_BYTES,
  WINDOW_SEGMENTS,
} from './tcp-settings.ts';

type Outgoing = Omit<Segment, '$to' | '$from'>;

interface Unacknowledged {
  readonly segment: Outgoing;
  /** When each transmission of the segment leaves the link's queue, latest first. Null if that is not known yet. */
  readonly departures: (Microseconds | null)[];
  timer: number;
  /** True if the timer has been set again to allow for the time in the queue. */
  isExtended?: boolean;
}

/** One end of a connection. Data arrives once and in order, and is retransmitted during a partition. */
export class Connection {
  readonly id: number;
  readonly peer: number;
  readonly localIp: number;
  readonly remoteIp: number;
  readonly localPort: Service;
  remotePort: Service;
  /** Null until the server has accepted the connection, and after the application has closed it. */
  listener: ConnectionListener | null = null;
  /** Whether the connection waits for the program to accept it. Linux resets such a connection if the process ends. */
  isQueued = false;
  /** The options of the socket, if the connection keeps other sockets from binding to its local address. */
  socket: (Reuse & { readonly resetsOnClose: boolean }) | null = null;
  /** Whether new data causes a reset, because the program has closed the socket or shut down both directions. */
  refusesData = false;
  timeouts = DEFAULT_TIMEOUTS;
  readonly #owner: ConnectionOwner;
  #labeller: Labeller | null = null;
  #closedByProgramUs: Microseconds | null = null;
  /** Whether this end closed its sending direction before the peer did. Only that end enters TIME_WAIT. */
  #hasEndedFirst = false;
  #peerId: number | undefined;
  #state: 'connecting' | 'half-open' | 'open' | 'closed' = 'half-open';

  readonly #outbox = new ByteQueue();
  #sent = 0;
  #isSending = false;
  #blockedWrites: BlockedWrite[] = [];
  #end: 'queued' | 'sent' | null = null;
  /** Segments and their retransmission timers, by sequence number. Sequence number 0 belongs to TcpOpen. */
  readonly #unacked = new Map<number, Unacknowledged>();
  readonly #roundTrips = new RoundTrips();
  /** When this end has sent TcpAccept. The handshake gives the accepting end its first round trip. */
  readonly #acceptedUs: Microseconds[] = [];
  /** The peer's window is closed while its buffer has filled up more often than it has been drained. */
  readonly #peerBuffer = { full: 0, drained: 0 };

  readonly #inbox = new ByteQueue();
  readonly #buffer = { full: 0, drained: 0 };
  readonly #early = new Map<number, Outgoing>();
  #received = 0;
  #hasReceivedEnd = false;
  #hasPeerEnded = false;

  #keepAlive: KeepAlive | null = null;
  #prober: Prober | null = null;
  /** When the user timeout began: at the handshake, a retransmission, or a probe of a closed window with data waiting. */
  #stalledSinceUs: Microseconds | null = null;

  constructor(owner: ConnectionOwner, id: number, peer: number, local: Address<Service>, remote: Address<Service>) {
    this.#owner = owner;
    this.id = id;
    this.peer = peer;
    this.localIp = local.ip;
    this.localPort = local.port;
    this.remoteIp = remote.ip;
    this.remotePort = remote.port;
  }

  /** The labeller also sees the data that arrived before a paused program accepted the connection. */
  set labeller(labeller: Labeller | null) {
    this.#labeller = labeller;
    if (this.#inbox.length > 0) labeller?.received(this.#inbox.peek());
  }

  get unreadBytes(): number {
    return this.#inbox.length;
  }

  /** Whether the peer has closed its sending direction and all of its data has been read. */
  get isAtEnd(): boolean {
    return this.#hasReceivedEnd && this.#inbox.length === 0;
  }

  /** How many bytes `write` would accept. */
  get writableBytes(): number {
    if (this.#state !== 'open' || this.#end !== null) return 0;
    const { segmentBytes, sendBufferBytes } = this.#owner;
    return Math.max(0, this.#freeSegments * segmentBytes + sendBufferBytes - this.#outbox.length);
  }

  /** Whether `writableBytes` is positive. Polling asks this of every socket, and most have nothing to send. */
  get isWritable(): boolean {
    if (this.#state !== 'open' || this.#end !== null) return false;
    return this.#outbox.length < this.#owner.sendBufferBytes || this.writableBytes > 0;
  }

  /** The written bytes that the peer has not acknowledged. As on Linux, the end of the stream counts as one. */
  get unacknowledgedBytes(): number {
    if (this.#state === 'closed') return 0;
    let count = this.#outbox.length + Number(this.#end === 'queued');
    for (const { segment } of this.#unacked.values())
      count += segment.data instanceof Uint8Array ? segment.data.length : Number(segment.type === 'TcpEnd');
    return count;
  }

  get unacknowledgedSegments(): number {
    return this.#unacked.size;
  }

  get hasReceivedEnd(): boolean {
    return this.#hasReceivedEnd;
  }

  get isClosed(): boolean {
    return this.#state === 'closed';
  }

  get isHalfOpen(): boolean {
    return this.#state === 'half-open';
  }

  get occupation(): Occupation | null {
    return this.#occupationAfter(this.#closedByProgramUs ?? Number.POSITIVE_INFINITY);
  }

  #occupationAfter(closedUs: Microseconds): Occupation | null {
    if (this.socket === null) return null;
    const { reusesAddress, reusesPort } = this.socket;
    const port = this.localPort as number;
    return { ip: this.localIp, port, reusesAddress, reusesPort, untilUs: closedUs + LINGER_US };
  }

  get #freeSegments(): number {
    return this.#peerBuffer.full > this.#peerBuffer.drained ? 0 : Math.max(0, WINDOW_SEGMENTS - this.#unacked.size);
  }

  /** @param fallback the port to use if the peer has no service `http` */
  open(fallback = HTTP_PORT, addresses: Pick<Segment, '$ip' | '$source'> = {}): void {
    const $tcp = fallback === HTTP_PORT ? undefined : fallback;
    this.#state = 'connecting';
    this.#stalledSinceUs = this.#owner.now();
    this.#transmit(
      0,
      { type: 'TcpOpen', $port: this.localPort as number, port: this.remotePort, $tcp, ...addresses },
      OPEN_RETRIES,
    );
  }

  /** Copies as many bytes as fit into the send buffer, and returns their number. `flush` sends them. */
  write(bytes: Uint8Array): number {
    const count = Math.min(bytes.length, this.writableBytes);
    this.#outbox.push(new Uint8Array(prefixOf(bytes, count)));
    this.#noteWrite(count);
    return count;
  }

  #noteWrite(size: number): void {
    const sync = this.#owner.blockingSync();
    if (this.#blockedWrites.at(-1)?.sync.isDone) this.#blockedWrites = [];
    if (sync !== null) this.#blockedWrites.push({ sync, size });
  }

  /** Sends as much of the send buffer as the window allows. The rest follows as the peer acknowledges it. */
  flush(): void {
    if (this.#state !== 'open') return;
    while (this.#outbox.length > 0 && this.#freeSegments > 0) {
      const data = this.#outbox.take(this.#owner.segmentBytes);
      const [label, $seq] = [this.#labeller?.label(data), this.#sent + 1];
      this.#sendNext(
        label ? Object.assign({ type: 'TcpData' }, label, { $seq, data }) : { type: 'TcpData', $seq, data },
      );
    }
    if (this.#end !== 'queued' || this.#outbox.length > 0) return;
    this.#end = 'sent';
    this.#sendNext({ type: 'TcpEnd', $seq: this.#sent + 1 });
  }

  /**
   * Sends JSON data as one segment, regardless of the window.
   *
   * @param type the name of the segment in traces and triggers
   */
  send(type: string, value: unknown): void {
    if (this.#state !== 'open') return;
    this.#noteWrite(1);
    this.#sendNext({ type, $seq: this.#sent + 1, data: value });
  }

  /** Returns the receive buffer without emptying it. */
  peek(): Uint8Array {
    return this.#inbox.peek();
  }

  /** Removes up to `limit` bytes from the receive buffer. */
  read(limit?: number): Uint8Array {
    const bytes = this.#inbox.take(limit);
    const buffer = this.#buffer;
    if (buffer.full > buffer.drained && this.#inbox.length <= RECEIVE_BUFFER_BYTES / 2) {
      buffer.drained = buffer.full;
      if (this.#state === 'open') this.#acknowledge();
    }
    return bytes;
  }

  /** Closes the sending direction, after the data in the send buffer. */
  end(): void {
    this.#hasEndedFirst ||= !this.#hasReceivedEnd;
    this.#end ??= 'queued';
    this.flush();
  }

  /**
   * Closes both directions. Written data is still delivered. As on Linux, unread data and any data that arrives later
   * cause a reset.
   */
  close(): void {
    this.listener = null;
    this.refusesData = true;
    this.#closedByProgramUs ??= this.#owner.now();
    if (this.#state === 'open' && this.#inbox.length === 0) this.end();
    else this.reset();
  }

  reset(): void {
    if (this.#state === 'open') this.#post({ type: 'TcpReset' });
    this.forget();
  }

  /** Discards the connection without notifying the peer. */
  forget(): void {
    this.#state = 'closed';
    for (const { timer } of this.#unacked.values()) this.#owner.stopTimer(timer);
    this.#unacked.clear();
    this.#prober?.stop();
    this.#owner.forget(this, this.#peerId);
  }

  /** Probes an idle peer, so that the connection fails if the peer has crashed. Null turns probing off. */
  setKeepAlive(settings: KeepAlive | null): void {
    this.#keepAlive = settings;
    this.#restartProbing();
  }

  receive(segment: Segment): void {
    const { type, $from } = segment;
    if (type === 'TcpReset') this.onReset();
    else if (type === 'TcpOpen') {
      this.#peerId = $from;
      this.#acceptedUs.push(this.#owner.now());
      this.#post({
        type: 'TcpAccept',
        $port: segment.port === this.localPort ? undefined : (this.localPort as number),
      });
    } else if (type === 'TcpAccept') this.#onAccept(segment);
    else if (type === 'TcpAck') this.#onAck(segment);
    else if (type === 'TcpProbe') this.#acknowledge();
    else if (this.#admits([segment])) {
      this.#acknowledge(segment.$seq);
      if (this.#reassemble([segment])) this.#owner.notify(() => this.listener?.onReadable?.());
    }
    this.#afterReceiving();
  }

  onReset(): void {
    // After both ends have closed, a reset only means that the peer has already discarded the connection.
    if (this.#end === 'sent' && this.#hasReceivedEnd) this.#finish();
    else if (this.#state === 'connecting') this.#fail('ECONNREFUSED');
    else this.#fail(this.#hasReceivedEnd ? 'EPIPE' : 'ECONNRESET');
  }

  /**
   * Called when the program ends. The result returns what the peer will still receive. It is a function because a
   * process that exits first waits for its syncs, and may be killed in that time.
   */
  orphan(): (() => OrphanedConnection) | null {
    if (this.#state !== 'open') return null;
    const ends = { peer: this.peer, $to: this.#peerId!, sent: this.#sent };
    if (this.#inbox.length > 0 || this.isQueued) return () => ({ ...ends, segments: null });
    if ((this.#hasEndedFirst || !this.#hasReceivedEnd) && !this.socket?.resetsOnClose)
      this.#owner.linger(this.#occupationAfter(this.#closedByProgramUs ?? this.#owner.now()));
    const last: Outgoing[] = [...this.#unacked.values()].map(({ segment }) => segment);
    // If a fault ends the process at the moment when it sends a segment, the stream ends before that segment.
    for (let $seq = this.#sent + 1; this.#outbox.length > 0 && !this.#isSending; $seq += 1)
      last.push({ type: 'TcpData', $seq, data: this.#outbox.take(this.#owner.segmentBytes) });
    const segments = last.map((segment) => ({ ...segment, $to: ends.$to, $from: this.id }));
    const writes = [...this.#blockedWrites];
    return () => ({ ...ends, segments: withoutBlockedWrites(segments, writes) });
  }

  /** Handles the last segments of a peer whose process has ended. They arrive again whenever this end sends anything. */
  receiveLast(segments: readonly Segment[]): void {
    if (this.#state === 'closed') return;
    if (this.#hasPeerEnded) {
      if (this.#unacked.size > 0 || this.#outbox.length > 0) this.onReset();
      return;
    }
    this.#hasPeerEnded = true;
    if (!this.#admits(segments)) return;
    const hasData = this.#reassemble(segments);
    if (this.#reassemble([{ type: 'TcpEnd', $seq: this.#received + 1 }]) || hasData)
      this.#owner.notify(() => this.listener?.onReadable?.());
    this.#afterReceiving();
  }

  #afterReceiving(): void {
    const buffer = this.#buffer;
    if (this.#inbox.length >= RECEIVE_BUFFER_BYTES && buffer.full === buffer.drained) buffer.full += 1;
    if (this.#end === 'sent' && this.#hasReceivedEnd && this.#unacked.size === 0) this.#finish();
    else this.#restartProbing();
  }

  /** Discards a connection that both ends have closed. */
  #finish(): void {
    if (this.#hasEndedFirst) this.#owner.linger(this.#occupationAfter(this.#owner.now()));
    this.forget();
  }

  #onAccept({ $from, $port }: Segment): void {
    if (this.#state !== 'connecting') return;
    this.#state = 'open';
    this.#peerId = $from;
    this.remotePort = $port ?? this.remotePort;
    this.#stopRetransmitting(0);
    this.#stalledSinceUs = null;
    // The service `http` needs no TcpEstablished segment, because the request follows immediately and completes the
    // handshake.
    if (this.remotePort !== 'http') this.#sendNext({ type: 'TcpEstablished', $seq: 1 });
    this.#owner.notify(() => this.listener?.onOpen?.());
    this.flush();
  }

  #onAck({ $seq, $full = 0, $drained = 0 }: Segment): void {
    const wasClosed = this.#freeSegments === 0;
    // Acknowledgements may be reordered, so only the highest counts are current.
    this.#peerBuffer.full = Math.max(this.#peerBuffer.full, $full);
    this.#peerBuffer.drained = Math.max(this.#peerBuffer.drained, $drained);
    const isNew = $seq !== undefined && this.#stopRetransmitting($seq);
    const hasReopened = wasClosed && this.#freeSegments > 0;
    if (isNew || hasReopened) this.#stalledSinceUs = null;
    this.flush();
    if (isNew || hasReopened) this.#owner.notify(() => this.listener?.onWritable?.());
  }

  /** Completes the handshake of a half-open connection, and hands the connection to its listening socket. */
  establish(): void {
    this.#state = 'open';
    this.#roundTrips.measure(this.#acceptedUs, this.#owner.now());
    this.#owner.accept(this);
  }

  /** Resets the connection and returns false if the segments have new data that no application will read. */
  #admits(segments: readonly Segment[]): boolean {
    // The client's first segment completes the handshake, so a stale TcpOpen never reaches the application.
    if (this.#state === 'half-open') {
      this.establish();
      if (!this.#owner.hasConnection(this.id)) return false;
    }
    const isRefused =
      this.refusesData && segments.some(({ $seq, data }) => $seq! > this.#received && data !== undefined);
    if (!isRefused) return true;
    this.reset();
    if (this.listener !== null) this.#owner.notify(() => this.listener?.onError('ECONNRESET'));
    return false;
  }

  /** Delivers the segments that are next in order. Returns true if they add to the byte stream or end it. */
  #reassemble(segments: readonly Outgoing[]): boolean {
    for (const segment of segments) if (segment.$seq! > this.#received) this.#early.set(segment.$seq!, segment);
    let isReadable = false;
    while (this.#early.has(this.#received + 1) && !this.#hasReceivedEnd) {
      const { type, data } = this.#early.get(++this.#received)!;
      this.#early.delete(this.#received);
      this.#hasReceivedEnd = type === 'TcpEnd';
      const bytes = bytesIn(data);
      if (bytes !== null) {
        this.#labeller?.received(bytes);
        this.#inbox.push(bytes);
      } else if (data !== undefined) this.#owner.notify(() => this.listener?.onValue?.(data));
      isReadable ||= bytes !== null || this.#hasReceivedEnd;
    }
    return isReadable;
  }

  #acknowledge($seq?: number): void {
    const { full, drained } = this.#buffer;
    this.#post(full === 0 ? { type: 'TcpAck', $seq } : { type: 'TcpAck', $seq, $full: full, $drained: drained });
  }

  #sendNext(segment: Outgoing): void {
    this.#isSending = true;
    this.#transmit(++this.#sent, segment, DATA_RETRIES);
    this.#isSending = false;
  }

  #transmit(sequence: number, segment: Outgoing, { waitUs, retries }: typeof DATA_RETRIES): void {
    this.#post(segment);
    const onTimeout = () => {
      const remainingUs = this.#remainingWait(sent, waitUs);
      sent.isExtended = remainingUs > 0;
      if (sent.isExtended) sent.timer = this.#owner.startTimer(remainingUs, onTimeout);
      else if (this.#givesUp(retries)) this.#fail('ETIMEDOUT');
      else this.#transmit(sequence, segment, { waitUs: this.#backOff(waitUs), retries: retries - 1 });
    };
    const departures = [this.#owner.departureTime(this.peer), ...(this.#unacked.get(sequence)?.departures ?? [])];
    const sent: Unacknowledged = { segment, departures, timer: this.#owner.startTimer(waitUs, onTimeout) };
    this.#unacked.set(sequence, sent);
  }

  /**
   * Returns how much longer a segment waits for its acknowledgement after its timer has expired. Like Linux
   * (skb_still_in_host_queue), a sender never retransmits a segment that is still in its own queue.
   */
  #remainingWait({ departures }: Unacknowledged, waitUs: Microseconds): Microseconds {
    const nowUs = this.#owner.now();
    departures[0] ??= this.#owner.departureTime(this.peer);
    const departureUs = departures[0] ?? nowUs;
    const remainingUs = departureUs + this.#roundTrips.allowanceUs + waitUs - nowUs;
    return this.#stalledSinceUs === null ? remainingUs : Math.min(remainingUs, this.#patienceUs());
  }

  /** Corrects the departures of queued segments after a change of the link's rate. Returns the timers that are now too late. */
  rescaleQueue(factor: number): readonly number[] {
    const nowUs = this.#owner.now();
    const late: number[] = [];
    for (const { departures, timer, isExtended } of this.#unacked.values()) {
      const leftUs = (departures[0] ?? nowUs) - nowUs;
      if (leftUs <= 0) continue;
      departures[0] = nowUs + Math.round(leftUs * factor);
      if (isExtended && factor < 1) late.push(timer);
    }
    return late;
  }

  /** Whether to fail instead of retransmitting. The user timeout replaces the retry count, except in the handshake. */
  #givesUp(retriesLeft: number): boolean {
    const { userUs, openRetries } = this.timeouts;
    if (this.#patienceUs() <= 0) return true;
    return this.#state === 'connecting'
      ? OPEN_RETRIES.retries - retriesLeft >= openRetries
      : userUs === 0 && retriesLeft <= 0;
  }

  #backOff(waitUs: Microseconds): Microseconds {
    return Math.min(doubled(waitUs), this.#patienceUs());
  }

  /** Starts the user timeout unless it is running, and returns the time that is left of it. */
  #patienceUs(): Microseconds {
    const [nowUs, { userUs }] = [this.#owner.now(), this.timeouts];
    this.#stalledSinceUs ??= nowUs;
    return userUs === 0 ? Number.POSITIVE_INFINITY : this.#stalledSinceUs + userUs - nowUs;
  }

  #stopRetransmitting(sequence: number): boolean {
    const sent = this.#unacked.get(sequence);
    if (sent === undefined) return false;
    this.#owner.stopTimer(sent.timer);
    this.#roundTrips.measure(sent.departures, this.#owner.now());
    return this.#unacked.delete(sequence);
  }

  /** A closed window is probed too, because the acknowledgement that reopens it may be lost. */
  #restartProbing(): void {
    this.#prober?.stop();
    if (this.#state !== 'open') return;
    if (this.#peerBuffer.full > this.#peerBuffer.drained) this.#requireProber().probeWindow();
    else if (this.#keepAlive !== null) this.#requireProber().probeIdlePeer(this.#keepAlive);
  }

  /** Most connections never need a prober. */
  #requireProber(): Prober {
    this.#prober ??= new Prober(this.#owner, {
      hasUnacknowledgedData: () => this.#unacked.size > 0,
      hasUnsentData: () => this.#outbox.length > 0,
      userTimeoutUs: () => this.timeouts.userUs,
      patienceUs: () => this.#patienceUs(),
      sendProbe: () => this.#post({ type: 'TcpProbe' }),
      timeOut: () => this.#fail('ETIMEDOUT'),
    });
    return this.#prober;
  }

  #post(segment: Outgoing): void {
    this.#owner.send(this.peer, Object.assign({}, segment, { $to: this.#peerId, $from: this.id }));
  }

  #fail(code: TcpErrorCode): void {
    this.forget();
    this.#owner.notify(() => this.listener?.onError(code));
  }
}

function bytesIn(data: unknown): Uint8Array | null {
  return typeof data === 'object' && data !== null && '$bytes' in data ? (copyToProgram(data) as Uint8Array) : null;
}
