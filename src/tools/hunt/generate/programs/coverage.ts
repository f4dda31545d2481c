// Tells the user what a hunt of programs cannot find.
import { capabilitiesOf } from '../../../../core/plugin/capabilities-of.ts';
import type { Fact } from '../../../../core/runner/facts/facts.ts';
import type { Scenario } from '../../../../core/scenario/scenario.ts';
import type { Profile } from '../profile.ts';
import { survivesDiskErrors } from './storage.ts';

/** Returns a note if a hunt of executables is about to run without a safety property or a test, and null otherwise. */
export function uncheckedWarning(
  { name, protocol, expect, clients, run }: Scenario,
  profile: Profile | null = null,
): string | null {
  const { runsExecutables, hasTests } = capabilitiesOf(protocol);
  const mayHaveTest = hasTests && (run.tests === undefined ? clients.count === 0 : run.tests.length > 0);
  const hasProperty = expect.always.some(
    ({ property, position }) => position !== null || !protocol.checkedIfReported?.includes(property),
  );
  if (profile?.programs?.observed?.some((kind) => kind !== 'role')) return null;
  if (!runsExecutables || mayHaveTest || hasProperty || expect.never.length > 0 || expect.isUnchecked) return null;
  return (
    `note: ${name}: no safety property is checked, so this hunt can find only exits, failed assertions and hangs. ` +
    "List properties under 'expect.always', or set it to [] to confirm this."
  );
}

export function omittedFaults({ protocol }: Scenario, profile: Profile | null): readonly Fact[] {
  if (!profile?.programs?.writers.length || survivesDiskErrors(protocol)) return [];
  const message = 'the hunt generated no disk errors (ENOSPC, EIO)';
  return [
    { kind: 'faults-omitted', message, remedy: "To test them, list disk in 'survives', beside the other faults" },
  ];
}
