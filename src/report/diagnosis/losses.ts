import { appendTo, entryOf } from '../../collections/maps.js';
import type { TraceRow } from '../../runner/result.js';
import type { DescribedRow } from '../counterexample/counterexample.js';
import { contentOf, leavesOf } from '../counterexample/message-fields.js';
import { fateOf } from '../counterexample/narrate.js';
import { inFull } from '../counterexample/states.js';
import { printable } from '../terminal/text.js';
import type { Senders } from './senders.js';
import { namesInWords } from './stall-text.js';
import { messageTypeOf, type Step, triggerOf } from './step.js';

const LOSSES_AT_MOST = 3;

/**
 * Returns diagram rows for the dropped messages between servers that were never resent and may have caused a stall. The
 * function prefers broadcasts that several receivers missed, and then the earliest losses after `sinceUs`.
 *
 * @param inCycle the rows that repeat during the stall
 */
export function lossesAmong(
  steps: readonly Step[],
  senders: Senders,
  clients: ReadonlySet<string | null>,
  sinceUs: number,
  inCycle: ReadonlySet<DescribedRow>,
): readonly Step[] {
  const broadcasts = new Map<string, Step[]>();
  for (const drop of neverResent(steps, senders, clients, inCycle)) {
    const row = triggerOf(drop);
    const key = `${row.from} ${row.reason} ${messageTypeOf(row)} ${textOf(row)}`;
    appendTo(broadcasts, key, drop);
  }
  const all = [...broadcasts.values()];
  const byReceivers = (a: readonly Step[], b: readonly Step[]) => b.length - a.length;
  const later = all.filter((drops) => drops[0]!.timeUs >= sinceUs);
  // Also consider drops from before the last success, because operations that were already in flight may succeed after
  // the drop that caused the stall.
  const earlier = all.filter((drops) => drops[0]!.timeUs < sinceUs).toReversed();
  return [...later, ...earlier.toSorted(byReceivers).slice(0, 1)]
    .toSorted(byReceivers)
    .slice(0, LOSSES_AT_MOST)
    .map((drops) => rowOf(drops, steps));
}

/** Returns diagram rows for the latest dropped messages between servers that were never resent. */
export function latestLosses(steps: readonly Step[], senders: Senders): readonly Step[] {
  const clients = new Set(
    steps.filter(({ rows }) => rows.some(({ row }) => row.kind === 'invoke')).map(({ node }) => node),
  );
  return neverResent(steps, senders, clients, new Set())
    .slice(-LOSSES_AT_MOST)
    .map((drop) => rowOf([drop], steps));
}

/**
 * Returns, in order, the dropped messages that were never resent, although their senders stayed up and kept their role.
 */
function neverResent(
  steps: readonly Step[],
  senders: Senders,
  clients: ReadonlySet<string | null>,
  inCycle: ReadonlySet<DescribedRow>,
): readonly Step[] {
  const isBetweenServers = ({ from, to }: TraceRow) => !clients.has(String(from)) && !clients.has(String(to));
  const first = steps.findIndex((step) => triggerOf(step).kind === 'drop' && isBetweenServers(triggerOf(step)));
  if (first < 0) return [];
  const periodic = periodicMessages(steps, senders);
  const obstacleOf = ({ kind, from, to, reason }: TraceRow) => `${kind} ${from} ${to} ${reason}`;
  const lasting = new Set([...inCycle].map(({ row }) => obstacleOf(row)));
  const traffic = new Map<string, LaterMessages>();
  const workingLinks = new Set<string>();
  const [restarted, excused] = [new Set<unknown>(), new Set<unknown>()];
  const lost: Step[] = [];
  // The trace is read backwards, so that everything after a drop is known when the drop is reached.
  for (const step of steps.slice(first).reverse()) {
    for (const { row } of step.rows.toReversed()) {
      const { kind, node, from, to } = row;
      if (kind === 'restart') restarted.add(node);
      if (kind === 'role' || kind === 'vote' || (kind === 'crash' && !restarted.has(node))) excused.add(node);
      if (!['send', 'deliver', 'drop'].includes(kind) || !isBetweenServers(row)) continue;
      const link = `${from} ${to}`;
      const key = `${link} ${messageTypeOf(row)}`;
      const later = entryOf(traffic, key, () => new LaterMessages());
      if (kind === 'deliver') workingLinks.add(link);
      if (kind !== 'drop') later.add(row, periodic.has(row.id));
      // Skip a drop if its cause still drops every message on the link, because the report's cycle already shows that
      // cause.
      else if (lasting.has(obstacleOf(row)) && !workingLinks.has(link)) continue;
      else if (!excused.has(from) && !later.replace(row)) lost.push(step);
    }
  }
  return lost.reverse();
}

/** Returns the IDs of the messages that a timer sent, and of the replies that two nodes then exchanged. */
function periodicMessages(steps: readonly Step[], senders: Senders): ReadonlySet<unknown> {
  const ids = new Set<unknown>();
  for (const { row } of steps.flatMap((step) => step.rows)) {
    const step = row.kind === 'send' ? senders.of(row) : null;
    if (step === null) continue;
    const { kind, from, id } = triggerOf(step);
    if (kind === 'timeout' || (kind === 'deliver' && from === row.to && ids.has(id))) ids.add(row.id);
  }
  return ids;
}

/** The messages of one type on one link after some point in the trace. */
class LaterMessages {
  private readonly texts = new Set<string>();
  /** Maps each part of a payload to the size of the largest payload that contains that part. */
  private readonly parts = new Map<string, number>();
  private isPeriodic = false;

  add(row: TraceRow, isPeriodic: boolean): void {
    this.isPeriodic ||= isPeriodic;
    const text = textOf(row);
    if (this.texts.has(text)) return;
    this.texts.add(text);
    const payload = payloadOf(row);
    for (const part of payload) this.parts.set(part, Math.max(payload.length, this.parts.get(part) ?? 0));
  }

  /**
   * Returns true if these messages replace a lost message. The replacement may be an identical message, or a larger
   * batch that includes the same payload. A periodic message reports its sender's current state, so its numbers may
   * differ from those of the lost message.
   */
  replace(lost: TraceRow): boolean {
    if (this.texts.has(textOf(lost))) return true;
    const sizes = payloadOf(lost).map((part) => this.parts.get(part) ?? 0);
    if (this.isPeriodic) return sizes.every((size) => size > 0);
    return sizes.length > 0 && sizes.every((size) => size > sizes.length);
  }
}

function textOf({ message }: TraceRow): string {
  // Maelstrom's protocol gives every message a new ID, even a retransmission.
  return inFull(leavesOf(message).filter(([name]) => name !== 'msg_id' && name !== 'in_reply_to'));
}

/** Returns the strings and list items of a message, such as a transaction's ID or log entries. */
function payloadOf({ message }: TraceRow): readonly string[] {
  return leavesOf(message).flatMap(([name, value]) => {
    const parts = Array.isArray(value) ? value : typeof value === 'string' ? [value] : [];
    return parts.map((part) => `${name} ${inFull(part)}`);
  });
}

/** Describes the drops of one message in a single step. */
function rowOf(drops: readonly Step[], steps: readonly Step[]): Step {
  const drop = drops[0]!;
  const row = triggerOf(drop);
  if (row.reason === 'fault') {
    // A message fault has its own row, which also names the message.
    const isStart = (step: Step) => triggerOf(step).intercepted !== undefined && triggerOf(step).phase === 'start';
    const fault = steps.findLast((step) => step.index < drop.index && isStart(step));
    if (fault !== undefined) return fault;
  }
  const receivers = drops.map((each) => String(triggerOf(each).to));
  const message = `${messageTypeOf(row) ?? 'a message'} from ${row.from} to ${namesInWords(receivers)}`;
  const text = printable(`${message} ${fateOf(row)}, and is never resent`);
  // The row counts as an event so that the diagram leaves room for the fields that identify the message.
  const described = { text, note: contentOf(row), weight: 'event', row: { ...row, receivers } } as const;
  return { ...drop, rows: [{ ...drop.rows[0]!, ...described }] };
}
