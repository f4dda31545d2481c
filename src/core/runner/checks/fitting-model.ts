import { checkLinearizability } from '../../checkers/linearizability/index.ts';
import { namesOf } from '../../histories/operation-events.ts';
import { recogniseModel } from '../../histories/recognise.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { History } from '../../workloads/history.ts';
import type { SeedFact } from '../facts/seed-facts.ts';

/** Whether programs report operations whose results the scenario neither checks nor declares to be unchecked. */
export function lacksWorkload({ clients, expect }: Scenario): boolean {
  return clients.from !== undefined && clients.workload === null && !expect.isUnchecked && expect.violated.length === 0;
}

/**
 * Checks reported operations against the model that they fit. That model is a guess: the store may start with data, or
 * promise less than linearizability. A violation therefore makes the seed inconclusive, and does not fail it.
 */
export function fittingModelFacts(scenario: Scenario, history: History): readonly SeedFact[] {
  if (!lacksWorkload(scenario)) return [];
  const events = Array.from({ length: history.length }, (_, index) => history.at(index)!);
  const model = events.length === 0 ? null : recogniseModel(events, false);
  if (model === null) return [];
  const names = namesOf(model);
  const named = events.map((event) => ({ ...event, f: names.get(event.f.toLowerCase()) ?? event.f }));
  const { violation } = checkLinearizability(named, model, { refusals: 'dropped' });
  if (violation === null) return [];
  const message =
    `the operations fit the model '${model.name}', and are not linearizable for it: ${violation.message}. ` +
    "To check them, set 'clients.workload'. If the results need no check, set 'expect: { always: [] }'";
  return [{ kind: 'undecided', property: 'linearizable', message }];
}
