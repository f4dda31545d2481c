// For failure detectors: finds the periods in which a fault disabled a server, and when each observer suspected it.
import type { Microseconds, NodeId } from '../../sim/message.ts';
import { firstEndingAfter, NEVER, type Period } from './periods.ts';
import { areLinked, hears, holdsForMajority } from './reach.ts';
import {
  type ClusterState,
  type Fault,
  faultThatDisables,
  periodsIn,
  type Suspicion,
  stateAt,
  type Timeline,
} from './timeline.ts';

/** The servers that watch others, and those that they watch. Read them when the run has ended. */
export interface Detectors {
  readonly observers: readonly NodeId[];
  readonly subjects: readonly NodeId[];
}

export interface Failure extends Period {
  readonly node: NodeId;
  readonly fault: Fault;
  /** When each observer's lasting suspicion began, which may be before the server failed, or `NEVER`. It is not empty. */
  readonly suspectedUs: readonly Microseconds[];
}

/** A failure detector needs no quorum, so peers that have stopped do not disable it. */
function isDisabled(node: NodeId, state: ClusterState): boolean {
  if (state.stopped.has(node)) return true;
  return state.unheard.size > 0 && !holdsForMajority(state.members, (other) => areLinked(node, other, state));
}

/** In an even split, no side has a better view than the other, so each observes the other. */
function cannotObserve(node: NodeId, state: ClusterState): boolean {
  if (!isDisabled(node, state)) return false;
  return state.stopped.has(node) || state.members.some((member) => !isDisabled(member, state));
}

/**
 * The start of an observer's first suspicion that it did not retract during a failure, or `NEVER`. A retraction shows that
 * the server's last message was only late.
 */
function startOfLasting(own: readonly Suspicion[], failure: Period): Microseconds {
  let startUs = NEVER;
  for (let index = firstEndingAfter(own, failure.fromUs); index < own.length; index += 1) {
    const { fromUs, untilUs, endedBy } = own[index]!;
    startUs = Math.min(startUs, fromUs);
    if (untilUs >= failure.untilUs || (endedBy !== 'retraction' && endedBy !== 'repetition')) break;
    if (endedBy === 'retraction') startUs = NEVER;
  }
  return startUs;
}

/** Returns the failures that had an observer, in the order of their faults. */
export function failuresOf(timeline: Timeline, { observers, subjects }: Detectors): readonly Failure[] {
  if (timeline.faults.length === 0) return [];
  const blind = new Map<NodeId, readonly Period[]>();
  const blindPeriodsOf = (node: NodeId) => periodsIn(timeline, (state) => cannotObserve(node, state));
  const worksThroughout = (node: NodeId, fromUs: Microseconds, untilUs: Microseconds): boolean => {
    const periods = blind.getOrInsertComputed(node, blindPeriodsOf);
    const next = periods[firstEndingAfter(periods, fromUs)];
    return next === undefined || next.fromUs > Math.max(fromUs, untilUs);
  };
  const failures = subjects.flatMap((node) => {
    const disabled = periodsIn(timeline, (state) => isDisabled(node, state));
    if (disabled.length === 0) return [];
    const byObserver = Map.groupBy(timeline.suspicions.get(node) ?? [], ({ observer }) => observer);
    return disabled.flatMap(({ fromUs, untilUs }): Failure[] => {
      const state = stateAt(timeline, fromUs);
      const fault = faultThatDisables(node, state);
      const members = new Set(state.members);
      const suspectedUs = observers.flatMap((observer) => {
        const timeUs = startOfLasting(byObserver.get(observer) ?? [], { fromUs, untilUs });
        if (!members.has(observer) || !worksThroughout(observer, fromUs, Math.min(timeUs, untilUs))) return [];
        if (timeUs < untilUs) return [timeUs];
        // An observer that still hears the server need not suspect it.
        return state.stopped.has(node) || !hears(observer, node, state) ? [NEVER] : [];
      });
      return fault === null || suspectedUs.length === 0 ? [] : [{ node, fault, fromUs, untilUs, suspectedUs }];
    });
  });
  return failures.sort((a, b) => a.fault.id - b.fault.id);
}
