// The PostgreSQL protocol, version 3.

import { asText, oneLine, utf8 } from '../../core/base/text/bytes.ts';
import type { Decoded } from '../../core/plugin/wire-decoder.ts';
import { integerOf, type Parser, type Protocol, type Stream, UnknownBytes } from './stream.ts';

/** The codes of the requests for TLS and GSSAPI encryption, which may precede the start-up message. */
const ENCRYPTION = [80_877_103, 80_877_104];
const [VERSION, MESSAGE_BYTES, STATEMENT_WIDTH, VALUE_WIDTH] = [3, 16_384, 140, 40];

export function isPostgresStart(bytes: string): boolean {
  const [length, code] = [integerOf(bytes.slice(0, 4)), integerOf(bytes.slice(4, 8))];
  return length >= 8 && length <= bytes.length && (code >>> 16 === VERSION || ENCRYPTION.includes(code));
}

/** A client's message that the server has yet to answer. A Query and a Sync end with ReadyForQuery. */
interface Pending {
  readonly type: 'Q' | 'E' | 'S';
  /** For a Sync, the statement that precedes it. Preparing or committing that statement may fail. */
  readonly command: Decoded | undefined;
}

export const postgres: Protocol = (client, server) => {
  const pending: Pending[] = [];
  const [statements, portals] = [new Map<string, string>(), new Map<string, string>()];
  let awaitsEncryption = false;

  function* requests(): Parser {
    do {
      const start = yield* client.take((yield* client.integer(4)) - 4, 4);
      awaitsEncryption = ENCRYPTION.includes(integerOf(start));
    } while (awaitsEncryption);
    for (let last: Decoded | undefined; ;) {
      const [type, body] = yield* message(client);
      const [first = '', second = ''] = body.split('\0', 2);
      const command = (sql: string) => client.command(oneLine(sql, STATEMENT_WIDTH));
      if (type === 'Q') pending.push({ type, command: command(utf8(first)) });
      if (type === 'P') {
        statements.set(first, utf8(second));
        last = { kind: 'command', text: oneLine(utf8(second), STATEMENT_WIDTH) };
      }
      if (type === 'B')
        portals.set(first, bound(statements.get(second) ?? second, body.slice(first.length + second.length + 2)));
      if (type === 'E') last = command(portals.get(first) ?? first);
      if (type === 'E' || type === 'S') pending.push({ type, command: last });
      if (type === 'S') last = undefined;
    }
  }

  function* responses(): Parser {
    for (yield* server.wait(); awaitsEncryption; yield* server.wait())
      if ((yield* server.take(1)) !== 'N') throw new UnknownBytes();
    let [outcomes, firstRow, hasFailed]: [string[], string, boolean] = [[], '', false];
    for (;;) {
      const [type, body] = yield* message(server);
      const next = pending[0];
      if (type === 'A') server.message(oneLine(`NOTIFY ${utf8(body.slice(4)).replaceAll('\0', ' ')}`));
      if (type === 'W') server.answer(next?.command, 'streaming');
      if (type === 'D') firstRow ||= ` (${oneLine(valuesIn(body).join(', '), VALUE_WIDTH)})`;
      if (type === 'E') server.answer(next?.command, errorIn(body), true);
      hasFailed ||= type === 'E';
      // CommandComplete, EmptyQueryResponse and PortalSuspended each end the execution of a statement.
      if ('CIs'.includes(type)) {
        outcomes.push((type === 'C' ? body.slice(0, -1) : type === 's' ? 'more rows' : 'empty') + firstRow);
        firstRow = '';
        if (next?.type === 'E') server.answer(pending.shift()!.command, outcomes.pop()!);
      }
      if (type !== 'Z') continue;
      // After an error, the server skips everything up to the next Sync.
      for (const { type, command } of pending.splice(0, pending.findIndex((each) => each.type !== 'E') + 1)) {
        if (type === 'E' && !command!.isAnswered) server.answer(command, 'skipped');
        if (type === 'Q' && !hasFailed) server.answer(command, oneLine(outcomes.join(', ')));
      }
      [outcomes, firstRow, hasFailed] = [[], '', false];
    }
  }

  return [requests(), responses()];
};

function* message(stream: Stream): Parser<readonly [type: string, body: string]> {
  const type = yield* stream.take(1);
  if (!/\w/.test(type)) throw new UnknownBytes();
  return [type, yield* stream.take((yield* stream.integer(4)) - 4, MESSAGE_BYTES)];
}

/** Replaces `$1` and so on with the parameters of a Bind message, which follow their formats. */
function bound(sql: string, body: string): string {
  const values = valuesIn(body.slice(2 + 2 * integerOf(body.slice(0, 2))), "'");
  return sql.replace(/\$(\d+)/g, (name, number) => values[number - 1] ?? name);
}

/** Reads a count and that many values. A short binary value is usually an integer. */
function valuesIn(body: string, quote = ''): readonly string[] {
  const values: string[] = [];
  for (let at = 2; values.length < integerOf(body.slice(0, 2)) && at + 4 <= body.length;) {
    const length = integerOf(body.slice(at, at + 4)) | 0;
    const bytes = body.slice(at + 4, at + 4 + Math.max(0, length));
    const text = asText(bytes);
    if (length < 0) values.push('null');
    else if (text !== null) values.push(quote + oneLine(text, VALUE_WIDTH) + quote);
    else values.push(length <= 8 && bytes.startsWith('\0') ? String(integerOf(bytes)) : '(binary)');
    at += 4 + bytes.length;
  }
  return values;
}

function errorIn(body: string): string {
  const field = (code: string) => body.split('\0').find((each) => each[0] === code);
  return oneLine(`${field('S')?.slice(1) ?? 'ERROR'}: ${utf8(field('M')?.slice(1) ?? '')}`, STATEMENT_WIDTH);
}
