import { expect, it } from 'vitest';
import { scopeOf } from '../../../../src/core/runner/facts/scope.ts';
import { scenariosOf } from '../scenario-of.ts';

it.each([
  ['a-shrunk', 1, 'regression'],
  ['a-shrunk', 2, 'whole'],
  ['a', 1, 'whole'],
])('gives %s with %i seeds the scope %s', (name, runs, scope) => {
  const [scenario] = scenariosOf(`scenario: ${name}\nprotocol: paxos\nrun: { seeds: 1..${runs} }`);
  expect(scopeOf(scenario!, { isPartial: false })).toBe(scope);
});
