import { expect, it } from 'vitest';
import { multiplesOf } from '../../../src/core/runner/reruns/stagger.ts';
import { scenarioOf } from './scenario-of.ts';

it.each([
  ['further if the first has ended', '{ at: 1s, crash: n1, for: 1s }, { at: 3s, crash: n2 }', [1, 2]],
  ['further if the first is long past', '{ at: 1s, crash: n1, for: forever }, { at: 3s, crash: n2 }', [1, 2]],
  ['with a first that it overlaps', '{ at: 1s, crash: n1, for: 3s }, { at: 3s, crash: n2 }', [1, 1]],
  ['with a first that it follows closely', '{ at: 1s, crash: n1 }, { at: 1100ms, crash: n2 }', [1, 1]],
  ['with a first that it repairs', '{ at: 1s, isolate: n1 }, { at: 3s, heal: all }', [1, 1]],
])('a rerun moves a second fault %s', (_, faults, multiples) => {
  expect([...multiplesOf(scenarioOf(`faults: [${faults}]`).faults, 500_000).values()]).toEqual(multiples);
});
