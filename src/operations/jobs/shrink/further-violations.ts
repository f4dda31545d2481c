import type { RunViolation } from '../../../core/runner/scenario-result.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Failing } from '../../../report/results/shrinking.ts';
import { forbiddenMarkOf } from './forbidden-marks.ts';
import { fieldsOf } from './passes.ts';

/** Whether `expect.always` checks the violated property, and its name alone identifies the finding. */
export function isListedSafety({ kind, property, cause }: RunViolation): boolean {
  return kind === 'safety' && cause === undefined && forbiddenMarkOf(property) === null;
}

/** Returns the scenario of a failure with further safety properties, beside the one that it violates. */
export function alsoChecking({ document, violation }: Failing, properties: readonly string[]): Document {
  return { ...document, expect: { ...fieldsOf(document.expect), always: [violation.property, ...properties] } };
}

/**
 * Returns those of the properties that a run violates only after its own violation. An earlier one would take the place
 * of that violation in the report.
 */
export function violatedLater({ result, violation }: Failing, properties: readonly string[]): readonly string[] {
  const violated = result.violations.filter(({ expected }) => !expected).map(({ property }) => property);
  return properties.filter((property) => violated.indexOf(property) > violated.indexOf(violation.property));
}
