// Deliberately weak tests, which only ../mutation.quick.test.ts runs.
import { expect, it } from 'vitest';
import { doubled, drain, halved, isLate } from './example.ts';

const earlier: string[] = [];

it('leaves out the boundary', () => {
  earlier.push('ran');
  expect(isLate(11)).toBe(true);
});

it('always fails', () => {
  expect(doubled(1)).toBe(3);
});

it('fails unless the first test has run', () => {
  halved(1);
  expect(earlier).toEqual(['ran']);
});

it('only has to end', () => {
  drain([1]);
});
