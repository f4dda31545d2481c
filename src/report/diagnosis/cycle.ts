import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { DescribedRow } from '../counterexample/counterexample.ts';
import { isLoopback, isTransport } from '../processes/segments.ts';
import type { Senders } from './senders.ts';
import { involves, messageTypeOf, type Step, triggerOf } from './step.ts';

/** The occurrences of one action that keeps repeating, such as a timer expiring or a type of message being sent. */
export interface Repeated {
  /** The name of the timer that started the chain of messages, or null if the chain started in another way. */
  readonly timer: string | null;
  /** Whether a client started the chain. */
  readonly isByClient: boolean;
  /** Whether the chain started on a node other than the stuck servers. */
  readonly isByPeer: boolean;
  /** The number of messages between the start of the chain and this action. */
  readonly depth: number;
  readonly rows: readonly DescribedRow[];
  /** Set if some occurrences may be attributed to the wrong chain, so that their number is unknown. */
  readonly isUncertain?: boolean;
}

type Origin = Omit<Repeated, 'rows'>;

/**
 * An action counts as still repeating if the time since its last occurrence is at most this multiple of the longest gap
 * between its occurrences.
 */
const PAUSES = 2.5;

/**
 * Finds the actions that repeat from a given time until the end of the trace. Each action is attributed to the timer
 * that started its chain of messages. The result lists the servers' chains first, each in causal order.
 *
 * @param stuck if any servers are given, an action is listed only if it involves them, but it is counted in full
 */
export function cycleOf(
  steps: readonly Step[],
  senders: Senders,
  clients: ReadonlySet<string | null>,
  [fromUs, untilUs]: readonly [number, number],
  stuck: ReadonlySet<unknown>,
): readonly Repeated[] {
  const origins = new Map<Step | null | undefined, Origin>();
  const actions = new Map<string, Origin & { readonly rows: DescribedRow[] }>();
  for (const step of steps) {
    const trigger = triggerOf(step);
    const hops = Number(trigger.kind === 'deliver');
    const isMessage = trigger.kind === 'deliver' || trigger.kind === 'drop';
    const parent = origins.get(isMessage ? senders.of(trigger) : senders.awaitedBy(step)[0]);
    const timer = trigger.kind === 'timeout' ? withoutNumbers(trigger.timer) : null;
    const isByPeer = stuck.size > 0 && !stuck.has(step.node);
    const own = parent
      ? { ...parent, depth: parent.depth + hops }
      : { timer, isByClient: clients.has(step.node), isByPeer, depth: 0 };
    // A client's timers and redirects all serve to retry a request, so they form one chain.
    origins.set(step, own.isByClient ? { ...own, timer: null } : own);
    if (step.timeUs < fromUs || step.timeUs > untilUs) continue;
    for (const described of step.rows) {
      const name = nameOf(described, clients);
      if (name === null) continue;
      const origin = origins.get(described.row.kind === 'send' ? senders.of(described.row) : step) ?? own;
      const key = `${chainOf(origin)} ${name}`;
      const action = actions.get(key) ?? { ...origin, rows: [] };
      action.rows.push(described);
      actions.set(key, origin.depth < action.depth ? { ...origin, rows: action.rows } : action);
    }
  }
  const all = [...actions.values()].filter(({ rows }) => stillRepeats(rows, untilUs));
  const recent = stuck.size === 0 ? all : involving(stuck, all, untilUs);
  // If clients keep retrying, a client-triggered action that occurred only twice is not part of the cycle.
  const keepRetrying = recent.some((action) => action.isByClient && !occursOnlyTwice(action));
  const repeated = recent.filter((action) => !(keepRetrying && action.isByClient && occursOnlyTwice(action)));
  // A request may cause the same messages as a timer, such as log replication. Such messages are listed only in the
  // servers' chain.
  const nameOfAction = ({ rows }: Repeated) => nameOf(rows[0]!, clients);
  const ofServers = new Set(repeated.filter(({ isByClient }) => !isByClient).map(nameOfAction));
  const listed = repeated.filter((action) => !action.isByClient || !ofServers.has(nameOfAction(action)));
  // The trace does not say which of several handlers sent a message that waited for their common sync.
  const hasSharedSync = steps.some(
    (step) => step.timeUs >= fromUs && triggerOf(step).kind === 'durable' && senders.sentBy(step).length > 0,
  );
  const byName = Map.groupBy(actions.values(), nameOfAction);
  const isInSeveralChains = (action: Repeated) => byName.get(nameOfAction(action))!.length > 1;
  return inCausalOrder(listed).map((action) => ({
    ...action,
    isUncertain: hasSharedSync && isInSeveralChains(action),
  }));
}

/** Returns a key that the actions of one chain share. */
export function chainOf({ isByClient, isByPeer, timer }: Origin): string {
  return `${isByClient} ${isByPeer} ${timer}`;
}

/** Returns the actions that keep involving the stuck servers, and the timers that cause them. */
function involving(stuck: ReadonlySet<unknown>, actions: readonly Repeated[], untilUs: number): readonly Repeated[] {
  const isInvolved = ({ row }: DescribedRow) => involves(row, stuck);
  const direct = actions.filter(({ rows }) => stillRepeats(rows.filter(isInvolved), untilUs));
  const chains = new Set(direct.map(chainOf));
  const isCause = (action: Repeated) => action.rows[0]!.row.kind === 'timeout' && chains.has(chainOf(action));
  return actions.filter((action) => direct.includes(action) || isCause(action));
}

/** Returns a name that all occurrences of an action share, or null if the row is not worth listing. */
function nameOf({ row, weight }: DescribedRow, clients: ReadonlySet<string | null>): string | null {
  const { kind, node } = row;
  // Handshakes and acknowledgements say nothing about a stall, and a node's own traffic is listed when it arrives.
  if (kind === 'send' && (isTransport(row) || isLoopback(row))) return null;
  if (kind === 'send') return `send ${messageTypeOf(row)}`;
  if (kind === 'drop') return `drop ${messageTypeOf(row)} ${row.reason}`;
  if (node === null || clients.has(node)) return null;
  if (kind === 'timeout') return kind;
  if (kind === 'role') return `role ${row.role}`;
  if (kind === 'mark') return `mark ${row.name}`;
  return weight !== 'detail' || kind === 'append' ? kind : null;
}

/** Timer names often contain the number of a transaction or request. */
function withoutNumbers(timer: unknown): string {
  return String(timer).replace(/\d+(\.\d+)*/g, '#');
}

/** Whether the occurrences of an action continue until the given time. */
export function stillRepeats(rows: readonly Pick<DescribedRow, 'row'>[], untilUs: number): boolean {
  const pauses = pausesOf(rows.map(({ row }) => row));
  const longest = pauses.reduce((most, pause) => Math.max(most, pause), 0);
  return pauses.length > 0 && untilUs - rows.at(-1)!.row.timeUs <= PAUSES * longest;
}

function occursOnlyTwice({ rows }: Repeated): boolean {
  return pausesOf(rows.map(({ row }) => row)).length <= new Set(rows.map(({ node }) => node)).size;
}

/** Returns the times between consecutive occurrences on the same node. */
export function pausesOf(rows: readonly TraceRow[]): readonly number[] {
  const last = new Map<string | null, number>();
  return rows.flatMap(({ node, timeUs }) => {
    const before = last.get(node) ?? timeUs;
    last.set(node, timeUs);
    return timeUs > before ? [timeUs - before] : [];
  });
}

function inCausalOrder(actions: readonly Repeated[]): readonly Repeated[] {
  const timers = actions.map(({ timer }) => timer);
  // Within a step, the timer comes first, then the node's own actions, and then its messages and their loss.
  const rank = ({ rows }: Repeated) => ({ timeout: 0, send: 2, drop: 3 })[rows[0]!.row.kind] ?? 1;
  return actions.toSorted(
    (a, b) =>
      Number(a.isByClient) - Number(b.isByClient) ||
      Number(a.isByPeer) - Number(b.isByPeer) ||
      timers.indexOf(a.timer) - timers.indexOf(b.timer) ||
      a.depth - b.depth ||
      rank(a) - rank(b),
  );
}
