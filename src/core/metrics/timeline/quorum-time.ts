import type { Microseconds, NodeId } from '../../sim/message.ts';
import { coverageOf, firstEndingAfter, type MeasuredPeriod } from './periods.ts';
import { hasQuorum } from './reach.ts';
import { type ClusterState, periodsIn, type Timeline } from './timeline.ts';

export type QuorumClock = (fromUs: Microseconds, untilUs: Microseconds) => MeasuredPeriod;

/**
 * Returns a clock that stands still while faults keep all of `nodes` from a majority. The scenario dictates that time, so
 * it says nothing about the system.
 *
 * @param voters the nodes that form the majority, if not every member does
 */
export function quorumClockOf(nodes: readonly NodeId[], timeline: Timeline, voters?: readonly NodeId[]): QuorumClock {
  const lacksQuorum = (state: ClusterState) => !nodes.some((node) => hasQuorum(node, state, voters));
  const gaps = periodsIn(timeline, (state) => state.faults.length > 0 && lacksQuorum(state));
  const gapTime = coverageOf(gaps);
  return (fromUs, untilUs) => {
    // A gap that is still in progress counts, because a system that finishes in it needs no majority.
    const endOfGapsUs = gaps[firstEndingAfter(gaps, untilUs) - 1]?.untilUs ?? fromUs;
    return { fromUs, untilUs, excludedUs: gapTime(fromUs, Math.max(fromUs, endOfGapsUs)) };
  };
}
