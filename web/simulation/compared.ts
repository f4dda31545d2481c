import type { PicturedMessage } from '../../src/core/protocol/picture.ts';
import type { TraceRow } from '../../src/core/runner/scenario-result.ts';
import { startsHandler } from '../../src/report/counterexample/trace-context.ts';
import type { ComparedEntry } from '../animation.ts';

/** The rows in which a vote of the same election is sought. */
const RECENT_ROWS = 2_000;

/**
 * Returns the log entries on which the decision in the last of the first `count` rows depends, if the protocol has
 * Raft's messages. A voter compares the ends of two logs, and a follower the entry that precedes the new ones.
 */
export function comparedEntries(rows: readonly TraceRow[], count: number): readonly ComparedEntry[] {
  const row = rows[count - 1];
  if (row?.node == null) return [];
  const { node, kind } = row;
  if (kind === 'commit' || kind === 'append') return [{ node, index: Number(row.index) }];
  const trigger = rows[deliveryBehind(rows, count)];
  if (trigger === undefined) return [];
  const sender = String(trigger.from);
  const { term, lastLogIndex, prevLogIndex } = trigger.message as PicturedMessage;
  if (typeof prevLogIndex === 'number') return [node, sender].map((each) => ({ node: each, index: prevLogIndex }));
  if (typeof lastLogIndex !== 'number') return [];
  // A server that has voted for someone else refuses without looking at the logs.
  const vote = rows
    .slice(Math.max(0, count - RECENT_ROWS), count)
    .findLast((each) => each.kind === 'vote' && each.node === node);
  if (vote !== undefined && vote.epoch === term && vote.candidate !== sender) return [];
  return [
    { node, index: 'last' },
    { node: sender, index: lastLogIndex },
  ];
}

/** Returns the index of the delivery whose handler produced the last of the first `count` rows, or -1. */
export function deliveryBehind(rows: readonly TraceRow[], count: number): number {
  const { node, timeUs } = rows[count - 1]!;
  for (let earlier = count - 1; rows[earlier]?.timeUs === timeUs; earlier -= 1) {
    const row = rows[earlier]!;
    if (row.node === node && startsHandler(row)) return row.kind === 'deliver' ? earlier : -1;
  }
  return -1;
}
