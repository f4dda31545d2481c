import { expect, it } from 'vitest';
import { Visited } from '../../../src/checkers/linearizability/search/visited.js';

it('charges steps for comparing configurations that do not dominate each other', () => {
  // Two 16-bit counters with a guard bit each. One rises while the other falls.
  const visited = new Visited(Int32Array.of(0x80008000));
  const count = 1000;
  for (let used = 0; used < count; used += 1) {
    expect(visited.add(1, 2, 3, 0, Int32Array.of((used << 16) | (count - used)))).toBe(true);
  }
  expect(visited.takeSteps()).toBe(Math.floor((count * (count - 1)) / 2 / 8));
  expect(visited.takeSteps()).toBe(0);
});
