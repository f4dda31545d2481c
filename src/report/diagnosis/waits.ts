import { instant } from '../../core/base/text/quantities.ts';
import type { RunViolation, TraceRow } from '../../core/runner/scenario-result.ts';
import { fateOf } from '../counterexample/narrate.ts';
import { messageTypeOf } from './step.ts';

/** The peers that a node's last messages did not reach at the end of a stalled run. */
export interface Wait {
  readonly node: string;
  readonly on: readonly { readonly name: string; readonly why: string }[];
  /** A description of the last message that the node received, or null if `on` lists a peer. */
  readonly told: string | null;
}

const NODES_AT_MOST = 8;

/** Describes the nodes that a liveness violation names, for the library's callers. Reports show the stall instead. */
export function waitsOf(trace: readonly TraceRow[], violation: RunViolation): readonly Wait[] {
  if (violation.kind !== 'liveness' || violation.awaitsNoMessage) return [];
  const fates = trace.filter(({ kind, timeUs }) => (kind === 'deliver' || kind === 'drop') && timeUs <= violation.atUs);
  return violation.nodes.slice(0, NODES_AT_MOST).map((node) => {
    const lastByPeer = new Map(fates.filter(({ from }) => from === node).map((row) => [String(row.to), row]));
    const on = [...lastByPeer]
      .filter(([, { kind }]) => kind === 'drop')
      .map(([name, row]) => ({ name, why: `${messageTypeOf(row)} ${fateOf(row)} at ${instant(row.timeUs)}` }));
    if (on.length > 0) return { node, on, told: null };
    const last = fates.findLast(({ kind, to }) => kind === 'deliver' && to === node);
    if (last === undefined) return { node, on, told: 'has received no messages' };
    return { node, on, told: `last received ${messageTypeOf(last)} from ${last.from} at ${instant(last.timeUs)}` };
  });
}
