import { expect, it } from 'vitest';
import { Visited } from '../../../../src/core/checkers/linearizability/search/visited.ts';

/** Adds configurations of which none dominates another, and returns the steps that they cost. */
function costOf(count: number): { readonly steps: number; readonly stepsAfterwards: number } {
  // Two 16-bit counters with a guard bit each. One rises while the other falls.
  const visited = new Visited(Int32Array.of(0x80008000));
  for (let used = 0; used < count; used += 1)
    expect(visited.add(1, 2, 3, 0, Int32Array.of((used << 16) | (count - used)))).toBe(true);
  return { steps: visited.takeSteps(), stepsAfterwards: visited.takeSteps() };
}

it('charges for comparisons, so that the budget also limits a search whose work grows quadratically', () => {
  expect(costOf(1000).steps / costOf(500).steps).toBeCloseTo(4, 1);
});

it('charges for each comparison only once', () => {
  expect(costOf(100).stepsAfterwards).toBe(0);
});

it.each([0, 1, 2, 3])('keeps apart the configurations that differ only in word %i, while it grows', (word) => {
  const visited = new Visited(Int32Array.of(0x8000));
  const addAll = (used: number) => {
    const areNew = Array.from({ length: 150 }, (_, index) => {
      // Squares, unlike consecutive numbers, often share a slot.
      const [first, second, third, state] = [1, 2, 3, 4].with(word, index * index);
      return visited.add(first!, second!, third!, state!, Int32Array.of(used));
    });
    return [...new Set(areNew)];
  };
  expect(addAll(2)).toEqual([true]);
  expect(addAll(2)).toEqual([false]);
  expect(addAll(1)).toEqual([true]);
  expect(addAll(0)).toEqual([true]);
});

it('visits a configuration again only with fewer crashed operations of some class', () => {
  const visited = new Visited(Int32Array.of(0x8000, 0x8000));
  const isNew = (...used: number[]) => visited.add(1, 2, 3, 0, Int32Array.from(used));
  expect([isNew(2, 2), isNew(3, 1), isNew(1, 3)]).toEqual([true, true, true]);
  expect([isNew(2, 2), isNew(4, 1), isNew(1, 4)]).toEqual([false, false, false]);
});
