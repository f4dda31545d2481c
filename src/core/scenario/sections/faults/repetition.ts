import { readLeaf } from '../../fields/leaf.ts';
import type { Problems } from '../../text/problem.ts';
import { entryOf, type MapTree } from '../../text/tree.ts';
import { MOST_REPETITIONS, TIMING_FIELDS } from './fault-table.ts';

/** Reads the `repeatEvery` and `times` of a fault entry. */
export function readRepetition(
  map: MapTree,
  forUs: number,
  problems: Problems,
): { readonly repeatUs?: number; readonly times?: number } {
  const entry = entryOf(map, 'repeatEvery');
  if (entry === null) return {};
  if (entryOf(map, 'when') !== null) {
    problems.error(entry.keySpan, "'repeatEvery' needs 'at' instead of 'when'", {
      suggestion: "To fire at every matching event, write 'every: true'.",
    });
  }
  const repeatUs = readLeaf(entry.value, TIMING_FIELDS.repeatEvery, problems);
  if (typeof repeatUs !== 'number') return {};
  const count = entryOf(map, 'times');
  const times = count && readLeaf(count.value, TIMING_FIELDS.times, problems);
  if (count !== null) return typeof times === 'number' ? { repeatUs, times } : {};
  if (forUs > MOST_REPETITIONS * repeatUs) {
    problems.error(entry.value.span, `this interval fits into 'run.for' more than ${MOST_REPETITIONS} times`, {
      suggestion: 'Increase the interval, or shorten the run.',
    });
  }
  return { repeatUs };
}
