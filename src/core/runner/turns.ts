/** The next phase of a run: more events, or the end-of-run checks. */
export type Turn = 'events' | 'judgement';

/** A computation that yields regularly, so that its caller can do other work or enforce a time limit. */
export type Interruptible<Result> = Generator<Turn, Result>;

/** The number of events that are processed between two yields. The number is small so that a hang is easy to detect. */
export const EVENTS_A_TURN = 64;

/** Built-in nodes handle an event in about a microsecond, so short turns would add noticeably to their cost. */
export const BUILT_IN_EVENTS_A_TURN = 512;

/** Runs a computation to completion. */
export function withoutPause<Result>(work: Interruptible<Result>): Result {
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
  }
}
