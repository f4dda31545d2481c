import { expect, it } from 'vitest';
import {
  checkLinearizability,
  type LinearizabilityOptions,
} from '../../../../src/core/checkers/linearizability/index.ts';
import { modelNamed } from '../../../../src/core/models/registry.ts';
import { history } from '../conditions/text.ts';
import { concurrently, repeated, verdictsOfSearches } from './each-search.ts';
import { expectExplained } from './witness.ts';

const register = modelNamed('register')!;
const counter = modelNamed('counter')!;

/** No search can refute the last read in its first turn. */
const HARD = `${repeated(8, (process) => `${process}(increment:-${2 ** process}`)} 9(read 9)read:1`;

const check = (text: string, options: LinearizabilityOptions) =>
  checkLinearizability(history(text), counter, { perKey: true, ...options });

it('a search continues over several turns until it has a verdict', () => {
  expect(check(HARD, {})).toMatchObject({ verdict: 'not-linearizable', undecided: [] });
});

it.each([
  ['steps', { budget: 500 }],
  ['memory', { memory: 100 }],
])('a key that runs out of %s is undecided, but hides no violation on another key', (why, options) => {
  const afterReadOfY = (value: number) => check(`10(read@y 10)read:${value}@y ${HARD}`, { ...options, witness: true });
  expect(afterReadOfY(0)).toMatchObject({ verdict: 'inconclusive', undecided: [{ key: 'x', why }], witness: null });
  expect(afterReadOfY(1)).toMatchObject({ verdict: 'not-linearizable', undecided: [], violation: { key: 'y' } });
});

it('the frontier search decides a history that has too many orders for the depth-first search', () => {
  const writes = concurrently(16, 'write', (process) => process);
  const thenRead = (value: number) => history(`${writes} 0(read 0)read:${value}`);
  const options = { budget: 100_000, witness: true };
  const { witness } = checkLinearizability(thenRead(0), register, options);
  expectExplained(thenRead(0), register, witness![0]!.order);
  expect(checkLinearizability(thenRead(16), register, options).verdict).toBe('not-linearizable');
});

it('a search that cannot list the effects of all crashed operations gives up, and reports no violation', () => {
  const appends = repeated(75, (process) => `${process}(append:${process}`);
  const events = history(`${appends} 99(read 99)read:[2,1,0]`);
  expect(verdictsOfSearches(events, modelNamed('log')!)).toEqual(['linearizable', 'gave-up']);
});

it('a long log needs steps in proportion to its length', () => {
  const appends = history(repeated(1200, (entry) => `0(append:${entry} 0)append`));
  expect(checkLinearizability(appends, modelNamed('log')!, { budget: 12_000 }).verdict).toBe('linearizable');
});

it('the orders of appends that nobody reads cost few steps', () => {
  const appends = concurrently(8, 'append', (process) => process);
  const events = history(`${appends} 0(put:"a" 0)put 0(get 0)get:"b"`);
  expect(checkLinearizability(events, modelNamed('kv')!, { budget: 20_000 }).verdict).toBe('not-linearizable');
});
