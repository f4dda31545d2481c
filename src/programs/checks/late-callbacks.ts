// Waits for the timeouts and responses of finished tests. A callback is awaited only once, so that loops may go on.

import type { Microseconds, NodeId } from '../../core/sim/message.ts';
import type { AwaitedResponse } from '../../core/sim/process/programs.ts';
import type { Simulation } from '../../core/sim/simulation.ts';

/** `fetch` gives up after five minutes, and only then shows whether anything was waiting for its response. */
export const USUAL_TIMEOUT_US = 301_000_000;
const LONGEST_TIMEOUT_US = 3_600_000_000;
/** The run goes on beyond the usual timeout only while that is cheap, because intervals can fill the time with events. */
const MOST_EVENTS_FOR_LONG_TIMEOUTS = 10_000;
/** The requests of a loop may differ in their URLs, and then each seems to have a new callback. */
const MOST_ROUNDS = 8;

export interface PendingTimeout {
  readonly node: NodeId;
  readonly id: number;
  readonly deadline: Microseconds;
  /** The source text of the callback. */
  readonly callback: string;
}

export type PendingResponse = AwaitedResponse & { readonly node: NodeId };

/** Gives what the tests are waiting for at the time of the call. */
export interface Pending {
  timeouts(): readonly PendingTimeout[];
  responses(): readonly PendingResponse[];
}

interface Round {
  readonly startUs: Microseconds;
  readonly eventsAtStart: number;
  readonly timeouts: readonly PendingTimeout[];
  readonly responses: readonly PendingResponse[];
}

export const callbackKeyOf = ({ node, callback }: PendingTimeout | PendingResponse): string => `${node} ${callback}`;

/** Each round waits for what is pending at its start. Those callbacks may start new work, which the next round takes. */
export class LateCallbacks {
  /** The longest time that all rounds can take. */
  readonly limitUs: Microseconds;
  private readonly rounds: Round[] = [];
  private roundEndUs = 0;
  private readonly simulation: Simulation;
  private readonly pending: Pending;
  private readonly afterCallbackUs: Microseconds;

  /** @param afterCallbackUs the time for a check that the last callback of a round has started */
  constructor(simulation: Simulation, pending: Pending, afterCallbackUs: Microseconds) {
    this.simulation = simulation;
    this.pending = pending;
    this.afterCallbackUs = afterCallbackUs;
    this.limitUs = MOST_ROUNDS * (LONGEST_TIMEOUT_US + 2 * afterCallbackUs);
  }

  /** Must be called repeatedly while the run continues. */
  haveHadTheirTime(): boolean {
    const nowUs = this.simulation.now();
    const round = this.rounds.at(-1);
    if (round !== undefined && this.isStillDue(round)) this.roundEndUs = nowUs + this.afterCallbackUs;
    if (nowUs < this.roundEndUs) return false;
    return !this.startRound() || this.haveHadTheirTime();
  }

  unfiredTimeouts(): readonly PendingTimeout[] {
    return this.stillSet(this.rounds.flatMap(({ timeouts }) => timeouts));
  }

  missingResponses(): readonly PendingResponse[] {
    return this.stillMissing(this.rounds.flatMap(({ responses }) => responses));
  }

  /** Returns false if there is nothing new to wait for. */
  private startRound(): boolean {
    if (this.rounds.length === MOST_ROUNDS) return false;
    const earlier = this.rounds.flatMap(({ timeouts, responses }) => [...timeouts, ...responses]);
    const awaited = new Set(earlier.map(callbackKeyOf));
    const isNew = (work: PendingTimeout | PendingResponse) => !awaited.has(callbackKeyOf(work));
    const timeouts = this.pending.timeouts().filter(isNew);
    const responses = this.pending.responses().filter(isNew);
    if (timeouts.length + responses.length === 0) return false;
    this.rounds.push({ startUs: this.simulation.now(), eventsAtStart: this.simulation.events, timeouts, responses });
    return true;
  }

  private isStillDue({ startUs, eventsAtStart, timeouts, responses }: Round): boolean {
    const isCheap = this.simulation.events - eventsAtStart <= MOST_EVENTS_FOR_LONG_TIMEOUTS;
    const latestUs = startUs + (isCheap ? LONGEST_TIMEOUT_US : USUAL_TIMEOUT_US);
    if (this.stillSet(timeouts).some(({ deadline }) => deadline <= latestUs)) return true;
    // A server may hold a long poll, so a response gets as long as `fetch` would give it.
    return this.simulation.now() <= startUs + USUAL_TIMEOUT_US && this.stillMissing(responses).length > 0;
  }

  /** A timeout with a new deadline is a watchdog that has been refreshed, and is not meant to fire. */
  private stillSet(timeouts: readonly PendingTimeout[]): readonly PendingTimeout[] {
    const keyOf = ({ node, id, deadline }: PendingTimeout) => `${node} ${id} ${deadline}`;
    const keys = new Set(this.pending.timeouts().map(keyOf));
    return timeouts.filter((each) => keys.has(keyOf(each)));
  }

  private stillMissing(responses: readonly PendingResponse[]): readonly PendingResponse[] {
    const subjects = new Set(this.pending.responses().map(({ subject }) => subject));
    return responses.filter(({ subject }) => subjects.has(subject));
  }
}
