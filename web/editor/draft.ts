import { batch, signal } from '@preact/signals';
import type { Asked } from '../../src/features/explore/answer-question.js';
import type { EditedServer } from '../../src/features/explore/interactive/edited-logs.js';
import { type Actor, type Answer, valueAt } from '../animation.js';
import { address } from '../player/simulator.js';
import * as state from '../player/state.js';
import type { Answered } from '../simulation/answer.js';

/** A server as the user is typing it. A log may have empty cells, which are ignored. */
export interface DraftServer {
  readonly cells: readonly string[];
  readonly term: string;
  readonly isDown: boolean;
}

export const MOST_ENTRIES = 14;
export const MOST_SERVERS = 9;

/** The logs in the editor, or null while it is closed. */
export const draft = signal<readonly DraftServer[] | null>(null);
/** The drafts that edits have replaced. They outlast the editor, so that Cancel can be undone too. */
export const earlierDrafts = signal<readonly (readonly DraftServer[])[]>([]);
/** The question that is being answered, and the answer to the last one. Any edit discards both. */
export const pending = signal<Asked | null>(null);
export const answered = signal<Answered['answer'] | null>(null);

/** The search has its own worker, so that an edit can end it. */
let worker: Promise<Worker> | null = null;

/** Opens the editor with the beginning of the logs on the stage. */
export function editLogs(): void {
  const { row } = state.moment.value;
  const servers = state.animation.value!.actors.filter(({ isServer }) => isServer).slice(0, MOST_SERVERS);
  state.playing.value = false;
  change(
    servers.map(({ log, up, status }) => {
      const cells = log?.cells.slice(0, Math.min(MOST_ENTRIES, valueAt(log.length, row) ?? 0)) ?? [];
      const terms = cells.map((cell) => log!.entries[valueAt(cell ?? undefined, row) ?? -1]?.text ?? '');
      // A term that the log implies is left open, so that it does not constrain the user's own entries.
      const term = Number(valueAt(status.term, row) ?? 0);
      const isImplied = term <= Math.max(0, ...servers.map((each) => lastTermOf(each, row)));
      return { cells: terms, term: isImplied ? '' : String(term), isDown: valueAt(up, row) === 'down' };
    }),
  );
}

function lastTermOf({ log }: Actor, row: number): number {
  const cell = log?.cells[(valueAt(log.length, row) ?? 0) - 1];
  return Number(log?.entries[valueAt(cell ?? undefined, row) ?? -1]?.text ?? 0);
}

/** Replaces the draft, or closes the editor. */
export function change(servers: readonly DraftServer[] | null): void {
  const replaced = draft.value;
  if (replaced !== null) earlierDrafts.value = [...earlierDrafts.value, replaced];
  show(servers);
}

export function undoChange(): void {
  const previous = earlierDrafts.value.at(-1);
  if (previous === undefined) return;
  earlierDrafts.value = earlierDrafts.value.slice(0, -1);
  show(previous);
}

function show(servers: readonly DraftServer[] | null): void {
  if (pending.value !== null) stopWorker();
  batch(() => {
    draft.value = servers;
    pending.value = null;
    answered.value = null;
  });
}

function stopWorker(): void {
  worker?.then((port) => port.terminate());
  worker = null;
}

function asEdited({ cells, term, isDown }: DraftServer): EditedServer {
  return { log: cells.filter((cell) => cell !== '').map(Number), term: term === '' ? null : Number(term), isDown };
}

/** Shows the answer to a question. The promise is never settled if the user edits the logs in the meantime. */
export async function ask(asked: Asked): Promise<Answered | null> {
  if (pending.value !== null) stopWorker();
  pending.value = asked;
  worker ??= address.then((url) => new Worker(url));
  const port = await worker;
  const order = { ...state.order.value!, variant: state.animation.value!.variant };
  port.postMessage({ ask: { order, servers: draft.value!.map(asEdited), asked } });
  const { data } = await new Promise<MessageEvent<Answer>>((heard) => {
    port.onmessage = heard;
  });
  const result = data.kind === 'answered' ? data.answered : null;
  const reason = data.kind === 'problems' ? data.problems : [];
  batch(() => {
    pending.value = null;
    answered.value = result?.answer ?? {
      kind: 'unknown',
      answer: 'The search failed.',
      reason,
      assumptions: [],
      state: [],
    };
  });
  return result;
}
