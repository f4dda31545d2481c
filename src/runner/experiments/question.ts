import { findLiveness } from '../../checkers/liveness/registry.js';
import type { Scenario } from '../../scenario/scenario.js';
import { allLiveness, hasDeadline } from '../../scenario/sections/eventually.js';
import type { Microseconds } from '../../sim/message.js';
import type { StopEvidence } from '../verdict/stops.js';
import { budgetOf } from './goal.js';

/** What a scenario asks of a liveness property. */
export interface Question {
  readonly property: string;
  /** False if the property is checked only by default. */
  readonly isListed: boolean;
  readonly hasDeadline: boolean;
  /** True if the property is in `expect.implied`. */
  readonly isImplied: boolean;
  /** False if the property asks only whether the faults have left any damage, so that the control can excuse it. */
  readonly isUnconditional: boolean;
  /** The number of seeds in which something must work without the faults, before the faults are blamed. */
  readonly controls: number;
}

/** With the ten usual ones, these recovery periods outlast a lease of a minute. */
const EXTRA_RECOVERY_PERIODS = 30;
/** With timeouts that are shorter than a round trip, a single control may succeed by chance. */
const UNTIMED_CONTROLS = 3;

/** Returns null if the scenario does not check the property. */
export function questionAbout(property: string, scenario: Scenario): Question | null {
  const entries = allLiveness(scenario.expect).filter((each) => each.property === property);
  if (entries.length === 0) return null;
  const isTimed = entries.some(hasDeadline);
  const isImplied = scenario.expect.implied?.includes(entries[0]!) === true;
  // These properties lack a deadline only because nothing says how fast the nodes should be.
  const hasUnknownSpeed = isImplied || findLiveness(property, scenario.protocol)?.needs !== undefined;
  const isUnconditional = isTimed || (hasUnknownSpeed && !scenario.expect.needsControl);
  return {
    property,
    isListed: entries.some(({ position }) => position !== null),
    hasDeadline: isTimed,
    isImplied,
    isUnconditional,
    controls: isUnconditional ? 1 : UNTIMED_CONTROLS,
  };
}

/**
 * The additional time that a system gets before a stop is reported, if nothing says how fast it should be. An implied
 * property that does not hold without the faults gets none: it probably does not apply, and would slow down every seed.
 */
export function extraTimeUs(
  question: Question,
  { worksWithoutFaults }: StopEvidence,
  scenario: Scenario,
): Microseconds {
  if (question.hasDeadline || (question.isImplied && !worksWithoutFaults)) return 0;
  return EXTRA_RECOVERY_PERIODS * budgetOf(scenario).recoveryPeriodUs;
}
