import { printable } from '../core/base/text/display.ts';
import { isAssertion } from '../core/base/text/names.ts';
import { capabilitiesOf } from '../core/plugin/capabilities-of.ts';
import type { Plugin } from '../core/runner/plugin.ts';
import type { ExpectationResult } from '../core/runner/scenario-result.ts';
import type { Scenario } from '../core/scenario/scenario.ts';

/** Returns a scenario's display name including its variant, such as `raft-sizes[slow,nodes=3]`. */
export function labelOf({ name, variant }: Pick<Scenario, 'name' | 'variant'>): string {
  return variant === null ? name : printable(`${name}[${variant}]`);
}

/** Returns true if an expectation checks an implementation assertion rather than a published invariant. */
export function isAssertionResult({ kind, name }: Pick<ExpectationResult, 'kind' | 'name'>): boolean {
  return (kind === 'always' || kind === 'violated') && isAssertion(name);
}

/** Returns a label for the code that the nodes run, which is normally the protocol's name. */
export function codeLabelOf(protocol: Scenario['protocol']): string {
  const plugin: Plugin = capabilitiesOf(protocol);
  return plugin.labelOf?.(protocol) ?? protocol.name;
}
