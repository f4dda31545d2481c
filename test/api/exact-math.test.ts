import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { exactMath } from '../../src/api/exact-math.ts';
import { firstInexactUse } from '../../src/operations/load/inexact-math.ts';

it.each(['log', 'exp', 'sin', 'cos', 'pow'] as const)('%s agrees with Math', async (name) => {
  const numbers = await fc.sample(fc.integer({ min: -50_000, max: 50_000 }), { seed: 1, numRuns: 200 });
  for (const x of [0, 1, Infinity, Number.NaN, ...numbers.map((each) => each / 1000)]) {
    for (const y of [-4, 0, 2.5, 7]) {
      const [actual, expected] = [exactMath[name](x, y), Math[name](x, y)];
      if (Number.isFinite(expected)) expect(Math.abs(actual - expected)).toBeLessThan(1e-13 * (1 + Math.abs(expected)));
      else expect(actual).toBe(expected);
    }
  }
});

it.each([
  ['const a: number = Math.sin(b)', 'Math.sin'],
  ['const { floor, exp } = Math', 'Math.exp'],
  ["Math['cos'](a)", 'Math.cos'],
  ['Math?.tan(a)', 'Math.tan'],
  ['10 ** -4', "'**'"],
  ['Math.pow(1.5, tries)', 'Math.pow'],
  ['2 ** tries + Math.pow(2, tries) + a ** 2 + 10 ** 6 + 3n ** b + Math.sqrt(a)', undefined],
  ['/** Math.sin */ "a ** b"; exactMath.sin(a)', undefined],
])('finds in %s: %s', (code, name) => {
  expect(firstInexactUse(code)?.name).toBe(name);
});
