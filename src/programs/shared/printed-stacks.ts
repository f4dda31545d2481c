/** Reads the stacks that language runtimes print. */
import type { Wait } from '../../core/sim/process/programs.ts';

const GO_INTERNALS = /^(runtime[./]|internal\/|sync\.runtime_)/;

/**
 * Reads Go's traceback, in which each frame is a line with a function and an indented line with its position. The
 * runtime's own frames and goroutines are omitted.
 */
export function goroutinesIn(lines: readonly string[]): readonly Wait[] {
  const waits: (Wait & { readonly frames: string[] })[] = [];
  for (const [index, line] of lines.entries()) {
    // The state may be followed by the time for which the goroutine has waited.
    const state = /^goroutine \d+ [^[]*\[([^,\]]*)/.exec(line)?.[1];
    if (state !== undefined) waits.push({ what: 'goroutine', reason: state, frames: [] });
    const position = /^\t(.+:\d+)(?: .*)?$/.exec(line)?.[1];
    const call = lines[index - 1] ?? '';
    if (position === undefined || call.startsWith('created by ') || GO_INTERNALS.test(call)) continue;
    waits
      .at(-1)
      ?.frames.push(
        `${call.replace(/\([^()]*\)$/, '').replace(/^[^([]*\//, '')} (${position.slice(position.lastIndexOf('/') + 1)})`,
      );
  }
  return waits.filter(({ frames }) => frames.length > 0);
}

/** Reads a frame of a Python traceback. Returns null for any other line. */
export function pythonFrameOf(line: string): string | null {
  const [, file, number, name] = /^\s+File "(.+)", line (\d+),? in (.+)$/.exec(line) ?? [];
  return file === undefined ? null : `${name} (${file.slice(file.lastIndexOf('/') + 1)}:${number})`;
}

/** The packages through which a Go program makes a system call. */
const GO_CALL_WRAPPER = /^(runtime|syscall|os|internal\/[\w/]+)\./;

/** Returns the program's frames in the goroutine that is making a system call, which Go prints first. */
export function callersInGo(goroutines: readonly Wait[]): readonly string[] | undefined {
  return goroutines[0]?.frames.filter((frame) => !GO_CALL_WRAPPER.test(frame));
}
