// Programs that use sockets exchange TCP segments. Reports show the application's messages instead.

import { bytesInWords } from '../../core/base/text/bytes.ts';
import type { Decoded } from '../../core/plugin/wire-decoder.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { Sentence } from '../counterexample/narrate.ts';
import { printable } from '../terminal/text.ts';

interface Segment {
  readonly type: string;
  readonly $from?: number;
  readonly $to?: number;
  readonly $seq?: number;
  readonly summary?: string;
  /** Bytes, or the request or response of a `node.http` handler. */
  readonly data?: {
    readonly $bytes?: string;
    readonly method?: string;
    readonly url?: string;
    readonly status?: number;
    readonly body?: unknown;
  };
}

const BODY_CHARACTERS = 100;

function segmentOf({ message }: TraceRow): Segment | null {
  const segment = message as Segment | null | undefined;
  return segment?.$from === undefined || segment.type === 'Udp' ? null : segment;
}

export function isSegment(row: TraceRow): boolean {
  return segmentOf(row) !== null;
}

/** Whether a row is about a segment between two programs of one node. */
export function isLoopback(row: TraceRow): boolean {
  return isSegment(row) && row.from === row.to;
}

/** Whether a row is about a segment that neither opens a connection nor carries data. */
export function isControlSegment(row: TraceRow): boolean {
  const segment = segmentOf(row);
  return segment !== null && segment.data === undefined && !['TcpOpen', 'TcpAccept', 'TcpReset'].includes(segment.type);
}

/** Returns true if a row is internal to TCP, such as an acknowledgement or a retransmission timer. */
export function isTransport(row: TraceRow): boolean {
  return row.kind === 'timeout' ? row.timer === 'Retransmit' : isSegment(row) && summaryOf(row) === null;
}

/** Returns the application's message in a segment, such as `POST /charges`, or null. */
export function summaryOf(row: TraceRow): string | null {
  const decoded = decodedIn(row);
  if (decoded?.length) return errorsFirst(decoded)[0]!.text;
  const segment = segmentOf(row);
  return segment && (segment.summary ?? wholeMessageOf(segment));
}

/** `node.http` sends each request and response as one value. Returns its summary, or null for any other segment. */
function wholeMessageOf({ type, data }: Segment): string | null {
  if (!/^Http(Request|Response)$/.test(type) || data === undefined || data.$bytes !== undefined) return null;
  const head =
    data.url === undefined ? `HTTP ${data.status}` : `${data.method} ${data.url.replace(/^\w+:\/\/[^/]*/, '')}`;
  const body = typeof data.body === 'string' ? ` ${data.body}` : '';
  return body.length > BODY_CHARACTERS ? `${head}${body.slice(0, BODY_CHARACTERS)}…` : head + body;
}

/** Returns the messages that a segment of a byte stream completes. */
function decodedIn({ decoded }: TraceRow): readonly Decoded[] | null {
  return Array.isArray(decoded) ? decoded : null;
}

export function errorsFirst<Item extends { readonly isError?: boolean }>(items: readonly Item[]): readonly Item[] {
  return items.toSorted((a, b) => Number(b.isError ?? false) - Number(a.isError ?? false));
}

/** Whether a row shows that a request has failed. */
export function hasError(row: TraceRow): boolean {
  return decodedIn(row)?.some(({ isError }) => isError) ?? false;
}

/** Returns the printable contents of a segment or a datagram, or null if it carries no bytes. */
export function payloadOf({ message }: TraceRow): string | null {
  const { $from, data } = (message ?? {}) as Segment;
  return $from === undefined || typeof data?.$bytes !== 'string' ? null : bytesInWords(data.$bytes);
}

/** One application's message in a timeline. */
export interface Exchange extends Sentence {
  readonly isError: boolean;
}

/**
 * Chooses the row that shows each of the applications' messages. A message is shown when it first arrives. A SQL
 * statement or a Redis command is shown with its result when the server sends that result, even if it is then lost.
 */
export class Exchanges {
  readonly #seen = new Set<string>();
  readonly #requests = new Map<string, string>();

  in(row: TraceRow): readonly Exchange[] {
    const isSent = row.kind === 'send';
    if (!isSent && row.kind !== 'deliver') return [];
    const requester = row.to === row.node ? null : `for ${row.to}`;
    return (decodedIn(row) ?? this.#wholeMessageIn(row))
      .filter(({ kind, isAnswered }) => (kind === 'result') === isSent && !isAnswered)
      .map(({ kind, text, isError = false }) => ({
        glyph: isSent ? '›' : '←',
        tone: isError ? 'warn' : 'plain',
        text: printable(isSent ? text : `receives ${text}`),
        note: isSent ? requester : `from ${row.from}${kind === 'command' ? ', never answered' : ''}`,
        isError,
      }));
  }

  #wholeMessageIn(row: TraceRow): readonly Decoded[] {
    const segment = segmentOf(row);
    const summary = segment && wholeMessageOf(segment);
    if (row.kind !== 'deliver' || summary === null) return [];
    const { type, $from, $to, $seq } = segment!;
    const id = `${row.from}/${$from}/${$seq}`;
    if (this.#seen.has(id)) return [];
    this.#seen.add(id);
    if (type === 'HttpRequest') this.#requests.set(`${row.from}/${$from}`, summary.split(' ', 2).join(' '));
    const request = type === 'HttpResponse' ? this.#requests.get(`${row.node}/${$to}`) : undefined;
    return [{ kind: 'message', text: request ? summary.replace(/^HTTP/, () => `${request} →`) : summary }];
  }
}
