import { describe, expect, it } from 'vitest';
import { conservation } from '../../../src/core/checkers/conservation.ts';
import { bankOf } from '../../../src/core/models/bank.ts';
import type { Model } from '../../../src/core/models/model.ts';
import { register } from '../../../src/core/models/register.ts';
import type { Listener } from '../../../src/core/sim/listening/listener.ts';
import { FakeWorld, id } from './fake-world.ts';

/** Returns the violation messages for a series of responses to client c1. */
function judged(model: Model | null, ...answers: readonly unknown[]): readonly string[] {
  const said: string[] = [];
  const listener = conservation.create({
    world: new FakeWorld(),
    model,
    history: [],
    shared: () => {
      throw new Error('it leans on nobody');
    },
    violate: (_nodes, message) => said.push(message),
    inconclusive: (why) => said.push(why),
  }) as Listener;
  for (const value of answers) listener.onOk!(id(3), { process: 0, sequence: 1, value });
  return said;
}

describe('conservation', () => {
  const model = bankOf({ a: 10, b: 20 }) as unknown as Model;

  it('allows transfers', () => {
    expect(judged(model, { a: 10, b: 20 }, null, { a: 0, b: 30 })).toEqual([]);
  });

  it('reports the surplus or deficit', () => {
    expect(judged(model, { a: 10, b: 25 })).toEqual([
      'c1 reads a 10, b 25: the total is 35 instead of 30, 5 too many.',
    ]);
    expect(judged(model, { a: 10, b: 0 })).toEqual(['c1 reads a 10, b 0: the total is 10 instead of 30, 20 too few.']);
  });

  it('checks only the bank model', () => {
    expect(judged(register, { a: 1 }, 3)).toEqual([]);
    expect(judged(null, { a: 1 })).toEqual([]);
  });
});
