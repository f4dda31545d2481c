// The messages of the PostgreSQL protocol, version 3. Each is a string with one character per byte.

export interface WireMessage {
  readonly type: string;
  readonly body: string;
}

const int16At = (text: string, at: number) => (text.charCodeAt(at) << 8) | text.charCodeAt(at + 1);
export const int32At = (text: string, at: number) => (int16At(text, at) << 16) | int16At(text, at + 2);
export const readable = (text: string) => Buffer.from(text, 'latin1').toString();

export function frame(type: string, body = ''): string {
  const length = body.length + 4;
  return type + String.fromCharCode(length >>> 24, (length >> 16) & 0xff, (length >> 8) & 0xff, length & 0xff) + body;
}

export function query(sql: string): string {
  return frame('Q', `${Buffer.from(sql).toString('latin1')}\0`);
}

/** Returns the complete messages at the start of the text, and the remainder. */
export function split(text: string): readonly [WireMessage[], rest: string] {
  const messages: WireMessage[] = [];
  let at = 0;
  for (let end = 1 + int32At(text, 1); at + 5 <= end && end <= text.length; end = at + 1 + int32At(text, at + 1)) {
    messages.push({ type: text[at]!, body: text.slice(at + 5, end) });
    at = end;
  }
  return [messages, text.slice(at)];
}

/** Adds a prefix to the name of a prepared statement, so that connections that share a session do not collide. */
export function withStatementPrefix({ type, body }: WireMessage, prefix: string): string {
  const nameAt =
    type === 'P' ? 0 : type === 'B' ? body.indexOf('\0') + 1 : /^[DC]$/.test(type) && body[0] === 'S' ? 1 : -1;
  return frame(type, nameAt < 0 || body[nameAt] === '\0' ? body : body.slice(0, nameAt) + prefix + body.slice(nameAt));
}

/** Returns the name and text of the statement in a Query or Parse message. */
export function statementIn({ type, body }: WireMessage): readonly [name: string, sql: string] {
  const [first, second] = body.split('\0');
  return type === 'Q' ? ['', readable(first!)] : [first!, readable(second!)];
}

/** Returns the statement's name and the printable parameters of a Bind message. */
export function bindingIn({ body }: WireMessage): readonly [name: string, parameters: readonly string[]] {
  const [portal, name] = body.split('\0', 2) as [string, string];
  let at = portal.length + name.length + 2;
  at += 2 + 2 * int16At(body, at);
  const count = int16At(body, at);
  at += 2;
  const parameters = Array.from({ length: count }, () => {
    const length = int32At(body, at);
    const value = body.slice(at + 4, at + 4 + length);
    at += 4 + Math.max(0, length);
    return length < 0 ? 'null' : value.includes('\0') ? '(binary)' : `'${readable(value)}'`;
  });
  return [name, parameters];
}

/** Returns one field of an error or a notice, such as `M` for its message. */
export function fieldIn(body: string, code: string): string {
  const field = body.split('\0').find((each) => each[0] === code);
  return field?.slice(1) ?? '';
}

/** Returns the tag of each completed command, such as `INSERT 0 1`, and the text of each error. */
export function outcomesIn(responses: readonly WireMessage[]): readonly string[] {
  return responses.flatMap(({ type, body }) =>
    type === 'C' ? body.slice(0, -1) : type === 'E' ? `ERROR: ${readable(fieldIn(body, 'M'))}` : [],
  );
}
