import { combinations, without } from './collections.ts';
import type { LinkEnds } from './scenario.ts';
import type { TraceEvent } from './trace.ts';

export function linkName({ from, to }: LinkEnds): string {
  return `${from}>${to}`;
}

/** The links that a fault affects, according to the trace. */
export function reportedLinks({ cut }: TraceEvent): string[] {
  return cut.map(([from, to]) => linkName({ from, to }));
}

export function oneWay(senders: readonly string[], receivers: readonly string[]): string[] {
  const pairs = combinations(senders, receivers).filter(([from, to]) => from !== to);
  return pairs.map(([from, to]) => linkName({ from, to }));
}

/** The links between different groups, in both directions. */
export function between(...groups: (readonly string[])[]): string[] {
  return groups.flatMap((group) => oneWay(group, without(groups, [group]).flat()));
}
