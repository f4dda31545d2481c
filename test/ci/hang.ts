/** The longest wait for a page or a condition. It only catches hangs, so it allows for a heavily loaded machine. */
export const HANG_MS = 240_000;
