/**
 * `play` advances in slices of this length. Two commands therefore take the same steps as one for their total duration,
 * and a page can merge them.
 */
export const PLAY_SLICE_MS = 5;
export const LONGEST_PLAY_MS = 60_000;

/** Appends a command, and merges it with the previous one if both are `play`. */
export function withCommand(commands: readonly string[], command: string): readonly string[] {
  const totalMs = durationOf(commands.at(-1) ?? '') + durationOf(command);
  return totalMs <= LONGEST_PLAY_MS ? [...commands.slice(0, -1), `play ${totalMs}ms`] : [...commands, command];
}

/** Returns the milliseconds of a `play` command, or NaN for any other command. */
function durationOf(command: string): number {
  return Number(/^play (\d+)ms$/.exec(command)?.[1]);
}
