import type { RunViolation } from '../../core/runner/scenario-result.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';

/**
 * Returns the scenario without the safety properties that a rerun does not need in order to repeat a violation. They
 * may cost more than the events of the run. A pass of such a rerun says nothing about them.
 */
export function checkingOnly(
  scenario: Scenario,
  { property, kind, atUs }: Pick<RunViolation, 'property' | 'kind' | 'atUs'>,
): Scenario {
  const { expect, run } = scenario;
  const always = expect.always.filter((each) => each.property === property);
  // Properties only observe a run until it ends, but they influence what happens in the extra time.
  const isIndependent = kind === 'safety' && always.length > 0 && atUs < run.forUs + run.settleUs;
  return isIndependent ? { ...scenario, expect: { ...expect, always } } : scenario;
}
