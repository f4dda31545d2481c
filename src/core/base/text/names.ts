/**
 * The names of properties that check details of the built-in implementation. A different but correct implementation may
 * violate them, so they do not apply to custom nodes by default. All other properties are invariants of the published
 * algorithm.
 */
const ASSERTIONS: ReadonlySet<string> = new Set([
  'bounded-response-time',
  'dns-ttl',
  'handover-order',
  'hinted-handoff-retry',
  'holes-filled',
  'one-claim-per-write',
  'one-version-per-write',
  'policy-conformance',
  'prompt-delivery',
  'queue-admission',
  'response-forwarding',
  'unique-operation-ids',
]);

export function isAssertion(name: string): boolean {
  return ASSERTIONS.has(name);
}

/** Returns the name to show in a report, with a label if the property is an implementation assertion. */
export function displayLabel(name: string): string {
  return isAssertion(name) ? `${name} (assertion)` : name;
}

/** Prefixes the description of an implementation assertion. */
export function withKind(name: string, about: string): string {
  return isAssertion(name) ? `Implementation assertion: ${about.charAt(0).toLowerCase()}${about.slice(1)}` : about;
}

/** The file name of a scenario that was given as an object or as text. */
export const INLINE_FILE = '<inline>';
