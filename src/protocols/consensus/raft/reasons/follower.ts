import {
  breach,
  type Explainer,
  type Handler,
  labelOf,
  notable,
  type Reason,
  routine,
  type TracedDisk,
  wait,
} from '../../../../core/protocol/narration/reasons.ts';
import type { PicturedEvent } from '../../../../core/protocol/picture.ts';
import type { AppendEntries, AppendEntriesReply } from '../messages.ts';
import { termAt, termsOf } from './stored-terms.ts';

/** Explains why a server accepts or rejects a leader's entries, or deletes its own. */
export const explainFollower: Explainer = (event, handler) => {
  const { trigger, disk } = handler;
  if (labelOf(event) === 'send AppendEntriesReply') return staleLeaderOf(event, trigger);
  if (labelOf(trigger) !== 'deliver AppendEntries' || disk === undefined) return;
  if (event === trigger) return checkOf(trigger, disk, handler);
  if (event.kind === 'truncate') return truncationOf(Number(event.length), trigger!, disk);
  return undefined;
};

function staleLeaderOf({ to, message }: PicturedEvent, trigger: PicturedEvent | undefined): Reason | undefined {
  const { success, term } = message as AppendEntriesReply;
  const request = trigger?.message as AppendEntries | undefined;
  if (success || request === undefined || request.term >= term) return;
  return wait('stale leader', `rejects AppendEntries from ${to}`, termsOf(term, request.term));
}

function checkOf({ from, message }: PicturedEvent, disk: TracedDisk, { leadsTo }: Handler): Reason | undefined {
  const { term, prevLogIndex, prevLogTerm } = message as AppendEntries;
  const ownTerm = Number(disk.cells.get('currentTerm') ?? 0);
  const isStored = leadsTo('append');
  const action = `${isStored ? 'accepts' : 'rejects'} AppendEntries from ${from}`;
  if (term < ownTerm && isStored) return breach('stale leader', action, termsOf(ownTerm, term));
  const { length } = disk.log;
  const mismatch =
    prevLogIndex > length
      ? `it lacks the preceding entry ${prevLogIndex}, as its log has length ${length}`
      : conflictAt(prevLogIndex, prevLogTerm, from, disk);
  if (isStored)
    return mismatch === null ? repairOf(action, message as AppendEntries, disk) : breach('mismatch', action, mismatch);
  if (leadsTo('mark', 'log-mismatch')) return notable('mismatch', action, mismatch);
  return term < ownTerm || mismatch !== null || leadsTo('truncate')
    ? undefined
    : repetitionOf(message as AppendEntries, disk);
}

/** A late or repeated request must not remove the entries that follow its own. */
function repetitionOf({ prevLogIndex, entries }: AppendEntries, disk: TracedDisk): Reason | undefined {
  const last = prevLogIndex + entries.length;
  if (entries.length === 0 || last >= disk.log.length || termAt(disk, last) !== entries.at(-1)!.term) return;
  return routine(
    'repetition',
    `keeps its entries after entry ${last}`,
    'no entry of the request conflicts with its log',
  );
}

/** Explains the acceptance of entries from earlier terms. The narrator of replication follows a leader's new entries. */
function repairOf(action: string, request: AppendEntries, disk: TracedDisk): Reason | undefined {
  const { term, prevLogIndex, prevLogTerm, entries } = request;
  if (entries.every((entry) => entry.term === term) || termAt(disk, prevLogIndex) !== prevLogTerm) return;
  const match =
    prevLogIndex === 0
      ? 'the entries start the log'
      : `the preceding entry ${prevLogIndex} has term ${prevLogTerm} in both logs`;
  return routine('repair', action, `${match}, so it copies up to entry ${prevLogIndex + entries.length}`);
}

function truncationOf(length: number, { from, message }: PicturedEvent, disk: TracedDisk): Reason {
  const { prevLogIndex, entries } = message as AppendEntries;
  const action = length === 0 ? 'empties log' : `truncates log to entry ${length}`;
  const replacement = entries[length - prevLogIndex];
  return notable('truncation', action, replacement ? conflictAt(length + 1, replacement.term, from, disk) : null);
}

function conflictAt(index: number, term: number, leader: unknown, disk: TracedDisk): string | null {
  const own = termAt(disk, index) ?? term;
  return own === term ? null : `its entry ${index} has term ${own}, and ${leader}'s has term ${term}`;
}
