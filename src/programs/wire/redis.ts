// The Redis serialization protocol, versions 2 and 3.

import { bytesInWords, oneLine } from '../../core/base/text/bytes.ts';
import type { Decoded } from '../../core/plugin/wire-decoder.ts';
import { type Parser, type Protocol, type Stream, UnknownBytes } from './stream.ts';

export const REDIS_START = /^\*\d+\r\n/;
const [MOST_ITEMS, ITEM_WIDTH, DEEPEST] = [50, 40, 32];
const SUBSCRIPTION = /^[ps]?(un)?subscribe$/i;

interface Value {
  /** The first byte of the encoding. */
  readonly type: string;
  readonly text: string;
  /** The first items of an aggregate. */
  readonly items: readonly string[];
  /** Whether the value is an error or contains one, as the result of EXEC may. */
  readonly isError: boolean;
}

export const redis: Protocol = (client, server) => {
  const unanswered: Decoded[] = [];
  let hasSubscribed = false;

  function* commands(): Parser {
    for (;;) {
      yield* client.wait();
      const isInline = !client.unread.startsWith('*');
      const words = isInline ? [bytesInWords(yield* client.line())] : (yield* readValue(client)).items;
      hasSubscribed ||= SUBSCRIPTION.test(words[0] ?? '');
      if (words[0]) unanswered.push(client.command(oneLine(words.join(' '))));
    }
  }

  function* replies(): Parser {
    for (;;) {
      const { type, text, items, isError } = yield* readValue(server);
      const [name = '', kind = ''] = [unanswered[0]?.text.split(' ')[0]?.toLowerCase(), items[0]];
      // A subscription is confirmed once for each of its channels.
      const isPush = type === '>' || (hasSubscribed && (SUBSCRIPTION.test(kind) || /^[ps]?message$/.test(kind)));
      if (name === '' || (isPush && kind !== name)) server.message(text, isError);
      else server.answer(unanswered.shift(), text, isError);
      // A snapshot follows, which has another encoding.
      if (name === 'psync' && text.startsWith('FULLRESYNC')) return;
    }
  }

  return [commands(), replies()];
};

function* readValue(stream: Stream, depth = 0): Parser<Value> {
  // A server sends line feeds while it prepares a snapshot.
  const line = (yield* stream.line()).replace(/^\n+/, '');
  const [type, rest] = [line[0] ?? ' ', line.slice(1)];
  const scalar = (text: string) => ({ type, text: text || '""', items: [], isError: '-!'.includes(type) });
  if (type === '_' || /^[$*]-1$/.test(line)) return scalar('nil');
  if ('+-:,(#'.includes(type)) return scalar(bytesInWords(rest));
  if (!/^[$!=*~>%|]\d+$/.test(line) || depth > DEEPEST) throw new UnknownBytes();
  if ('$!='.includes(type)) {
    const bytes = yield* stream.take(Number(rest));
    yield* stream.take(2);
    return scalar(bytesInWords(bytes, Number(rest)));
  }
  const items: string[] = [];
  let isError = false;
  for (let left = Number(rest) * ('%|'.includes(type) ? 2 : 1); left > 0; left -= 1) {
    const item = yield* readValue(stream, depth + 1);
    if (items.length < MOST_ITEMS) items.push(oneLine(item.text, ITEM_WIDTH));
    isError ||= item.isError;
  }
  // Attributes precede the value that they describe.
  if (type === '|') return yield* readValue(stream, depth + 1);
  return { type, text: `[${oneLine(items.join(', '))}]`, items, isError };
}
