import type { Distribution } from '../../../sim/random/distribution.js';
import { readLeaf } from '../../fields/leaf.js';
import { Problems } from '../../text/problem.js';
import { type Tree, valueAt } from '../../text/tree.js';

/**
 * Returns the maximum of a distribution. For an unbounded distribution, the minimum is returned instead, because some
 * samples may still fall within the run.
 */
export function latest({ min, max }: Distribution): number {
  return Number.isFinite(max) ? max : min;
}

/**
 * Returns the time at which the last scheduled fault ends, if the scenario names a time after `forUs` for the start of
 * a fault. Otherwise returns null. Invalid entries are skipped here, and reported when the faults are read.
 */
export function endOfLateFaults(lists: readonly (Tree | null)[], forUs: number): number | null {
  const entries = lists.flatMap((list) => (list?.kind === 'list' ? list.items : []));
  const times = entries.flatMap((entry) => {
    if (entry.kind !== 'map') return [];
    const between = valueAt(entry, 'between');
    const starts = between?.kind === 'list' ? between.items : [valueAt(entry, 'at')];
    const startUs = Math.max(0, ...starts.map(timeOf));
    return [{ startUs, endUs: startUs + timeOf(valueAt(entry, 'for')) }];
  });
  const isLate = times.some(({ startUs }) => startUs > forUs);
  return isLate ? times.reduce((last, { endUs }) => Math.max(last, endUs), 0) : null;
}

/** Whether every fault has a scheduled start and a length, so that none needs to end when the settle phase begins. */
export function areScheduled(lists: readonly (Tree | null)[]): boolean {
  const isScheduled = (entry: Tree) =>
    entry.kind === 'map' && ['at', 'for'].every((key) => valueAt(entry, key) !== null);
  return lists.every((list) => list === null || (list.kind === 'list' && list.items.every(isScheduled)));
}

function timeOf(tree: Tree | null): number {
  const time = tree && readLeaf(tree, { kind: 'durations', about: '', default: null }, new Problems());
  return time == null ? 0 : latest(time as Distribution);
}
