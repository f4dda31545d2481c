import { batch, computed, effect, signal } from '@preact/signals';
import type { Asked } from '../../src/tools/explore/answer-question.ts';
import type { EditedServer } from '../../src/tools/explore/interactive/edited-logs.ts';
import type { Answer } from '../animation.ts';
import { stageKey } from '../branch/steps.ts';
import { address } from '../player/simulator.ts';
import * as state from '../player/state.ts';
import type { Answered, LogsQuestion } from '../simulation/answer.ts';
import { loadInTab, saveInTab } from '../storage.ts';
import { type DraftServer, nameInGrid } from './draft-server.ts';
import { copyOfStage } from './stage-copy.ts';

/** The logs in the editor, or null while it is closed. */
export const draft = signal<readonly DraftServer[] | null>(null);

interface Past {
  /** The drafts that edits have replaced. They outlast the editor and a reload. */
  readonly drafts: readonly (readonly DraftServer[])[];
  /** Identifies the stage to which the user has returned by cancelling the last draft. */
  readonly cancelledOn?: string | undefined;
}

const PAST_KEY = `splitbrain-earlier-logs ${location.pathname}`;
const past = signal((loadInTab(PAST_KEY) as Past | null) ?? { drafts: [] });
effect(() => saveInTab(PAST_KEY, past.value));

export const canUndoChange = computed(() => past.value.drafts.length > 0);
/** True if the last thing that the user did to this stage was to discard edited logs. */
export const isCancelled = computed(
  () => past.value.cancelledOn !== undefined && past.value.cancelledOn === stageKey(),
);
/** The question that is being answered, and the answer to the last one. Other logs or another run discard both. */
export const pending = signal<Asked | null>(null);
export const answered = signal<Answered['answer'] | null>(null);
/** True if the user has started a run since the last edit, and the editor has stayed open to keep that edit. */
export const hidesNewRun = signal(false);

/** The search has its own worker, so that an edit can end it. */
let worker: Promise<Worker> | null = null;

/** The run and the logs to which an answer applies, or null while the editor is closed. */
const subject = computed((): Omit<LogsQuestion, 'asked'> | null => {
  const [servers, order] = [draft.value, state.order.value];
  if (servers === null || order === null) return null;
  return { order, servers: servers.map(asEdited) };
});
/** The seed of a new run is settled only after a while, and no answer depends on it. */
const SEED_FIELDS = ['seed', 'earlierFirstSeed'];
const subjectKey = computed(() =>
  JSON.stringify([subject.value, draft.value], (name, value) => (SEED_FIELDS.includes(name) ? undefined : value)),
);
subjectKey.subscribe(forgetAnswer);

export function forgetAnswer(): void {
  if (pending.peek() !== null) stopWorker();
  batch(() => {
    pending.value = null;
    answered.value = null;
  });
}

export function editLogs(): void {
  state.playing.value = false;
  change(logsOnStage());
}

/** Closes the editor so that the stage can show a new run, unless the editor has the user's own logs. */
export function makeRoomForRun(): void {
  if (draft.value === null) return;
  if (isEdited()) hidesNewRun.value = true;
  else change(null);
}

const isEdited = () => state.animation.value === null || textOf(draft.value!) !== textOf(logsOnStage());

/** The draft with which Undo has opened the editor again. */
let reopened: readonly DraftServer[] | null = null;

/** Closes the editor. Cancelling the same draft twice lets Undo go on to the user's earlier actions, if there are any. */
export function cancel(hasEarlierActions: boolean): void {
  const isDismissed = hasEarlierActions && draft.value === reopened;
  const cancelledOn = isEdited() && !isDismissed ? stageKey() : undefined;
  change(null);
  past.value = { ...past.value, cancelledOn };
}

function textOf(servers: readonly DraftServer[]): string {
  return JSON.stringify(servers.map((server) => ({ ...server, cells: usedCells(server) })));
}

function logsOnStage(): readonly DraftServer[] {
  return copyOfStage(state.animation.value!, state.moment.value.row).servers;
}

/** What the grid cannot take over from the run behind it. */
export const omissions = computed(() => {
  const shown = state.animation.value;
  if (draft.value === null || hidesNewRun.value || !shown?.hasEditableLogs) return [];
  return copyOfStage(shown, state.moment.value.row).omissions;
});

/** Replaces the draft, or closes the editor. */
export function change(servers: readonly DraftServer[] | null): void {
  const replaced = draft.value;
  if (replaced !== null) past.value = { drafts: [...past.value.drafts, replaced] };
  show(servers);
}

export function undoChange(): void {
  const previous = past.value.drafts.at(-1);
  if (previous === undefined) return;
  if (draft.value === null) reopened = previous;
  past.value = { drafts: past.value.drafts.slice(0, -1) };
  show(previous);
}

function show(servers: readonly DraftServer[] | null): void {
  batch(() => {
    draft.value = servers;
    hidesNewRun.value = false;
  });
}

function stopWorker(): void {
  worker?.then((port) => port.terminate());
  worker = null;
}

/** Returns the cells up to the last one that has a term. */
function usedCells({ cells }: DraftServer): readonly string[] {
  return cells.slice(0, cells.findLastIndex((cell) => cell !== '') + 1);
}

function asEdited(server: DraftServer): EditedServer {
  const { term, votedFor = null, isDown } = server;
  return { log: usedCells(server).map(Number), term: term === '' ? null : Number(term), votedFor, isDown };
}

/** Describes the first gap in each log. */
function gapsIn(servers: readonly DraftServer[]): readonly string[] {
  return servers.map(usedCells).flatMap((cells, server) => {
    const gap = cells.indexOf('');
    if (gap < 0) return [];
    const remedy = 'Enter the missing terms, or delete the later entries.';
    return `${nameInGrid(server)} has entry ${cells.length}, but entry ${gap + 1} is empty. ${remedy}`;
  });
}

function withoutAnswer(answer: string, reason: readonly string[]): Answered['answer'] {
  return { kind: 'unknown', answer, reason, assumptions: [], state: [] };
}

/**
 * Shows the answer to a question. The promise is never settled if the logs or the run change in the meantime.
 *
 * @returns null if the logs do not fit the run, if they have a gap, or if the search has failed
 */
export async function ask(asked: Asked): Promise<Answered | null> {
  forgetAnswer();
  if (!state.isOutdated.value && state.animation.value?.hasEditableLogs === false) {
    const remedy = 'The grid keeps your logs. Run a Raft scenario to ask about them.';
    answered.value = withoutAnswer('This run cannot start from such logs.', [remedy]);
    return null;
  }
  const gaps = gapsIn(draft.value!);
  if (gaps.length > 0) {
    answered.value = withoutAnswer('A log cannot have a gap.', gaps);
    return null;
  }
  const { order, servers } = subject.value!;
  // An order may leave the choice of its variant to the simulator.
  const variant = state.isOutdated.value ? order.variant : state.animation.value!.variant;
  const question: LogsQuestion = { order: { ...order, variant }, servers, asked };
  pending.value = asked;
  worker ??= address.then((url) => new Worker(url));
  const port = await worker;
  port.postMessage({ ask: question });
  const { data } = await new Promise<MessageEvent<Answer>>((heard) => {
    port.onmessage = heard;
  });
  const result = data.kind === 'answered' ? data.answered : null;
  const reason = data.kind === 'problems' ? data.problems : [];
  batch(() => {
    pending.value = null;
    answered.value = result?.answer ?? withoutAnswer('The search failed.', reason);
  });
  return result;
}
