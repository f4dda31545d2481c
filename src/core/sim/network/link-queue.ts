import type { Core } from '../core.ts';
import { RESET, type SimulationEvent } from '../events/event.ts';
import { Fifo, type Linked } from '../events/fifo.ts';
import type { Message, Microseconds } from '../message.ts';

export const UNLIMITED = Number.POSITIVE_INFINITY;

const SECOND_US = 1_000_000;

/** An arrival that is due `delay` after its packet has been transmitted. */
interface Flight {
  event: SimulationEvent;
  readonly delay: Microseconds;
}

interface Packet extends Linked<Packet> {
  readonly message: Message | null;
  readonly sentUs: Microseconds;
  bytes: number;
  /** The times at which the transmission begins and ends. */
  starts: Microseconds;
  departs: Microseconds;
  /** The latest arrival of any earlier packet on a FIFO link. */
  behind: Microseconds;
  /** A lost message has no flight, and a duplicated one has two. */
  readonly flights: Flight[];
}

/**
 * Decides when the packets of one link arrive. Each arrival is scheduled when its packet is sent, so that ties keep the
 * order of sending and a user who steps through a run sees every message. A limited link also keeps the packets that it
 * has not yet transmitted, and corrects their arrivals if its rate changes or an end fails.
 */
export class LinkQueue {
  private readonly core: Core;
  private readonly fifo: boolean;
  private isCut = false;
  /** Bytes per second. */
  private rate: number;
  private readonly packets = new Fifo<Packet>();
  private lastArrival: Microseconds = 0;
  /** On a FIFO link, the resets that may still be in flight, in order. */
  private readonly resets: Flight[] = [];

  constructor(core: Core, fifo: boolean, rate: number) {
    this.core = core;
    this.fifo = fifo;
    this.rate = rate;
  }

  get isLimited(): boolean {
    return this.rate !== UNLIMITED;
  }

  /** The time that the link still needs to transmit its packets. */
  get wait(): Microseconds {
    return Math.max(0, (this.packets.last?.departs ?? 0) - this.core.time);
  }

  /** The messages whose transmission has not ended, oldest first, or null if the link is idle. */
  get untransmitted(): readonly Message[] | null {
    if (this.wait === 0) return null;
    const messages: Message[] = [];
    for (let packet = this.packets.first; packet !== null; packet = packet.next)
      if (packet.message !== null && packet.departs > this.core.time) messages.push(packet.message);
    return messages;
  }

  /** Adds a packet, which occupies the link even if it is lost later. A reset has no message and no size. */
  load(message: Message | null): void {
    this.advance();
    if (this.rate === UNLIMITED && this.packets.first === null) return;
    const bytes = message === null ? 0 : sizeOf(message) + paddingOf(message);
    const { time } = this.core;
    this.append({ message, sentUs: time, bytes, starts: time, departs: time, behind: 0, flights: [], next: null });
  }

  /** Sets the time of an event to the arrival of the packet that was added last. */
  plan(event: SimulationEvent, delay: Microseconds): void {
    const flight = { event, delay };
    this.packets.last?.flights.push(flight);
    this.setArrival(event, delay);
    if (this.fifo && event.kind === RESET) this.noteReset(flight);
  }

  private noteReset(flight: Flight): void {
    const { resets, core } = this;
    while (resets.length > 0 && resets[0]!.event.time < core.time) resets.shift();
    resets.push(flight);
  }

  /** A cut loses every packet that is on the wire during it. */
  setCut(isCut: boolean): void {
    this.advance();
    this.isCut = isCut;
  }

  /** Transmits what is left of each packet at a new rate, and moves its arrivals. */
  setRate(rate: number): void {
    const { rate: old, core } = this;
    if (rate === old) return;
    const packets = this.unload();
    this.rate = rate;
    for (const packet of packets) {
      if (old !== UNLIMITED) packet.bytes = bytesLeft(packet, old, core.time);
      this.append(packet);
      for (const flight of packet.flights.filter(({ event }) => event.time > core.time)) {
        flight.event = flight.event.replacement();
        this.setArrival(flight.event, flight.delay);
        core.enqueue(flight.event);
      }
    }
  }

  /** Loses what the sender has not yet transmitted. What it has just sent over an idle link counts as having left. */
  cutPower(): void {
    this.advance();
    if (this.packets.first?.sentUs === this.core.time) return;
    for (const packet of this.unload()) lose(packet, 'loss');
  }

  /** Stops waiting for the packets of a connection that has ended. They delay no later packet by more than `limit`. */
  abandon(limit: Microseconds): void {
    this.unload();
    this.lastArrival = Math.min(this.lastArrival, this.core.time + limit);
    // A reset that arrived after messages of the next connection would seem to end that connection.
    for (const { event } of this.resets.splice(0)) if (event.time > this.lastArrival) event.lost = 'connection-lost';
  }

  /** Forgets the packets that were transmitted before now. The others would meet a limit that begins at this instant. */
  private advance(): void {
    const { packets, core } = this;
    while (packets.first !== null && packets.first.starts < core.time) {
      if (this.isCut) lose(packets.first, 'blocked');
      if (packets.first.departs >= core.time) return;
      packets.shift();
    }
  }

  private unload(): readonly Packet[] {
    this.advance();
    this.lastArrival = this.packets.first?.behind ?? this.lastArrival;
    return this.packets.drain();
  }

  private append(packet: Packet): void {
    const free = this.core.time + this.wait;
    if (packet.starts >= this.core.time) packet.starts = free;
    packet.departs = free + Math.ceil((packet.bytes * SECOND_US) / this.rate);
    packet.behind = this.lastArrival;
    this.packets.push(packet);
  }

  private setArrival(event: SimulationEvent, delay: Microseconds): void {
    const { last } = this.packets;
    if (last !== null) event.wireUs = last.departs - last.starts;
    event.time = this.core.time + this.wait + delay;
    if (!this.fifo) return;
    this.lastArrival = Math.max(event.time, this.lastArrival);
    event.time = this.lastArrival;
  }
}

function bytesLeft({ bytes, departs }: Packet, rate: number, now: Microseconds): number {
  return Math.min(bytes, ((departs - now) * rate) / SECOND_US);
}

function lose({ flights }: Packet, reason: 'blocked' | 'loss'): void {
  for (const { event } of flights) event.lost ||= reason;
}

/** The length of a message in JSON. In the data of a socket, a byte that JSON writes as `\u0000` or similar counts once. */
function sizeOf(message: Message): number {
  const bytes = (message as { readonly data?: { readonly $bytes?: unknown } | null }).data?.$bytes;
  const escapes = typeof bytes === 'string' ? JSON.stringify(bytes).match(/\\./g) : null;
  // `$decoded` repeats what the message already holds in encoded form.
  const sent = '$decoded' in message ? { ...message, $decoded: undefined } : message;
  return jsonOf(sent).length - 5 * (escapes?.filter((each) => each === '\\u').length ?? 0);
}

/** A replacer is slow, so it is used only if JSON has refused a `BigInt`, or may have written a collection as `{}`. */
function jsonOf(message: Message): string {
  try {
    const text = JSON.stringify(message);
    if (!text.includes('{}')) return text;
  } catch {
    // The second attempt throws again if the cause was not a BigInt.
  }
  return JSON.stringify(message, (_field, part: unknown) => {
    if (typeof part === 'bigint') return String(part);
    return part instanceof Map || part instanceof Set ? [...part] : part;
  });
}

/** A message can stand for a larger one, such as a chunk of a snapshot, by declaring the bytes that it leaves out. */
function paddingOf(message: Message): number {
  return (message as { readonly $padding?: number }).$padding ?? 0;
}
