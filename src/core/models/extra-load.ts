/**
 * The first session ID used for background load. No client waits for responses to these requests, and histories omit
 * them.
 */
export const EXTRA_LOAD_SESSIONS = 1_000_000_000;
