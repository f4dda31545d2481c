import { jsonText } from '../../core/base/text/display.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { wordsOf } from '../counterexample/counterexample.ts';
import { typeOf } from '../counterexample/message-fields.ts';
import { narrate, operationInWords, type Words } from '../counterexample/narrate.ts';
import { notationOf } from '../counterexample/notation.ts';
import { hitInWords } from '../faults-in-words.ts';
import { rowsWithin, type TraceFormat } from './trace-format.ts';
import type { TraceSetting } from './trace-setting.ts';

/**
 * An event in the Trace Event Format: https://docs.google.com/document/d/1CvAClvFfyA5R-PhYUmn5OOQtYMH4h6I0nSsKchNAySU
 */
interface TraceEvent {
  readonly ph: 'X' | 'M' | 's' | 'f' | 'b' | 'e';
  readonly name: string;
  readonly cat?: string;
  readonly pid: number;
  readonly tid: number;
  /** The virtual time in microseconds. */
  readonly ts?: number;
  readonly dur?: number;
  readonly id?: number;
  /** `e` binds the end of an arrow to the enclosing slice instead of the next one. */
  readonly bp?: 'e';
  readonly args?: Readonly<Record<string, unknown>>;
}

/** The thread ID for events that belong to no node. */
const WORLD = 0;
const pid = 1;

/**
 * Exports one thread per node. The first row shows the node's state (its role, being down, or a client's open
 * operation), the rows below show its actions, and arrows show messages. Faults are asynchronous events, because they
 * can overlap and slices cannot.
 */
export const perfetto: TraceFormat = {
  name: 'perfetto',
  about: 'Chrome trace JSON for ui.perfetto.dev: nodes as threads, roles as slices, messages as arrows',
  *write(whole, setting, part) {
    const { name, protocol, nodes } = setting;
    const words = wordsOf(whole, protocol.leaderRole, notationOf(setting));
    const trace = rowsWithin(whole, part);
    const threads = threadsOf(trace, nodes);
    yield '{"displayTimeUnit":"ms","traceEvents":[\n';
    yield jsonText({ ph: 'M', name: 'process_name', pid, tid: WORLD, args: { name } } satisfies TraceEvent);
    for (const [node, tid] of [['faults', WORLD] as const, ...threads]) {
      yield line({ ph: 'M', name: 'thread_name', pid, tid, args: { name: node } });
      yield line({ ph: 'M', name: 'thread_sort_index', pid, tid, args: { sort_index: tid } });
    }
    for (const event of statesOf(trace, threads, words)) yield line(event);
    for (const event of actionsOf(trace, threads, words)) yield line(event);
    for (const event of faultsOf(trace)) yield line(event);
    yield '\n]}\n';
  },
};

/** Assigns thread IDs to the servers in order and then to the clients, with c2 before c10. */
function threadsOf(trace: readonly TraceRow[], nodes: TraceSetting['nodes']): ReadonlyMap<string, number> {
  const servers = nodes.map(({ name }) => name);
  const others = new Set(trace.flatMap(({ node }) => (node === null || servers.includes(node) ? [] : [node])));
  const clients = [...others].sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
  return new Map([...servers, ...clients].map((node, index) => [node, index + 1]));
}

const line = (event: TraceEvent) => `,\n${jsonText(event)}`;

/** Yields each node's states as consecutive slices. */
function* statesOf(
  trace: readonly TraceRow[],
  threads: ReadonlyMap<string, number>,
  words: Words,
): Iterable<TraceEvent> {
  const open = new Map<string, { readonly name: string; readonly ts: number }>();
  const close = (node: string, until: number): TraceEvent[] => {
    const state = open.get(node);
    if (state === undefined || until === state.ts) return [];
    return [{ ph: 'X', cat: 'state', pid, tid: threads.get(node)!, ...state, dur: until - state.ts }];
  };
  for (const row of trace) {
    const { node, timeUs } = row;
    const name = states[row.kind]?.(row, words);
    if (node === null || name === undefined) continue;
    yield* close(node, timeUs);
    if (name === null) open.delete(node);
    else open.set(node, { name, ts: timeUs });
  }
  const endUs = (trace.at(-1)?.timeUs ?? 0) + 1;
  for (const node of open.keys()) yield* close(node, endUs);
}

/**
 * Maps each kind of trace row to the node state that results from it. A null result clears the state. Kinds that are
 * not listed leave the state unchanged.
 */
const states: Readonly<Record<string, (row: TraceRow, words: Words) => string | null>> = {
  role: (row, words) => narrate(row, words).text,
  crash: () => 'down',
  restart: () => null,
  pause: () => 'paused',
  resume: () => null,
  invoke: (row) => operationInWords(row),
  ok: () => null,
  fail: () => null,
  info: () => null,
};

/**
 * Yields one Perfetto slice for each group of actions that a node performs at the same instant. Message arrows start
 * and end in these slices.
 */
function* actionsOf(
  trace: readonly TraceRow[],
  threads: ReadonlyMap<string, number>,
  words: Words,
): Iterable<TraceEvent> {
  const arrived = new Set(trace.flatMap(({ kind, id }) => (kind === 'deliver' ? [id] : [])));
  for (let first = 0; first < trace.length;) {
    let next = first;
    const ts = trace[first]!.timeUs;
    const actions = new Map<string, TraceRow[]>();
    for (; next < trace.length && trace[next]!.timeUs === ts; next += 1) {
      const row = trace[next]!;
      if (row.node === null) continue;
      actions.getOrInsert(row.node, []).push(row);
    }
    for (const [node, rows] of actions) {
      const tid = threads.get(node)!;
      const sentences = rows.map((row) => narrate(row, words));
      const args = Object.fromEntries(
        sentences.map(({ text, note }, at) => [`${at + 1}`, note ? `${text}: ${note}` : text]),
      );
      yield { ph: 'X', cat: 'event', name: sentences[0]!.text, pid, tid, ts, dur: 1, args };
      for (const { kind, id, message } of rows) {
        const arrow = { cat: 'message', name: typeOf(message) ?? 'message', pid, tid, ts };
        if (kind === 'send' && arrived.has(id)) yield { ph: 's', ...arrow, id: Number(id) };
        if (kind === 'deliver') yield { ph: 'f', bp: 'e', ...arrow, id: Number(id) };
      }
    }
    first = next;
  }
}

function* faultsOf(trace: readonly TraceRow[]): Iterable<TraceEvent> {
  for (const { kind, phase, fault, verb, nodes, cut, timeUs: ts } of trace) {
    if (kind !== 'fault') continue;
    const name = hitInWords(String(verb), nodes as readonly string[], cut as readonly (readonly string[])[]);
    yield { ph: phase === 'end' ? 'e' : 'b', cat: 'fault', name, pid, tid: WORLD, ts, id: Number(fault) };
  }
}
