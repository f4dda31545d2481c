/**
 * A cause is one line that tells a failure apart from other failures: what ended the program, its message, and its top
 * frame. It omits whatever differs between seeds that meet the same bug.
 */

const MESSAGE_CHARACTERS = 160;
const UUID = /\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/gi;
const NUMBER = /\b0x[\da-f]+|\b(?=[a-f]*\d)[\da-f]{6,}\b|(?:(?<![\w-])-)?\d+(?:\.\d+)*/gi;
/** The frames of runtimes that raise an error on behalf of their caller. */
export const RUNTIME_FRAME = /^(panic|log\.\S+) |(^|\()node:|\((<anonymous>|native)\)$/;

/** Replaces numbers, addresses and IDs with `N`. */
export function withoutNumbers(text: string): string {
  return text.replace(UUID, 'N').replace(NUMBER, 'N').replace(/\s+/g, ' ').trim();
}

export function causeOf(ending: string, message: string, frame: string | undefined): string {
  const text = withoutNumbers(message.slice(0, 4 * MESSAGE_CHARACTERS)).slice(0, MESSAGE_CHARACTERS);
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
