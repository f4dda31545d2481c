import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';
import { coverageOf, merged, type Period } from '../timeline/periods.ts';
import { sortByKey } from './sort-by-key.ts';

// The outage rule of docs/reference/metrics.md#outages. test/core/metrics/reference.ts states its corner cases.

export interface OutageRule {
  /** An operation that takes longer than this has missed its answer, and a longer stall is an outage. */
  readonly outageThresholdUs: Microseconds;
  /** True if the operation succeeded or the data model rejected it. */
  isAnswer(operation: ClientOperation): boolean;
  isWrite(operation: ClientOperation): boolean;
}

/** The time for which one operation kept its client waiting. */
export interface Wait extends Period {
  readonly client: NodeId;
  /** @internal The type of the operation. */
  readonly f?: string;
  /** When the operation was answered, or null if it was not answered within the outage threshold. */
  readonly servedUs: Microseconds | null;
  /** False if the operation was served, or could still be served when the run ended. */
  readonly isMissed: boolean;
  /** @internal The idle time that the wait leaves out. The event that ended the wait is this much later than `untilUs`. */
  readonly idleUs?: Microseconds;
}

/**
 * An operation that ended without a response at `endedUs` keeps its client waiting during the next operation. Returns
 * the time at which that wait ends, or 0 if there is no next operation.
 */
function through(next: Wait | undefined, endedUs: Microseconds): Microseconds {
  return next === undefined ? 0 : next.untilUs - idleBefore(next, endedUs);
}

/** If the next operation is served, service may have resumed at any time while the clients were idle. */
function idleBefore(next: Wait, endedUs: Microseconds): Microseconds {
  return next.isMissed ? 0 : Math.max(0, next.fromUs - endedUs);
}

/** The idle time that a wait leaves out, if one of the next operations has given it its end. */
function idleWithin(untilUs: Microseconds, endedUs: Microseconds, next: readonly (Wait | undefined)[]): Microseconds {
  const last = next.find((each) => each !== undefined && through(each, endedUs) === untilUs);
  return last === undefined ? 0 : idleBefore(last, endedUs) + (last.idleUs ?? 0);
}

/** Returns one wait per operation. A wait depends on later operations, so the history is read backwards. */
export function waitsOf(
  operations: readonly ClientOperation[],
  rule: OutageRule,
  endUs: Microseconds,
  faults: readonly Period[],
): Wait[] {
  if (operations.length === 0) return [];
  const faultyUs = coverageOf(merged(faults));
  /** For each client, when it is next served an operation of any type. */
  const clientServedUs: Microseconds[] = [];
  /** Whether the service may have worked between a client's failure and its next failure of the same type. */
  const areUnrelated = (client: NodeId, failedUs: Microseconds, next: Wait | undefined): boolean => {
    if (!next?.isMissed || (clientServedUs[client] ?? endUs) >= next.fromUs) return false;
    const areInFaults = faultyUs(failedUs - 1, failedUs) > 0 && faultyUs(next.fromUs, next.fromUs + 1) > 0;
    return next.fromUs - failedUs - (areInFaults ? faultyUs(failedUs, next.fromUs) : 0) > rule.outageThresholdUs;
  };
  let nextOfAll: Wait | undefined;
  const nextOfClient: Wait[] = [];
  const byClient: Map<string, { next: Wait | undefined; servedUs: Microseconds }>[] = [];
  /** For each type, when the next operation is invoked that any client gets served. */
  const nextServedUs = new Map<string, Microseconds>();
  const mayAbort = operations.some((each) => each.outcome === 'fail' && !rule.isAnswer(each));
  const waitOf = (operation: ClientOperation): Wait => {
    const { client, f, invokedUs, endedUs, outcome } = operation;
    byClient[client] ??= new Map();
    let ofType = byClient[client].get(f);
    if (ofType === undefined) {
      ofType = { next: undefined, servedUs: endUs };
      byClient[client].set(f, ofType);
    }
    const ownUs = endedUs ?? endUs;
    const isAnswer = rule.isAnswer(operation);
    const isMissed = ownUs - invokedUs > rule.outageThresholdUs || (outcome !== null && !isAnswer);
    // Contention aborts some transactions of a healthy system. Two aborts are unrelated if that type works in between.
    const isIsolated = mayAbort && outcome === 'fail' && (nextServedUs.get(f) ?? endUs) < (ofType.next?.fromUs ?? 0);
    const nextOfType = isIsolated || areUnrelated(client, ownUs, ofType.next) ? undefined : ofType.next;
    const longestUs = isAnswer
      ? ownUs
      : Math.max(ownUs, through(nextOfAll, ownUs), through(nextOfClient[client], ownUs), through(nextOfType, ownUs));
    const untilUs = Math.min(longestUs, ofType.servedUs);
    const idleUs = untilUs > ownUs ? idleWithin(untilUs, ownUs, [nextOfAll, nextOfClient[client], nextOfType]) : 0;
    const servedUs = isAnswer && !isMissed ? endedUs : null;
    const wait = { client, f, fromUs: invokedUs, untilUs, isMissed, servedUs, idleUs };
    if (wait.servedUs !== null) ofType.servedUs = untilUs;
    if (wait.servedUs !== null) clientServedUs[client] = Math.min(wait.servedUs, clientServedUs[client] ?? endUs);
    if (mayAbort && wait.servedUs !== null) nextServedUs.set(f, invokedUs);
    nextOfAll = nextOfClient[client] = ofType.next = wait;
    return wait;
  };
  return operations.toReversed().map(waitOf).reverse();
}

/** The kinds of events in a wait. */
const ENDS = 0;
const SERVED = 1;
const STARTS = 2;

/**
 * Lists the events of the waits in chronological order. Event 3n + k is the event of kind k in wait n. Its key is
 * 3t + k, where t is its time, so that simultaneous events are ordered by kind.
 */
function eventsOf(waits: readonly Wait[]): Int32Array {
  const keys = new Float64Array(3 * waits.length);
  const events = new Int32Array(keys.length);
  let count = 0;
  for (let index = 0; index < waits.length; index += 1) {
    const { fromUs, untilUs, servedUs } = waits[index]!;
    const first = 3 * index;
    keys[first + ENDS] = 3 * untilUs + ENDS;
    keys[first + SERVED] = 3 * (servedUs ?? 0) + SERVED;
    keys[first + STARTS] = 3 * fromUs + STARTS;
    events[count++] = first + STARTS;
    events[count++] = first + ENDS;
    if (servedUs !== null) events[count++] = first + SERVED;
  }
  return sortByKey(events.subarray(0, count), keys);
}

/** A range of consecutive events, which counts the clients that wait throughout it and those that are served in it. */
class SlidingWindow {
  /** The number of waiting clients, less the number of other clients that are served. */
  lead = 0;
  private readonly waits: readonly Wait[];
  private readonly waiting: Int32Array;
  private readonly served: Int32Array;
  /** Marks the start events before the window, and the end events before or inside it. */
  private readonly hasPassed: Uint8Array;

  constructor(waits: readonly Wait[]) {
    const clients = waits.reduce((count, { client }) => Math.max(count, client + 1), 0);
    this.waits = waits;
    this.waiting = new Int32Array(clients);
    this.served = new Int32Array(clients);
    this.hasPassed = new Uint8Array(3 * waits.length);
  }

  enter(event: number): void {
    const kind = event % 3;
    if (kind === SERVED) this.count(event, this.served, 1);
    if (kind !== ENDS) return;
    if (this.hasPassed[event + STARTS]) this.count(event, this.waiting, -1);
    this.hasPassed[event] = 1;
  }

  leave(event: number): void {
    const kind = event % 3;
    if (kind === SERVED) this.count(event, this.served, -1);
    if (kind !== STARTS) return;
    if (!this.hasPassed[event - STARTS]) this.count(event, this.waiting, 1);
    this.hasPassed[event] = 1;
  }

  timeOf(event: number): Microseconds {
    const { fromUs, untilUs, servedUs } = this.waitOf(event);
    const kind = event % 3;
    return kind === STARTS ? fromUs : kind === ENDS ? untilUs : servedUs!;
  }

  private waitOf(event: number): Wait {
    return this.waits[(event / 3) | 0]!;
  }

  private count(event: number, counts: Int32Array, step: number): void {
    const { client } = this.waitOf(event);
    const before = this.voteOf(client);
    counts[client]! += step;
    this.lead += this.voteOf(client) - before;
  }

  private voteOf(client: NodeId): number {
    return this.waiting[client]! > 0 ? 1 : this.served[client]! > 0 ? -1 : 0;
  }
}

/**
 * Returns the stalls. A stall is a maximal period in which more clients wait for the whole period than are served
 * during it; a waiting client does not count as served. The stalls are in chronological order and may overlap. Every
 * part of a stall meets the same condition, so a sliding window finds all stalls.
 */
export function stallsOf(waits: readonly Wait[]): readonly Period[] {
  if (waits.length === 0) return [];
  const events = eventsOf(waits);
  const sliding = new SlidingWindow(waits);
  const stalls: Period[] = [];
  for (let left = 0, right = 0; left < events.length; left += 1) {
    if (right === left) sliding.enter(events[right++]!);
    sliding.leave(events[left]!);
    if (sliding.lead <= 0) continue;
    while (sliding.lead > 0) sliding.enter(events[right++]!);
    stalls.push({ fromUs: sliding.timeOf(events[left]!), untilUs: sliding.timeOf(events[right - 1]!) });
  }
  return stalls;
}
