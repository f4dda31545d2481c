import { plural, withCommas } from '../terminal/text.ts';
import type { DescribedRow } from './counterexample.ts';
import { rangeInWords } from './disk-watch.ts';
import type { TimelineRow } from './timeline.ts';

/** The maximum number of routine trace rows that are shown individually instead of being summarized. */
const shownIndividually = 1;

/**
 * Condenses a timeline by keeping significant events, summarizing the routine work between them, and dropping low-level
 * details.
 */
export function collapse(described: readonly DescribedRow[]): readonly TimelineRow[] {
  const rows: TimelineRow[] = [];
  const reached = new Map<string | null, number>();
  let routine: DescribedRow[] = [];
  for (const row of described) {
    if (row.weight === 'routine') routine.push(row);
    if (row.weight !== 'event') continue;
    rows.push(...sumUp(routine, reached));
    routine = [];
    if (row.row.kind === 'restart') reached.delete(row.node);
    rows.push(row);
  }
  return joinRepeats([...rows, ...sumUp(routine, reached)]);
}

function sumUp(routine: readonly DescribedRow[], reached: Map<string | null, number>): readonly TimelineRow[] {
  const steps = routine.filter(({ isStep }) => isStep);
  const work = routine.filter(({ row, isStep }) => !isStep && 'index' in row);
  const answers = routine.filter(({ row, isStep }) => !isStep && !('index' in row));
  return [...sumUpSteps(steps), ...sumUpWork(work, reached), ...sumUpAnswers(answers)].sort(
    (a, b) => a.timeUs - b.timeUs,
  );
}

function sumUpSteps(steps: readonly DescribedRow[]): readonly TimelineRow[] {
  const last = steps.at(-1);
  if (last === undefined || steps.length <= shownIndividually) return steps;
  const text = plural(steps.length, 'routine step');
  return [{ timeUs: last.timeUs, node: null, glyph: '·', tone: 'dim', text, note: `last: ${last.node} ${last.text}` }];
}

/**
 * Followers learn of a commit only from the next message, so it is normal for a follower to lag by fewer than this many
 * entries.
 */
const farBehind = 10;

const done: Readonly<Record<string, { readonly one: string; readonly many: string }>> = {
  commit: { one: 'commits', many: 'committed' },
  apply: { one: 'applies', many: 'applied' },
};

/**
 * Summarizes commit progress as `commits 12..31` for one node or `committed 12..31` for several nodes. An accompanying
 * note lists the nodes that lag behind.
 */
function sumUpWork(work: readonly DescribedRow[], reached: Map<string | null, number>): readonly TimelineRow[] {
  const last = work.at(-1);
  if (last === undefined) return [];
  const before = reached.values().reduce((most, index) => Math.max(most, index), 0);
  const spans = [...spansOf(work, reached)].toSorted(([a], [b]) => (String(a) < String(b) ? -1 : 1));
  const furthest = Math.max(...spans.map(([, span]) => span.last));
  // A program may be stuck one entry behind, so its timeline accounts for every replica.
  const isReported = last.row.isReported === true;
  // Omit nodes that merely caught up to an index that was already shown, unless they had been far behind.
  if (!isReported && furthest <= before && spans.every(([, span]) => span.last - span.first < farBehind)) return [];
  const ahead = spans.filter(([, span]) => span.last === furthest);
  const range =
    last.row.kind === 'commit'
      ? rangeInWords(Math.min(...ahead.map(([, span]) => span.first)), furthest)
      : appliedInWords(work.filter(({ node }) => ahead.some(([name]) => name === node)));
  const { one, many } = done[last.row.kind]!;
  if (spans.length === 1) return [{ ...last, text: `${one} ${range}`, note: null }];
  const behind = spans.filter(([, span]) => furthest - span.last >= farBehind);
  const note = (isReported ? spans : behind).map(([node, span]) => `${node} up to ${span.last}`).join(', ');
  return [{ ...last, node: null, text: `${many} ${range}`, note: note === '' ? null : note }];
}

/**
 * Describes the applied entries as a range, or as a count if there are gaps. Gaps occur when a node skips entries that
 * are in a snapshot or belong to another shard.
 */
function appliedInWords(work: readonly DescribedRow[]): string {
  const indexes = [...new Set(work.map(({ row }) => Number(row.index)))].sort((a, b) => a - b);
  const [first, last] = [indexes[0]!, indexes.at(-1)!];
  return last - first < indexes.length ? rangeInWords(first, last) : `${indexes.length} entries of ${first}..${last}`;
}

/** Returns the range of indexes that each node advanced through, and updates `reached`. */
function spansOf(work: readonly DescribedRow[], reached: Map<string | null, number>) {
  const spans = new Map<string | null, { readonly first: number; readonly last: number }>();
  for (const { node, row } of work) {
    const index = Number(row.index);
    const first = spans.get(node)?.first ?? Math.min(index, (reached.get(node) ?? index - 1) + 1);
    spans.set(node, { first, last: Math.max(index, spans.get(node)?.last ?? 0) });
  }
  for (const [node, span] of spans) reached.set(node, span.last);
  return spans;
}

function sumUpAnswers(answers: readonly DescribedRow[]): readonly TimelineRow[] {
  const last = answers.at(-1);
  if (last === undefined || answers.length <= shownIndividually) return answers;
  const failed = answers.filter(({ row }) => row.kind === 'fail');
  const aborted = failed.filter(({ isAbort }) => isAbort).length;
  const refused = failed.length - aborted;
  const clients = new Set(answers.map(({ node }) => node));
  const notes = [
    clients.size === 1 ? '' : plural(clients.size, 'client'),
    refused === 0 ? '' : `${withCommas(refused)} refused`,
    aborted === 0 ? '' : `${withCommas(aborted)} aborted`,
  ];
  const note = notes.filter((part) => part !== '').join(', ');
  const node = clients.size === 1 ? last.node : null;
  return [{ ...last, node, text: `${plural(answers.length, 'operation')} completed`, note: note === '' ? null : note }];
}

/** Merges consecutive timeline rows that are identical and belong to the same node. */
function joinRepeats(rows: readonly TimelineRow[]): readonly TimelineRow[] {
  const joined: { row: TimelineRow; times: number }[] = [];
  for (const row of rows) {
    const previous = joined.at(-1);
    if (previous?.row.node === row.node && previous.row.text === row.text && previous.row.note === row.note)
      previous.times++;
    else joined.push({ row, times: 1 });
  }
  return joined.map(({ row, times }) =>
    times === 1 ? row : { ...row, note: `${row.note === null ? '' : `${row.note}, `}${times} times` },
  );
}
