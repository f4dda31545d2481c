import { describe, expect, it } from 'vitest';
import { checkLinearizability } from '../../../../src/core/checkers/linearizability/index.ts';
import { type ObjectHistory, prepareHistory } from '../../../../src/core/checkers/linearizability/object-history.ts';
import { DepthFirst } from '../../../../src/core/checkers/linearizability/search/depth-first.ts';
import { Frontier } from '../../../../src/core/checkers/linearizability/search/frontier.ts';
import { Refinement } from '../../../../src/core/checkers/linearizability/search/refinement.ts';
import type { Search } from '../../../../src/core/checkers/linearizability/search/search.ts';
import { Transitions } from '../../../../src/core/checkers/linearizability/transitions.ts';
import type { Model } from '../../../../src/core/models/model.ts';
import { models } from '../../../../src/core/models/registry.ts';
import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';
import { sized } from '../../../size.ts';
import { draws, generateHistory, randomOf } from './generate.ts';
import { mutations } from './mutate.ts';
import { firstUnexplained, oracle, sorted, statesBefore } from './oracle.ts';
import { expectExplained } from './witness.ts';

/** The number of histories per model. */
const HISTORIES = sized(700, 100_000);
const timeout = 30_000 + 10 * HISTORIES;

function smallHistory(model: Model, seed: number): HistoryEvent[] {
  const random = randomOf(seed);
  const options = {
    clients: 2 + (seed % 3),
    operations: 3 + (seed % 5),
    keys: 1 + (seed % 2),
    draw: draws[model.name]!,
    crash: (seed % 4) * 0.08,
    stopEarly: seed % 7 === 0,
  };
  return mutations[seed % mutations.length]!(generateHistory(model, options, random), random);
}

/** Returns the verdict of a single search on all keys. */
function searchAlone(
  history: readonly HistoryEvent[],
  model: Model,
  refusals: 'dropped' | 'observed',
  start: (object: ObjectHistory, transitions: Transitions) => Search,
) {
  const { kinds, objects } = prepareHistory(history, model, { refusals });
  const transitions = new Transitions(model, kinds.list, true);
  return objects.every((object) => {
    const verdict = start(object, transitions).run(Number.POSITIVE_INFINITY);
    expect(verdict).not.toBe('running');
    return verdict === 'linearizable';
  });
}

/** Like `searchAlone`, but with the shared states that large collections use. */
function searchShared(history: readonly HistoryEvent[], model: Model, refusals: 'dropped' | 'observed'): boolean {
  const { kinds, objects } = prepareHistory(history, model, { refusals });
  const transitions = () => new Transitions(model, kinds.list, true, undefined, 0);
  const verdicts = objects.map((object) =>
    searches.map((start) => start(object, transitions()).run(Number.POSITIVE_INFINITY) === 'linearizable'),
  );
  for (const each of verdicts) expect(new Set(each).size).toBe(1);
  return verdicts.every(([first]) => first);
}

const searches: readonly ((object: ObjectHistory, transitions: Transitions) => Search)[] = [
  (object, transitions) => new DepthFirst(object, transitions),
  (object, transitions) => new Frontier(object, transitions, false),
  (object, transitions) => new Refinement(object, transitions, false),
];

describe.each(models.map((model) => [model.name, model] as const))(
  '%s histories against the oracle',
  { timeout },
  (_, model) => {
    it('each search, and the portfolio, agrees with brute force', () => {
      let bad = 0;
      for (let seed = 0; seed < HISTORIES; seed++) {
        const history = smallHistory(model, seed);
        const refusals = seed % 3 === 0 ? 'observed' : 'dropped';
        const expected = oracle(history, model, refusals);
        if (!expected) bad++;
        const actual = [
          ...searches.map((start) => searchAlone(history, model, refusals, start)),
          checkLinearizability(history, model, { refusals }).verdict === 'linearizable',
          ...(model.collection === undefined ? [] : [searchShared(history, model, refusals)]),
        ];
        if (actual.some((verdict) => verdict !== expected)) {
          expect.fail(`seed ${seed}: oracle ${expected}, searches ${actual}: ${JSON.stringify(history)}`);
        }
      }
      // Both verdicts must occur often enough for the test to be meaningful.
      expect(bad).toBeGreaterThan(HISTORIES / 50);
      expect(bad).toBeLessThan(HISTORIES * 0.9);
    });

    it('reports the earliest return that cannot be linearized', () => {
      let named = 0;
      for (let seed = 0; seed < HISTORIES / 5; seed++) {
        const history = smallHistory(model, seed);
        const { violation } = checkLinearizability(history, model);
        const first = firstUnexplained(history, model);
        if (violation === null) expect(first).toBeNull();
        else {
          named++;
          const keys = new Set(history.map((event) => event.key));
          // The failure is the earliest only if there is one key. With more, it is that of the first key found.
          if (!model.perKey || keys.size === 1) expect(violation.event, JSON.stringify(history)).toBe(first);
          else expect(violation.event).toBeGreaterThanOrEqual(first!);
        }
      }
      expect(named).toBeGreaterThan(0);
    });

    it('reports exactly the states that are possible before that return', () => {
      for (let seed = 0; seed < HISTORIES / 5; seed++) {
        const history = smallHistory(model, seed);
        const { violation } = checkLinearizability(history, model);
        if (violation === null) continue;
        const possible = statesBefore(history, model, violation.key, violation.event).map(sorted);
        const named = violation.states.map(sorted);
        const told = `seed ${seed}: ${JSON.stringify(history)}`;
        if (violation.moreStates) expect(possible, told).toEqual(expect.arrayContaining(named));
        else expect(named.sort(), told).toEqual(possible.sort());
      }
    });

    it('gives a core that fails on its own, and a valid witness', () => {
      for (let seed = 0; seed < HISTORIES / 10; seed++) {
        const history = smallHistory(model, seed);
        const { verdict, core, witness } = checkLinearizability(history, model, { core: true, witness: true });
        if (verdict === 'not-linearizable') expect(oracle(core!, model), JSON.stringify(core)).toBe(false);
        else
          expectExplained(
            history,
            model,
            witness!.flatMap((object) => object.order),
          );
      }
    });
  },
);
