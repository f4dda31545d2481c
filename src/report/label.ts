import type { ExpectationResult } from '../runner/result.js';
import type { Scenario } from '../scenario/scenario.js';
import { printable } from '../text/display.js';
import { isAssertion } from '../text/names.js';

/** Returns a scenario's display name including its variant, such as `raft-sizes[slow,nodes=3]`. */
export function labelOf({ name, variant }: Pick<Scenario, 'name' | 'variant'>): string {
  return variant === null ? name : printable(`${name}[${variant}]`);
}

/** Returns true if an expectation checks an implementation assertion rather than a published invariant. */
export function isAssertionResult({ kind, name }: Pick<ExpectationResult, 'kind' | 'name'>): boolean {
  return (kind === 'always' || kind === 'violated') && isAssertion(name);
}

/**
 * Returns a label for the code that the nodes run, which is normally the protocol's name. If the nodes run several
 * programs and the protocol is named after one of them, the label is the number of programs.
 */
export function codeLabelOf({ name, asyncPrograms }: Scenario['protocol']): string {
  const main = asyncPrograms?.main ?? {};
  const files = new Set(typeof main === 'string' ? [] : Object.values(main));
  const isNamedAfterFile = [...files].some((file) => file.split('/').at(-1) === name);
  return files.size > 1 && isNamedAfterFile ? `${files.size} programs` : name;
}
