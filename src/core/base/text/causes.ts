/**
 * A cause is one line that tells a failure apart from other failures: what ended the program, its message, and its top
 * frame. It omits whatever differs between seeds that meet the same bug.
 */
import { withoutSecretAtEnd, withoutShortBase64 } from './secrets.ts';
import { withoutNumbers } from './without-numbers.ts';

const MESSAGE_CHARACTERS = 160;
/** The frames of runtimes that raise an error on behalf of their caller. */
export const RUNTIME_FRAME = /^(panic|log\.\S+) |(^|\()node:|\((<anonymous>|native)\)$/;

export function causeOf(ending: string, message: string, frame: string | undefined): string {
  const masked = withoutShortBase64(message.slice(0, 4 * MESSAGE_CHARACTERS));
  const start = withoutNumbers(masked).slice(0, MESSAGE_CHARACTERS);
  const text = message.length > MESSAGE_CHARACTERS ? withoutSecretAtEnd(start) : start;
  return `${[ending, text].filter(Boolean).join(': ')}${frame === undefined ? '' : ` at ${placeOf(frame)}`}`;
}

/** Shortens a frame. Directories differ between machines, and a column adds nothing to its line. */
export function placeOf(frame: string): string {
  return frame.replace(/(?<=^|\()[^()]*\/(?=[^/()]*:\d+)/, '').replace(/(?:\?[^:]*)?(:\d+)(?::\d+)?(\)?)$/, '$1$2');
}

/** Returns the innermost frame of the program's own code in a stack of JavaScript or Java. */
export function topFrameIn(lines: readonly string[]): string | undefined {
  const frames = lines.flatMap((line) => /^\s+at (.+?)(?: \{)?$/.exec(line)?.[1] ?? []);
  return frames.find((frame) => !RUNTIME_FRAME.test(frame));
}

/** @param stack an error's message, followed by its frames */
export function causeOfException(stack: string): string {
  const [message, ...lines] = stack.split('\n');
  return causeOf('', message!, topFrameIn(lines));
}
