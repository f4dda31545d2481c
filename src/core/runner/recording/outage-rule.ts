import type { OutageRule } from '../../metrics/availability/stalls.ts';
import { isUpdate } from '../../models/model.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Refusals } from './refusals.ts';

/** Takes the deadline from a scenario, and the meaning of a failed operation from its protocol and data model. */
export function outageRuleOf(scenario: Scenario, refusals: Refusals | null = null): OutageRule {
  const model = scenario.clients.workload?.model;
  const operations = model?.operations ?? {};
  const mayBeRejected = (f: string) => {
    const { readOnly, overwrites, saysNothing } = operations[f] ?? {};
    return scenario.protocol.transactions === undefined && !(readOnly || overwrites || saysNothing);
  };
  return {
    outageThresholdUs: scenario.expect.outageThresholdUs,
    isAnswer: (operation) =>
      operation.outcome === 'ok' ||
      (operation.outcome === 'fail' && (mayBeRejected(operation.f) || refusals?.has(operation) === true)),
    isWrite: (operation) => model === undefined || isUpdate(model, operation),
  };
}
