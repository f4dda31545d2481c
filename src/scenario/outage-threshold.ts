// `Expectations.outageThresholdUs` was released as `deadlineUs`. A program may override either name in a copy.

import type { Microseconds } from '../sim/message.js';
import type { Scenario } from './scenario.js';
import type { Problems } from './text/problem.js';
import { entryOf, type Tree, textOf } from './text/tree.js';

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

/** The former name of `expect.outageThreshold` reads like a bound. */
export function noteFormerName(expect: Tree | null, problems: Problems): void {
  const entry = expect?.kind === 'map' ? entryOf(expect, 'deadline') : null;
  if (entry === null) return;
  const message = "'deadline' is the old name of 'outageThreshold', and sets no bound";
  const suggestion = `To bound the recovery, write 'metrics: { recovery-time: { atMost: ${textOf(entry.value)} } }' instead.`;
  problems.warning(entry.keySpan, message, { isNote: true, suggestion });
}
