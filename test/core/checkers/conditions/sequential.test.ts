import { describe, expect, it } from 'vitest';
import { checkHistory } from '../../../../src/core/checkers/check-history.ts';
import { sequential } from '../../../../src/core/checkers/conditions/sequential.ts';
import { modelNamed } from '../../../../src/core/models/registry.ts';
import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';
import { draws, generateHistory, randomOf } from '../linearizability/generate.ts';
import { mutations } from '../linearizability/mutate.ts';
import { sequentialOracle } from './sequential-oracle.ts';
import { history } from './text.ts';

describe.each(['register', 'kv', 'queue', 'counter', 'lock', 'set'])('%s histories', (name) => {
  it('get the same verdict as a brute-force search', { timeout: 60_000 }, () => {
    const model = modelNamed(name)!;
    const count = { good: 0, bad: 0, weaker: 0 };
    for (let seed = 0; seed < 400; seed++) {
      const random = randomOf(seed);
      const options = {
        ...{ clients: 2 + (seed % 2), operations: 4 + (seed % 4), keys: 1 + (seed % 2) },
        ...{ draw: draws[name]!, crash: (seed % 3) * 0.08, stopEarly: seed % 7 === 0 },
      };
      const history = mutations[seed % mutations.length]!(generateHistory(model, options, random), random);
      const expected = sequentialOracle(history, model);
      const { verdict, detail } = sequential.judge(history, model, {});
      if ((verdict === 'pass') !== expected)
        expect.fail(`seed ${seed}: ${verdict}, oracle ${expected}: ${JSON.stringify(history)}`);
      count[expected ? 'good' : 'bad']++;
      if (detail === 'a valid order exists') count.weaker++;
    }
    expect(count.good).toBeGreaterThan(20);
    expect(count.bad).toBeGreaterThan(4);
    expect(count.weaker).toBeGreaterThan(0);
  });
});

it('also explains observed refusals', () => {
  const model = modelNamed('cas-register')!;
  const refused = history('0(write:1 0)write 0(cas:[1,2] 0!cas 0(read 0)read:1');
  expect(sequential.judge(refused, model, {})).toMatchObject({ verdict: 'pass' });
  expect(sequential.judge(refused, model, { refusals: 'observed' })).toMatchObject({
    verdict: 'fail',
    detail:
      "no order explains more than 1 operations; at that point, process 0's refused cas [1,2] of x conflicts with state 1",
  });
  const later = history('0(write:1 0)write 1(cas:[1,2] 1!cas');
  expect(sequential.judge(later, model, { refusals: 'observed' })).toMatchObject({
    verdict: 'pass',
    detail: 'a valid order exists',
  });
});

it('is inconclusive if its budget runs out', () => {
  const model = modelNamed('queue')!;
  const history = Array.from({ length: 14 }, (_, process): HistoryEvent[] => {
    const event = { process, f: 'enqueue', key: '', value: process, timeUs: 0 };
    return [
      { ...event, type: 'invoke' },
      { ...event, type: 'ok' },
    ];
  }).flat();
  const read = { process: 20, f: 'dequeue', key: '', timeUs: 0 };
  const impossible: HistoryEvent[] = [
    ...history,
    { ...read, type: 'invoke', value: null },
    { ...read, type: 'ok', value: 'x' },
  ];
  expect(sequential.judge(impossible, model, { budget: 5000 })).toMatchObject({
    verdict: 'inconclusive',
    detail: 'the budget of 5000 steps ran out',
  });
});

it.each([
  ['0(write:1 0)write 1(write:2 1)write', 'inconclusive'],
  ['0(write:1 0)write 1(read 1?read', 'inconclusive'],
  ['0(write:1 0)write 1(read 1)read:1', 'pass'],
  ['0(write:1 0)write 1(read 1)read:2', 'fail'],
])('needs a result to check: %s gives the verdict %s', (text, verdict) => {
  expect(checkHistory(history(text), modelNamed('register')!, sequential.name, {}).verdict).toBe(verdict);
});
