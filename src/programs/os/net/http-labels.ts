import { isInterim, parseStatusLine, requestLineAtStart } from '../../../core/base/text/http-lines.ts';
import type { Labeller } from './tcp-interfaces.ts';

/** How much of a segment is searched for the start of a message and of its body. */
const HEAD_BYTES = 1460;
const BODY_CHARACTERS = 100;

/**
 * Names the segments that start an HTTP/1 message, such as `POST /charges → 201`. A message that starts in the middle
 * of a segment, as pipelined messages may, is not recognised. Other protocols pass through unchanged.
 */
export class HttpLabeller implements Labeller {
  /** The requests that this end has received and not yet answered. */
  readonly #requests: string[] = [];

  received(bytes: Uint8Array): void {
    const [method, target] = requestLineAtStart(startOf(bytes)) ?? [];
    if (method !== undefined) this.#requests.push(`${method} ${target}`);
  }

  label(bytes: Uint8Array): ReturnType<Labeller['label']> {
    const text = startOf(bytes);
    const [method, target] = requestLineAtStart(text) ?? [];
    if (method !== undefined) return { type: 'HttpRequest', summary: `${method} ${target}${bodyOf(text)}` };
    const [, status] = parseStatusLine(text.split(/[\r\n]/, 1)[0]!) ?? [];
    if (status === undefined || this.#requests.length === 0) return null;
    const request = isInterim(Number(status)) ? this.#requests[0] : this.#requests.shift();
    return { type: 'HttpResponse', summary: `${request} → ${status}${bodyOf(text)}` };
  }
}

/** Returns the start of a segment as Latin-1 text, or nothing if it cannot start with a method or with `HTTP`. */
function startOf(bytes: Uint8Array): string {
  const isCapital = (at: number) => bytes[at]! >= 0x41 && bytes[at]! <= 0x5a;
  if (!isCapital(0) || !isCapital(2)) return '';
  return Reflect.apply(String.fromCharCode, null, bytes.subarray(0, HEAD_BYTES));
}

/** Returns the start of a message's body after a space, if the body is printable ASCII. */
function bodyOf(message: string): string {
  const end = message.indexOf('\r\n\r\n');
  if (end < 0) return '';
  const raw = message.slice(end + 4);
  const isChunked = /^transfer-encoding: *chunked/im.test(message.slice(0, end));
  const body = (isChunked ? (raw.split('\r\n')[1] ?? '') : raw).replace(/\s+/g, ' ').trim();
  if (!/^[ -~]+$/.test(body)) return '';
  return body.length > BODY_CHARACTERS ? ` ${body.slice(0, BODY_CHARACTERS)}…` : ` ${body}`;
}
