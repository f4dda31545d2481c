import { asDuration } from '../../../core/base/text/written-durations.ts';
import type { Document } from '../../../core/scenario/index.ts';
import { durationOf } from './times.ts';

/** Narrows the `between` of each nemesis entry to an interval, and removes the entries that lie outside it. */
export function withNemesisBetween(document: Document, fromUs: number, untilUs: number): Document {
  const { nemesis, ...rest } = document;
  if (!Array.isArray(nemesis)) return document;
  const entries = nemesis.flatMap((entry) => narrowed(entry, fromUs, untilUs) ?? []);
  return entries.length === 0 ? rest : { ...document, nemesis: entries };
}

/**
 * Moves the nemesis entries that start after the fault phase to its end, where they cannot fire. The random streams of an
 * entry depend on its position in the list, so removing such an entry would change the faults of those after it.
 */
export function withLateEntriesAt(document: Document, endUs: number): Document {
  const { nemesis } = document;
  if (!Array.isArray(nemesis)) return document;
  const isLate = ({ between }: Document) => Array.isArray(between) && (durationOf(between[0]) ?? 0) > endUs;
  const needed = nemesis.slice(0, nemesis.findLastIndex((entry) => !isLate(entry)) + 1);
  const entries = needed.map((entry) => (isLate(entry) ? { ...entry, between: [asDuration(endUs), 'end'] } : entry));
  return { ...document, nemesis: entries };
}

function narrowed(entry: Document, fromUs: number, untilUs: number): Document | null {
  const [first, last] = Array.isArray(entry.between) ? entry.between : [];
  const [firstUs, lastUs] = [durationOf(first) ?? 0, durationOf(last) ?? untilUs];
  if (firstUs >= fromUs && lastUs <= untilUs && firstUs <= lastUs) return entry;
  const [startUs, endUs] = [Math.max(firstUs, fromUs), Math.min(lastUs, untilUs)];
  if (startUs > endUs) return null;
  return { ...entry, between: [asDuration(startUs), endUs === untilUs ? 'end' : asDuration(endUs)] };
}
