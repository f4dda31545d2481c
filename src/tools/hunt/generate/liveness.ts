import { progress } from '../../../core/checkers/liveness/progress.ts';
import { type LivenessProperty, usualWithinUs } from '../../../core/checkers/liveness/property.ts';
import type { Document } from '../../../core/scenario/index.ts';
import { deadlineAllowanceUs } from '../../../core/scenario/recovery-allowance.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Microseconds } from '../../../core/sim/message.ts';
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

/** The part of the bound by which the settle phase outlasts a deadline. */
const SETTLE_MARGIN = 1 / 8;

/** Versions of a scenario that differ only in how long the cluster may stall. A seed that passes one skips the others. */
interface Versions {
  /** Null if the settle phase is fixed. */
  readonly short: Document | null;
  readonly long: Document;
  /** The limits of the other two are estimates, which fail no seed. This version states only those of the user. */
  readonly confirmation: Document;
}

/**
 * Adds liveness expectations to a scenario.
 *
 * @param isThroughout whether progress is required during the fault phase too
 */
export function withLiveness(
  { document, scenario }: { readonly document: Document; readonly scenario: Scenario },
  base: BaseScenario,
  profile: Profile,
  isThroughout: boolean,
): Versions {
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
  const version = (
    factor: number,
    limitOf: (property: LivenessProperty, estimateUs: Microseconds) => Limit,
  ): Document => {
    const withinUs = boundUs * factor;
    const deadlines = (factor === 0 ? [] : properties).map((property) =>
      isThroughout && property === progress
        ? { property, limitUs: limitOf(property, 2 * boundUs), after: 'anytime' }
        : { property, limitUs: limitOf(property, withinUs), after: 'settle' },
    );
    const limitsUs = deadlines.flatMap(({ limitUs, after }) =>
      after === 'settle' && typeof limitUs === 'number' ? limitUs : [],
    );
    const longestUs = Math.max(withinUs, ...limitsUs);
    return {
      ...document,
      run: { ...(document.run as Document), settle: inUs(settleUs ?? longestUs + SETTLE_MARGIN * boundUs) },
      expect: { ...(document.expect as Document), eventually: deadlines.map(entryOf) },
    };
  };
  const longFactor = settleUs === null ? CONFIRMATION : Math.min(CONFIRMATION, Math.floor(settleUs / boundUs));
  return {
    short: settleUs === null ? version(1, (_, estimateUs) => estimateUs) : null,
    long: version(longFactor, (_, estimateUs) => estimateUs),
    confirmation: version(longFactor, (property, estimateUs) => userLimitOf(property, estimateUs, base)),
  };
}

/** Null stands for the default limit. */
type Limit = Microseconds | 'forever' | null;

/** A written limit suits the user's own faults, so the generated ones get at least the estimate. */
function userLimitOf(property: LivenessProperty, estimateUs: Microseconds, base: BaseScenario): Limit {
  const listed = base.listedLiveness.filter((each) => each.property === property.name);
  const isWritten = property.usualWithinUs !== undefined || listed.some(({ hasWrittenLimit }) => hasWrittenLimit);
  if (isWritten) return Math.max(estimateUs, base.leastWithinUs(property));
  return base.statesLimit(property.name) ? 'forever' : null;
}

function entryOf(deadline: {
  readonly property: LivenessProperty;
  readonly limitUs: Limit;
  readonly after: string;
}): Document {
  const { property, limitUs, after } = deadline;
  const entry = { [property.name]: property.value ?? true };
  if (limitUs === 'forever') return { ...entry, within: limitUs };
  return { ...entry, ...(limitUs !== null && { within: inUs(limitUs) }), after };
}
