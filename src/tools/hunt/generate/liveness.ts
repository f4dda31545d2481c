import { progress } from '../../../core/checkers/liveness/progress.ts';
import { usualWithinUs } from '../../../core/checkers/liveness/property.ts';
import type { Document } from '../../../core/scenario/index.ts';
import { deadlineAllowanceUs } from '../../../core/scenario/recovery-allowance.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { BaseScenario } from './base-scenario.ts';
import { CONFIRMATION, timedProperties } from './checks/selection.ts';
import type { Profile } from './profile.ts';
import { inUs } from './random-options.ts';

/** The time that a cluster gets to recover, in timeouts. */
export const RECOVERY = 8;
/**
 * The minimum recovery time, as a multiple of the cluster's startup time. When the faults end, the cluster may have to
 * repeat its startup.
 */
const STARTUPS = 3;

/**
 * Returns two versions of a scenario with liveness expectations. The versions differ only in how long the cluster may
 * stall. If a seed passes the short version, it need not run in the long one. `short` is null if the settle phase is
 * fixed.
 *
 * @param isThroughout whether progress is required during the fault phase too
 */
export function withLiveness(
  { document, scenario }: { readonly document: Document; readonly scenario: Scenario },
  base: BaseScenario,
  profile: Profile,
  isThroughout: boolean,
): { readonly short: Document | null; readonly long: Document } {
  const properties = timedProperties({ document, scenario }, base, profile);
  const observedUs = Math.max(RECOVERY * profile.timeoutUs, STARTUPS * profile.startupUs);
  const recoveryUs = Math.ceil(observedUs / 100_000) * 100_000;
  const { listed } = base.checksOf(scenario);
  const isOnlyListed = ({ name }: { readonly name: string }) => listed.includes(name);
  const boundUs = Math.max(
    recoveryUs,
    deadlineAllowanceUs(scenario),
    usualWithinUs(null),
    ...properties.map(usualWithinUs),
    // A hunt is never stricter than the only statement of how fast the system should be.
    ...properties.filter(isOnlyListed).map((property) => Math.ceil(base.leastWithinUs(property) / CONFIRMATION)),
  );
  const { settleUs } = base.fixedRun;
  const version = (factor: number): Document => {
    const withinUs = boundUs * factor;
    const eventually = properties.map(({ name, value = true }) =>
      isThroughout && name === progress.name
        ? { [name]: value, within: inUs(2 * boundUs), after: 'anytime' }
        : { [name]: value, within: inUs(withinUs), after: 'settle' },
    );
    return {
      ...document,
      run: { ...(document.run as Document), settle: inUs(settleUs ?? withinUs + boundUs / 8) },
      expect: { ...(document.expect as Document), eventually: factor === 0 ? [] : eventually },
    };
  };
  if (settleUs === null) return { short: version(1), long: version(CONFIRMATION) };
  return { short: null, long: version(Math.min(CONFIRMATION, Math.floor(settleUs / boundUs))) };
}
