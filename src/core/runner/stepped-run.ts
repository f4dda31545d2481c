import type { Microseconds } from '../sim/message.ts';
import type { PropertyChecker } from './checks/property-checker.ts';
import { LiveRun } from './live-run.ts';
import { finish } from './phases/finish.ts';
import { resultOfRun, resultSoFar } from './phases/result-of-run.ts';
import { start } from './phases/start.ts';
import { recordOf } from './recording/run-record.ts';
import { runAfterEnd, runToEnd } from './run.ts';
import type { RunRecord, RunResult } from './run-result.ts';
import { EVENTS_A_TURN, type Interruptible } from './turns.ts';

/**
 * A run for callers that look at it between events, such as the player and `explore`. Instead of `runToEnd`, they call
 * `start`, then `advance` as often as they like, and then `finish`.
 */
export class SteppedRun extends LiveRun {
  /** Starts every node. Returns false if one throws. */
  start(): boolean {
    start(this);
    return !this.hasFailed;
  }

  finish(): void {
    finish(this);
  }

  /**
   * Starts the run, executes it up to a time, and leaves its nodes running. Returns the time that it has reached.
   *
   * @param untilUs may lie in the extra time, but infinity means the end of the settle phase
   */
  *executeUntil(untilUs: Microseconds): Interruptible<Microseconds> {
    if (untilUs > this.endUs && Number.isFinite(untilUs)) {
      yield* runToEnd(this);
      yield* runAfterEnd(this, { untilUs });
      return this.simulation.now();
    }
    const endUs = Math.min(untilUs, this.endUs);
    start(this);
    do yield 'events';
    while (this.advance(EVENTS_A_TURN, endUs));
    return this.hasFailed ? this.simulation.now() : endUs;
  }

  /** The results that the properties have reported so far. This is much cheaper than `result`. */
  get checks(): Pick<PropertyChecker, 'violations' | 'facts'> {
    const { checker } = this.observers;
    return checker.ledger.overdue.length === 0 ? checker : { violations: [...checker.standing], facts: checker.facts };
  }

  result(): RunResult {
    return resultOfRun(this);
  }

  /** The result of a run that will go on. */
  preview(): RunResult {
    return resultSoFar(this);
  }

  record(): RunRecord | null {
    return recordOf(this);
  }

  get recordedRows(): number {
    return this.observers.trace?.length ?? 0;
  }

  /** Whether the experiments have found something, so that the record includes the extra time. */
  get showsExtraTime(): boolean {
    return this.extraTime?.isShown === true;
  }
}
