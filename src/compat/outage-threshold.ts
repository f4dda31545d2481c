// `Expectations.outageThresholdUs` was released as `deadlineUs`. A program may override either name with object spread.
import type { Scenario } from '../scenario/scenario.js';
import type { Microseconds } from '../sim/message.js';

/** Object spread copies this key, so a comparison with its value shows which name was overridden. */
const RESOLVED = Symbol.for('splitbrain.outageThreshold');

interface Threshold {
  readonly outageThresholdUs: Microseconds;
  readonly deadlineUs: Microseconds;
  readonly [RESOLVED]?: Microseconds;
}

/** Returns the fields that give a threshold under both names. */
export function thresholdFields(thresholdUs: Microseconds): Threshold {
  return { outageThresholdUs: thresholdUs, deadlineUs: thresholdUs, [RESOLVED]: thresholdUs };
}

/** Gives both names the value of the one that was overridden. Returns the same scenario if they agree. */
export function withReconciledThreshold(scenario: Scenario): Scenario {
  const { outageThresholdUs, deadlineUs, [RESOLVED]: resolvedUs }: Threshold = scenario.expect;
  if (outageThresholdUs === deadlineUs) return scenario;
  const thresholdUs = outageThresholdUs === resolvedUs ? deadlineUs : outageThresholdUs;
  return { ...scenario, expect: { ...scenario.expect, ...thresholdFields(thresholdUs) } };
}
