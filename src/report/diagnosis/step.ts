import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { DescribedRow } from '../counterexample/counterexample.ts';
import { clientTypeOf, typeOf } from '../counterexample/message-fields.ts';
import { isTransport } from '../processes/segments.ts';
import { printable } from '../terminal/text.ts';

/**
 * One execution of a handler in the trace, consisting of the triggering event and all resulting actions. A fault also
 * counts as a step.
 */
export interface Step {
  /** The position of the step in execution order. */
  readonly index: number;
  readonly timeUs: number;
  /** The node that ran, or null for an event that is not tied to a node. */
  readonly node: string | null;
  /**
   * The trace rows of the step. The first row records the triggering event, such as a message delivery, an expired
   * timer or a restart.
   */
  readonly rows: readonly DescribedRow[];
}

/** The kinds of trace rows that mark the start of a new step. */
const openers: ReadonlySet<string> = new Set([
  ...['deliver', 'timeout', 'durable', 'crash', 'restart', 'pause', 'resume', 'corruption', 'disk-failure'],
  ...['disconnect', 'must-refuse'],
  ...['drop', 'fault', 'settle'],
]);
/** The kinds of trace rows that are not produced by a handler. Each such row forms a step by itself. */
const alone: ReadonlySet<string> = new Set(['drop', 'fault', 'settle', 'crash']);

const FAULTS: ReadonlySet<string> = new Set(['fault', 'crash', 'restart', 'pause', 'resume']);

/** Whether a trace row records an event, rather than something that a handler did. */
export const startsStep = ({ kind }: TraceRow) => openers.has(kind);

/** Splits a trace into execution steps. */
export function stepsOf(shown: readonly DescribedRow[]): readonly Step[] {
  const steps: (Step & { readonly rows: DescribedRow[] })[] = [];
  const running = new Map<string | null, (typeof steps)[number]>();
  for (const row of shown) {
    // Skip log lines. They never cause other events, and they may contain wall-clock times that would make the report
    // differ between runs.
    if (row.row.stream === 'stderr') continue;
    const { node, timeUs } = row;
    const current = running.get(node);
    if (current !== undefined && current.timeUs === timeUs && !openers.has(row.row.kind)) {
      current.rows.push(row);
      continue;
    }
    const step = { index: steps.length, timeUs, node, rows: [row] };
    steps.push(step);
    if (alone.has(row.row.kind)) running.delete(node);
    else running.set(node, step);
  }
  return steps;
}

/** Returns the trace record of the event that triggered a step. */
export function triggerOf({ rows }: Step): TraceRow {
  return rows[0]!.row;
}

/** Returns the type of the message in a trace row, or null if the row has no message. */
export function messageTypeOf({ message }: TraceRow): string | null {
  const type = typeOf(message);
  return type === null ? null : printable(type);
}

/** Describes the message that a step handles, with its fields. */
export function messageOf(step: Step): string {
  const fields = step.rows[0]!.note;
  return `${messageTypeOf(triggerOf(step))}${fields === null ? '' : ` {${fields}}`}`;
}

/** Returns the row in which a node becomes the leader, unless it has that role already or from its start. */
export function electionIn(step: Step, leaderRole: string | null): TraceRow | undefined {
  if (step.timeUs === 0 || triggerOf(step).kind === 'restart') return undefined;
  return step.rows.find(({ row, remains }) => row.kind === 'role' && row.role === leaderRole && !remains)?.row;
}

/** Whether a row is an event on one of the nodes, or a message from or to one of them. */
export function involves({ node, from, to }: TraceRow, nodes: ReadonlySet<unknown>): boolean {
  return nodes.has(node) || nodes.has(from) || nodes.has(to);
}

/** Whether a fault begins or ends in a step. */
export function isFault(step: Step): boolean {
  return FAULTS.has(triggerOf(step).kind);
}

/** Whether the network drops a server's message to a peer. The drop of a `message` fault has the fault's own step. */
export function isDropBetweenServers(step: Step): boolean {
  const row = triggerOf(step);
  return row.kind === 'drop' && row.reason !== 'fault' && clientTypeOf(row.message) === null && !isTransport(row);
}

/** Whether a client only sends, resends or is redirected. */
export function isClientAtWork({ rows }: Step): boolean {
  const isRedirect = ({ message }: TraceRow) =>
    (message as { readonly result?: { readonly outcome?: unknown } }).result?.outcome === 'redirect';
  return rows.some(({ row }) => row.kind === 'send' && (clientTypeOf(row.message) === 'Request' || isRedirect(row)));
}
