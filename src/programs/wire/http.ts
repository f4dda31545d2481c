// HTTP/1.1 (RFC 9112).
import { asText, oneLine, PREVIEW_BYTES } from '../../core/base/text/bytes.ts';
import { isInterim, parseRequestLine, parseStatusLine, requestLineAtStart } from '../../core/base/text/http-lines.ts';
import { type Parser, type Protocol, type Stream, UnknownBytes } from './stream.ts';
import { webSocketFrames } from './websocket.ts';

/** A request whose target is so long that its first line may not fit into one segment. */
const LONG_REQUEST = /^[A-Z-]{3,12} \/\S{1000}/;

export function isHttpStart(start: string): boolean {
  return requestLineAtStart(start) !== null || LONG_REQUEST.test(start);
}

type Headers = ReadonlyMap<string, string>;

export const http: Protocol = (client, server) => {
  const unanswered: string[] = [];
  /** The protocol to which the server has switched. */
  let upgrade: string | null = null;

  function* requests(): Parser {
    for (yield* client.wait(); upgrade === null; yield* client.wait()) {
      const [method, target] = parseRequestLine(yield* client.line()) ?? [];
      if (method === undefined) throw new UnknownBytes();
      const [request, headers] = [oneLine(`${method} ${target}`, 200), yield* headersOf(client)];
      unanswered.push(request);
      yield* body(client, headers, 0, (start) => client.message(request + start));
    }
    if (upgrade === 'websocket') yield* webSocketFrames(client);
  }

  function* responses(): Parser {
    while (upgrade === null) {
      const status = Number(parseStatusLine(yield* server.line())?.[1]);
      if (Number.isNaN(status)) throw new UnknownBytes();
      const headers = yield* headersOf(server);
      const request = (isInterim(status) ? unanswered[0] : unanswered.shift()) ?? 'HTTP';
      const report = (start: string) => server.message(`${request} → ${status}${start}`, status >= 500);
      if (status === 101 || (request.startsWith('CONNECT ') && status === 200)) upgrade = headers.get('upgrade') ?? '';
      if (upgrade !== null || status < 200 || status === 204 || status === 304 || request.startsWith('HEAD '))
        report('');
      else yield* body(server, headers, null, report);
    }
    if (upgrade === 'websocket') yield* webSocketFrames(server);
  }

  return [requests(), responses()];
};

/** Returns the names and the values in lower case. */
function* headersOf(stream: Stream): Parser<Headers> {
  const headers = new Map<string, string>();
  for (let line = yield* stream.line(); line !== ''; line = yield* stream.line()) {
    const [name, value = ''] = line.toLowerCase().split(':', 2);
    headers.set(name!, value.trim());
  }
  return headers;
}

/**
 * Takes a body, and reports its start as early as possible. A streamed body may start much later than its headers, so
 * it is reported with only the bytes that have been sent with them.
 *
 * @param usualLength the length if the headers give none, or null if the body then ends with the connection
 */
function* body(stream: Stream, headers: Headers, usualLength: number | null, report: (start: string) => void): Parser {
  const reportStart = (bytes: string) => report(` ${asText(bytes) ?? ''}`.trimEnd());
  if (headers.get('transfer-encoding')?.endsWith('chunked')) {
    const [sizeLine = '', size = ''] = /^([\da-f]+).*\r\n/i.exec(stream.unread) ?? [];
    reportStart(stream.unread.slice(sizeLine.length, sizeLine.length + Number.parseInt(`0${size}`, 16)));
    return yield* chunks(stream);
  }
  const length = headers.has('content-length') ? Number(headers.get('content-length')) : usualLength;
  const awaited = length === null || headers.has('expect') ? 0 : Math.min(length, PREVIEW_BYTES);
  reportStart(length === null ? stream.unread : yield* stream.take(awaited));
  yield* stream.take((length ?? Number.MAX_SAFE_INTEGER) - awaited, 0);
}

function* chunks(stream: Stream): Parser {
  for (;;) {
    const size = Number.parseInt(yield* stream.line(), 16);
    if (size === 0) return void (yield* headersOf(stream));
    yield* stream.take(size + 2, 0);
  }
}
