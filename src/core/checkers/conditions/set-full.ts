import { whoIs } from '../../base/text/process-names.ts';
import { valueText } from '../../models/exact-json.ts';
import { canonicalText, isArray } from '../../models/json.ts';
import type { Json } from '../../models/model.ts';
import { type History, momentOf } from '../../workloads/history.ts';
import { type Condition, type ConditionResult, fails, passes, undecided } from './condition.ts';
import { type ClientOperation, ofKey, operationsByKey, withInitialUpdates } from './operations.ts';

/**
 * Tracks every element of a set. An element is known to be present once its addition is acknowledged or a read returns
 * it. An element is lost if it is missing from every read after some point. An element counts as stale if one read
 * omits it after it is known to be present, but a later read contains it. Stale reads are counted but allowed, because
 * the set may be only eventually consistent.
 */
export const setFull: Condition = {
  name: 'set-full',
  about:
    'No element of a set or log is lost, duplicated or read without having been added. Stale reads are counted, but are not violations.',
  source: 'Jepsen, checker/set-full',
  refusal: ({ name }) => (name === 'set' || name === 'log' ? null : 'it applies only to set and log'),
  judge(history, model, options) {
    const counts: Counts = { elements: 0, reads: 0, stable: 0, stale: 0, neverRead: 0 };
    const conflicts: Conflict[] = [];
    for (const operations of operationsByKey(history, model, options).values())
      conflicts.push(...follow(history, withInitialUpdates(operations, model), counts, options.finalReads));
    const summary = `${counts.elements} elements, ${counts.reads} reads, ${counts.stale} stale, ${counts.neverRead} never read`;
    if (conflicts.length > 0) return describe(conflicts, summary);
    return counts.stable === 0 ? undecided(`no element was read (${summary})`) : passes(summary);
  },
};

interface Counts {
  elements: number;
  reads: number;
  /** The number of elements that a read returned and that were not lost. */
  stable: number;
  /** The number of known elements that one read missed but a later read contained. */
  stale: number;
  /** The number of elements that were added after the last read began. */
  neverRead: number;
}

interface Conflict {
  readonly kind: 'lost' | 'duplicated' | 'unexpected';
  readonly detail: string;
  readonly events: readonly number[];
}

interface Element {
  readonly value: Json;
  /** The first operation that added the element. */
  readonly addition: ClientOperation;
  /** The number of times that the element may appear: once in a set, or once per append in a log. */
  copies: number;
  /** The index of the first event that shows the element to be present, or Infinity if there is no such event. */
  known: number;
  /**
   * The latest read that contained the element, and the latest read that omitted it after it was known to be present.
   * Reads are ordered by invocation.
   */
  present: ClientOperation | null;
  absent: ClientOperation | null;
}

function follow(
  history: History,
  operations: readonly ClientOperation[],
  counts: Counts,
  finalReads?: ReadonlySet<number>,
): Conflict[] {
  const reads = operations.filter(({ readOnly, ok, raw }) => readOnly && ok && isArray(raw ?? null));
  const conflicts: Conflict[] = [];
  const elements = elementsOf(operations);
  const contents = reads.map((read) => {
    const held = new Set<string>();
    const copies = new Map<Element, number>();
    for (const member of read.raw as readonly Json[]) {
      const text = canonicalText(member);
      const element = elements.get(text);
      held.add(text);
      if (element === undefined || element.addition.call > read.end) {
        conflicts.push(
          conflictAt(history, 'unexpected', read, member, 'contains the element, although it had not been added'),
        );
        continue;
      }
      element.known = Math.min(element.known, read.end);
      const copy = (copies.get(element) ?? 0) + 1;
      copies.set(element, copy);
      if (copy > element.copies)
        conflicts.push(conflictAt(history, 'duplicated', read, member, `contains it ${copy} times`));
    }
    return held;
  });
  const finals = reads.flatMap((read, number) =>
    finalReads?.has(read.call) ? [{ read, held: contents[number]! }] : [],
  );
  for (const [text, element] of elements) {
    reads.forEach((read, number) => {
      if (contents[number]!.has(text)) element.present = read;
      else if (read.call > element.known) element.absent = read;
    });
    const { present, absent, addition } = element;
    const missedAtEnd = finals.find(({ read, held }) => read.call > element.known && !held.has(text));
    if (missedAtEnd !== undefined) {
      conflicts.push(conflictAt(history, 'lost', missedAtEnd.read, element.value, 'is final and misses it', addition));
      continue;
    }
    if (present !== null) counts.stable++;
    if (absent !== null && (present === null || present.call < absent.call)) {
      conflicts.push(
        conflictAt(history, 'lost', absent, element.value, 'and all later reads omit the element', addition),
      );
    } else if (absent !== null) counts.stale++;
    else if (present === null && addition.ok) counts.neverRead++;
  }
  counts.elements += elements.size;
  counts.reads += reads.length;
  return conflicts;
}

/** Indexes the elements by their canonical string form, and records the first operation that added each element. */
function elementsOf(operations: readonly ClientOperation[]): Map<string, Element> {
  const elements = new Map<string, Element>();
  for (const addition of operations) {
    if (addition.readOnly) continue;
    const text = canonicalText(addition.asked);
    const known = addition.ok ? addition.end : Number.POSITIVE_INFINITY;
    const element = elements.get(text);
    if (element === undefined) {
      elements.set(text, { value: addition.asked, addition, copies: 1, known, present: null, absent: null });
      continue;
    }
    element.known = Math.min(element.known, known);
    if (addition.f === 'append') element.copies++;
  }
  return elements;
}

function conflictAt(
  history: History,
  kind: Conflict['kind'],
  read: ClientOperation,
  value: Json,
  what: string,
  addition: ClientOperation | null = null,
): Conflict {
  const added = addition === null ? [] : [addition.call, ...(addition.end < history.length ? [addition.end] : [])];
  const who = `${whoIs(history, read.process)}'s read${ofKey(read.key)} ${momentOf(history, read.end)}`;
  return { kind, detail: `${valueText(value)}: ${who} ${what}`, events: [...added, read.call, read.end] };
}

function describe(conflicts: readonly Conflict[], summary: string): ConditionResult {
  const kinds = ['lost', 'duplicated', 'unexpected'] as const;
  const sums = kinds
    .map((kind) => [kind, conflicts.filter((conflict) => conflict.kind === kind).length] as const)
    .filter(([, count]) => count > 0);
  const first = conflicts[0]!;
  return fails(
    `${sums.map(([kind, count]) => `${count} ${kind}`).join(', ')} (${summary}); ${first.kind} ${first.detail}`,
    first.events,
  );
}
