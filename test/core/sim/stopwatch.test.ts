import { expect, it } from 'vitest';
import { Stopwatch } from '../../../src/core/sim/time/stopwatch.ts';

it('leaves out the time from the first pause until it resumes', () => {
  const stopwatch = new Stopwatch();
  stopwatch.reset(10);
  stopwatch.pause(13);
  stopwatch.pause(15);
  expect(stopwatch.elapsedAt(18)).toBe(3);
  stopwatch.resume(20);
  expect(stopwatch.elapsedAt(24)).toBe(7);
});

it('stays paused when it is reset', () => {
  const stopwatch = new Stopwatch();
  stopwatch.pause(5);
  stopwatch.reset(10);
  expect(stopwatch.elapsedAt(18)).toBe(0);
  stopwatch.resume(20);
  expect(stopwatch.elapsedAt(24)).toBe(4);
});
