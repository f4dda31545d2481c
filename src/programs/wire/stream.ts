import { PREVIEW_BYTES } from '../../core/base/text/bytes.ts';
import type { Decoded } from '../../core/plugin/wire-decoder.ts';

/** A parser that yields whenever it needs more bytes. */
export type Parser<Result = void> = Generator<void, Result, void>;

/** The parsers for the two directions of one connection. If a parser returns, the rest is shown as plain text. */
export type Protocol = (client: Stream, server: Stream) => readonly [client: Parser, server: Parser];

/** Thrown by a parser if the bytes do not belong to its protocol. */
export class UnknownBytes extends Error {}

const LONGEST_LINE = 65_536;

/** One direction of a connection. Bytes are strings with one character per byte. */
export class Stream {
  /** The bytes that the parser has not taken yet. */
  unread = '';
  /** The messages that the parser has found since the list was last emptied. */
  readonly found: Decoded[] = [];

  *wait(): Parser {
    while (this.unread === '') yield;
  }

  /** Takes `count` bytes and returns at most the first `kept` of them, so that a large message needs no memory. */
  *take(count: number, kept = PREVIEW_BYTES): Parser<string> {
    if (!Number.isSafeInteger(count) || count < 0) throw new UnknownBytes();
    let bytes = '';
    for (let left = count; left > 0;) {
      yield* this.wait();
      const part = this.unread.slice(0, left);
      this.unread = this.unread.slice(part.length);
      bytes += part.slice(0, kept - bytes.length);
      left -= part.length;
    }
    return bytes;
  }

  /** Takes a big-endian unsigned integer. */
  *integer(size: number): Parser<number> {
    return integerOf(yield* this.take(size));
  }

  /** Takes a line, and returns it without its CR LF. */
  *line(): Parser<string> {
    while (!this.unread.includes('\r\n')) {
      if (this.unread.length > LONGEST_LINE) throw new UnknownBytes();
      yield;
    }
    return (yield* this.take(this.unread.indexOf('\r\n') + 2, Number.POSITIVE_INFINITY)).slice(0, -2);
  }

  /** Reports a command, and returns it for the later call of `answer`. */
  command(text: string): Decoded {
    this.found.push({ kind: 'command', text });
    return this.found.at(-1)!;
  }

  /** Reports the result of a command. An error comes first, because a long row is cut at its end. */
  answer(command: Decoded | undefined, outcome: string, isError = false): void {
    if (command !== undefined) command.isAnswered = true;
    const text =
      command === undefined ? outcome : isError ? `${outcome} ← ${command.text}` : `${command.text} → ${outcome}`;
    this.found.push({ kind: 'result', text, ...(isError && { isError }) });
  }

  message(text: string, isError = false): void {
    this.found.push({ kind: 'message', text, ...(isError && { isError }) });
  }
}

export function integerOf(bytes: string): number {
  return [...bytes].reduce((value, byte) => 256 * value + byte.charCodeAt(0), 0);
}
