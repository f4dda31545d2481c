// The first line of an HTTP/1 message (RFC 9112, sections 3 and 4). Each function takes a line without its CRLF.

const REQUEST_LINE = /^([A-Z-]+) (\S+) HTTP\/(1\.[01])$/;
const STATUS_LINE = /^HTTP\/(1\.[01]) (\d{3})(?: (.*))?$/;
const SWITCHING_PROTOCOLS = 101;
const FIRST_FINAL_STATUS = 200;

export type RequestLine = readonly [method: string, target: string, version: string];
export type StatusLine = readonly [version: string, status: string, reason: string];

export function parseRequestLine(line: string): RequestLine | null {
  const match = REQUEST_LINE.exec(line);
  return match && [match[1]!, match[2]!, match[3]!];
}

export function parseStatusLine(line: string): StatusLine | null {
  const match = STATUS_LINE.exec(line);
  return match && [match[1]!, match[2]!, match[3] ?? ''];
}

/** Parses the request line with which a text begins, if that line is complete. */
export function requestLineAtStart(text: string): RequestLine | null {
  const end = text.indexOf('\r\n');
  return end < 0 ? null : parseRequestLine(text.slice(0, end));
}

/** Returns true for a response such as `100 Continue`, after which the same request gets another one. */
export function isInterim(status: number): boolean {
  return status < FIRST_FINAL_STATUS && status !== SWITCHING_PROTOCOLS;
}
