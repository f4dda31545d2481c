import { TransformStream } from 'web-streams-polyfill';
import { TextEncoder } from '../buffer.ts';

export class TextDecoderStream extends TransformStream<Uint8Array, string> {
  constructor(...settings: ConstructorParameters<typeof TextDecoder>) {
    const decoder = new TextDecoder(...settings);
    super({
      transform(chunk, controller) {
        const text = decoder.decode(chunk, { stream: true });
        if (text !== '') controller.enqueue(text);
      },
      flush(controller) {
        const text = decoder.decode();
        if (text !== '') controller.enqueue(text);
      },
    });
    const { encoding, fatal, ignoreBOM } = decoder;
    Object.assign(this, { encoding, fatal, ignoreBOM });
  }
}

export class TextEncoderStream extends TransformStream<string, Uint8Array> {
  readonly encoding = 'utf-8';

  constructor() {
    // A chunk may end in the middle of a surrogate pair.
    let pending = '';
    const encode = (text: string) => new TextEncoder().encode(text);
    super({
      transform(chunk, controller) {
        const text = pending + chunk;
        pending = /[\ud800-\udbff]$/.exec(text)?.[0] ?? '';
        if (text !== pending) controller.enqueue(encode(text.slice(0, text.length - pending.length)));
      },
      flush(controller) {
        if (pending !== '') controller.enqueue(encode(pending));
      },
    });
  }
}
