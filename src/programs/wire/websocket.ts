// WebSocket frames (RFC 6455, section 5).
import { bytesInWords, PREVIEW_BYTES } from '../../core/base/text/bytes.ts';
import { integerOf, type Parser, type Stream } from './stream.ts';

const [FINAL, COMPRESSED, MASKED] = [0x80, 0x40, 0x80];
const [CONTINUATION, CLOSE] = [0, 8];
/** The status codes "normal closure" and "going away". */
const USUAL_ENDINGS = [1000, 1001];

/** Reports each message and each closing frame. Pings and pongs are omitted. */
export function* webSocketFrames(stream: Stream): Parser {
  let message = { start: '', size: 0, isCompressed: false };
  for (;;) {
    const [first, second] = [yield* stream.integer(1), yield* stream.integer(1)];
    const [opcode, shortSize] = [first & 0xf, second & 0x7f];
    const size = shortSize < 126 ? shortSize : yield* stream.integer(shortSize === 126 ? 2 : 8);
    const mask = second & MASKED ? yield* stream.take(4) : '\0\0\0\0';
    const payload = [...(yield* stream.take(size))]
      .map((byte, at) => String.fromCharCode(byte.charCodeAt(0) ^ mask.charCodeAt(at % 4)))
      .join('');
    if (opcode === CLOSE) reportClose(stream, payload);
    if (opcode >= CLOSE) continue;
    if (opcode !== CONTINUATION) message = { start: '', size: 0, isCompressed: (first & COMPRESSED) !== 0 };
    message.start = (message.start + payload).slice(0, PREVIEW_BYTES);
    message.size += size;
    if ((first & FINAL) === 0) continue;
    const text = message.isCompressed
      ? `(${message.size} compressed bytes)`
      : bytesInWords(message.start, message.size);
    stream.message(`WebSocket ${text}`.trimEnd());
  }
}

function reportClose(stream: Stream, payload: string): void {
  const code = integerOf(payload.slice(0, 2));
  const reason = code === 0 ? '' : `${code} ${bytesInWords(payload.slice(2))}`;
  stream.message(`WebSocket close ${reason}`.trimEnd(), code !== 0 && !USUAL_ENDINGS.includes(code));
}
