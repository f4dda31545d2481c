// `Expectations.outageThresholdUs` was released as `deadlineUs`. A program may override either name in a copy.

import type { Microseconds } from '../sim/message.js';
import type { Scenario } from './scenario.js';

interface Threshold {
  readonly outageThresholdUs: Microseconds;
  readonly deadlineUs: Microseconds;
  /** Any copy keeps this field, so a comparison with it shows which name was overridden. */
  readonly resolvedThresholdUs?: Microseconds;
}

/** Returns the fields that give a threshold under both names. */
export function thresholdFields(thresholdUs: Microseconds): Threshold {
  return { outageThresholdUs: thresholdUs, deadlineUs: thresholdUs, resolvedThresholdUs: thresholdUs };
}

/** Gives both names the value of the one that was overridden. Returns the same scenario if they agree. */
export function withReconciledThreshold(scenario: Scenario): Scenario {
  const { outageThresholdUs, deadlineUs, resolvedThresholdUs }: Threshold = scenario.expect;
  if (outageThresholdUs === deadlineUs) return scenario;
  const thresholdUs = outageThresholdUs === resolvedThresholdUs ? deadlineUs : (outageThresholdUs ?? deadlineUs);
  return { ...scenario, expect: { ...scenario.expect, ...thresholdFields(thresholdUs) } };
}
