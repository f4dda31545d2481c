import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Json, Model } from '../../../src/core/models/model.ts';
import { models } from '../../../src/core/models/registry.ts';
import { draws, randomOf } from '../checkers/linearizability/generate.ts';

const growing = models.filter((model) => model.growth !== undefined);
const overwriting = models.filter((model) => Object.values(model.operations).some(({ overwrites }) => overwrites));

/** Returns a random sequence of a model's states and the operations between them. */
function walk(model: Model, seed: number, length: number, maySkip: (f: string, value: Json) => boolean) {
  const random = randomOf(seed);
  const states: Json[] = [model.initial];
  for (let i = 0; i < length; i++) {
    const { f, value } = draws[model.name]!(random, i);
    if (!maySkip(f, value)) states.push(model.apply(states.at(-1)!, { f, key: '', value }).state);
  }
  return states;
}

describe.each(growing.map((model) => [model.name, model] as const))('%s, its growth hints', (_, model) => {
  it('allow every state to become each later state', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.nat(30), (seed, length) => {
        const isLeftOut = (f: string, value: Json) =>
          !model.operations[f]!.readOnly && !model.growth!.grows({ f, key: '', value });
        const states = walk(model, seed, length, isLeftOut);
        states.forEach((state, earlier) => {
          for (const later of states.slice(earlier)) expect(model.growth!.mayBecome(state, later)).toBe(true);
        });
      }),
    );
  });

  it.runIf(model.growth!.originsOf)('give the origins of many results at once', () => {
    const states = walk(model, 1, 200, () => false);
    const returned = states.filter((_, number) => number % 3 === 0);
    const origins = model.growth!.originsOf!(returned);
    for (const state of states) {
      expect(origins.has(state)).toBe(returned.some((later) => model.growth!.mayBecome(state, later)));
    }
    expect(model.growth!.originsOf!([]).has(model.initial)).toBe(false);
  });

  it('identify a state that cannot become another', () => {
    const f = Object.keys(model.operations).find((name) => !model.operations[name]!.readOnly && name !== 'put')!;
    const grown = model.apply(model.initial, { f, key: '', value: model.name === 'kv' ? 'x' : 1 }).state;
    expect(model.growth!.mayBecome(grown, model.initial)).toBe(false);
  });
});

describe.each(overwriting.map((model) => [model.name, model] as const))(
  '%s, its overwriting operations',
  (_, model) => {
    it('never fail and do not depend on the current state', () => {
      const states = walk(model, 1, 50, () => false);
      const names = Object.keys(model.operations).filter((f) => model.operations[f]!.overwrites);
      for (const f of names) {
        const after = states.map((state) => model.apply(state, { f, key: '', value: 'z' }));
        expect(new Set(after.map(({ state }) => JSON.stringify(state))).size).toBe(1);
        expect(after.every(({ ok }) => ok)).toBe(true);
      }
    });
  },
);
