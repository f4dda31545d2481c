/**
 * Finds the applications' messages in the TCP segments of a run. It reads only the bytes, so it works for every host,
 * and it runs only while a trace is recorded, so it cannot change the run.
 */

import { asText } from '../../core/base/text/bytes.ts';
import type { Decoded, WireDecoder } from '../../core/plugin/wire-decoder.ts';
import type { Message, NodeId } from '../../core/sim/message.ts';
import { http, isHttpStart } from './http.ts';
import { isPostgresStart, postgres } from './postgres.ts';
import { REDIS_START, redis } from './redis.ts';
import { type Parser, type Protocol, Stream, UnknownBytes } from './stream.ts';

/** The fields of a TCP segment that matter here. */
interface Segment {
  readonly type: string;
  readonly $from?: number;
  readonly $to?: number;
  readonly $seq?: number;
  readonly data?: { readonly $bytes?: string } | null;
}

/** No host splits a write into segments that are smaller than this. */
const FULL_SEGMENT_BYTES = 1460;

/** Decodes both directions of one connection. The first bytes that the client sends decide the protocol. */
export class Conversation {
  private readonly streams = [new Stream(), new Stream()] as const;
  private parsers: (Parser | null)[] | null = null;
  /** For each side, whether its last segment was full and ended within a line of text. */
  private readonly unfinished = [false, false];

  /** Returns the messages that the bytes complete. */
  read(sender: 'client' | 'server', bytes: string): readonly Decoded[] {
    const side = sender === 'client' ? 0 : 1;
    this.parsers ??= [...((side === 0 && protocolOf(bytes)?.(...this.streams)) || [null, null])];
    const [stream, parser] = [this.streams[side], this.parsers[side]];
    stream.unread += bytes;
    if (parser == null || !advance(parser)) {
      this.parsers[side] = null;
      const text = asText(stream.found.length === 0 ? withoutLengths(bytes) : stream.unread);
      // A driver and its server share a node, so the names of the nodes do not show the direction.
      const label = sender === 'server' && !REDIS_START.test(bytes) ? 'the response ' : '';
      if (text) stream.message((this.unfinished[side] ? 'the continuation …' : label) + text);
      this.unfinished[side] = Boolean(text) && bytes.length >= FULL_SEGMENT_BYTES && !bytes.endsWith('\n');
      stream.unread = '';
    }
    return stream.found.splice(0);
  }
}

function protocolOf(start: string): Protocol | null {
  if (isHttpStart(start)) return http;
  if (REDIS_START.test(start)) return redis;
  return isPostgresStart(start) ? postgres : null;
}

/** Returns false if the parser has ended. */
function advance(parser: Parser): boolean {
  try {
    return !parser.next().done;
  } catch (error) {
    if (error instanceof UnknownBytes) return false;
    throw error;
  }
}

/** Redis replicates commands in its usual encoding, but only after a snapshot at which the parser has ended. */
function withoutLengths(bytes: string): string {
  return REDIS_START.test(bytes) ? bytes.replace(/^[*$]\d+\r\n/gm, '') : bytes;
}

/** One direction of a connection. */
interface Sender {
  readonly conversation: Conversation;
  readonly side: 'client' | 'server';
  next: number;
  /** The segments that were sent before an earlier one, which only a fault can cause. */
  readonly early: Map<number, string>;
  /** The messages of each segment that has not been delivered yet. */
  readonly inFlight: Map<number, readonly Decoded[]>;
}

export class Conversations implements WireDecoder {
  /** By node and connection ID. */
  private readonly senders = new Map<string, Sender>();

  /**
   * Returns the messages that a segment completes, or nothing if the message is not part of a byte stream. A message
   * is returned for the segment's first transmission, for its losses and for its first delivery.
   *
   * @param event `send`, `deliver` or `drop`
   */
  follow(event: string, from: NodeId, to: NodeId, message: Message): readonly Decoded[] | undefined {
    const { type, $from, $to, $seq, data } = message as Segment;
    if ($from === undefined || type === 'Udp') return undefined;
    const key = `${from} ${$from}`;
    if (event === 'send' && !this.senders.has(key)) {
      const peer = this.senders.get(`${to} ${$to}`);
      if (type === 'TcpOpen') this.senders.set(key, senderIn(new Conversation(), 'client'));
      if (type === 'TcpAccept' && peer) this.senders.set(key, senderIn(peer.conversation, 'server'));
    }
    const sender = this.senders.get(key);
    if (sender === undefined || !$seq || type === 'TcpAck') return undefined;
    const decoded = event === 'send' ? sent(sender, $seq, data?.$bytes ?? '') : (sender.inFlight.get($seq) ?? []);
    if (event === 'deliver') sender.inFlight.delete($seq);
    return data?.$bytes === undefined ? undefined : decoded;
  }
}

function senderIn(conversation: Conversation, side: Sender['side']): Sender {
  return { conversation, side, next: 1, early: new Map(), inFlight: new Map() };
}

function sent(sender: Sender, sequence: number, bytes: string): readonly Decoded[] {
  const { conversation, side, early, inFlight } = sender;
  if (sequence < sender.next) return [];
  early.set(sequence, bytes);
  for (; early.has(sender.next); early.delete(sender.next++)) {
    const next = early.get(sender.next)!;
    if (next !== '') inFlight.set(sender.next, conversation.read(side, next));
  }
  return inFlight.get(sequence) ?? [];
}
