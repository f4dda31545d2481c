// Finds probable mistakes in the safety properties that users have written.
import { customCallbacks } from '../../sim/listening/listener.ts';
import type { PropertyChecker } from './property-checker.ts';

export interface Mistake {
  readonly property: string;
  readonly why: string;
}

/**
 * Lists the verdicts that users' callbacks returned instead of calling `violate`. If an entry has `isDecisive` set,
 * its property cannot pass.
 */
export function ignoredVerdicts({
  properties,
  violations,
}: PropertyChecker): readonly (Mistake & { readonly isDecisive: boolean })[] {
  return properties.flatMap(({ name: property, user, hasViolate }) => {
    const ignored = user?.ignoredVerdict ?? null;
    if (ignored === null || violations.some((violation) => violation.property === property)) return [];
    return { property, why: ignored.problem, isDecisive: !(ignored.isConstant && hasViolate) };
  });
}

/**
 * Lists the callbacks of users' properties that may be misnamed, as `PROPERTY.CALLBACK`. Such a callback was never
 * called, while some custom observation had no listener.
 *
 * @param called the callbacks of the events that occurred
 * @param listeners all listeners of the run
 */
export function unusedCallbacks(
  { properties }: PropertyChecker,
  called: readonly string[],
  listeners: readonly object[],
): readonly Mistake[] {
  const own = properties.filter(({ user }) => user !== null);
  if (own.length === 0) return [];
  const custom = customCallbacks(called).filter((method) => method.startsWith('on') && method !== 'onConsoleOutput');
  const unhandled = custom.filter((method) => listeners.every((each) => !(method in each)));
  return own.flatMap((running) => running.unusedCallbacks(called, unhandled));
}
