// Chooses the lengths of the phases that a scenario does not set. A seed's run depends on these lengths, so each keeps
// its usual value unless the scenario does not fit into it.
import { usualWithinUs } from '../checkers/liveness/property.ts';
import { isContested } from '../metrics/leadership/split-brain.ts';
import type { Microseconds } from '../sim/message.ts';
import { defaultOf } from './fields/leaf.ts';
import { RUN_FIELDS } from './fields/table.ts';
import { leastTimeoutUs, longestTimeoutUs, recoveryAllowanceUs, recoveryTimeoutsOf } from './recovery-allowance.ts';
import type { PlannedFault } from './sections/faults/schedule.ts';
import type { ProtocolChoice } from './sections/topology.ts';

export interface Phases {
  readonly forUs: Microseconds;
  readonly settleUs: Microseconds;
}

/** What the phases must have room for. */
export interface Demands {
  readonly choice: ProtocolChoice | null;
  readonly faults: readonly PlannedFault[];
  /** The longest `within` that the scenario sets and that counts from the start of the settle phase. */
  readonly longestWithinUs: Microseconds;
  /** The time in which the slowest periodic timer fires several times. */
  readonly leastForUs: Microseconds;
  /** The time that the protocol may need to recover with its timeouts. */
  readonly allowanceUs: Microseconds;
}

export function phasesOf(written: Partial<Phases>, demands: Demands): Phases {
  const { choice, faults, allowanceUs } = demands;
  const atLeast = (forUs: Microseconds, settleUs: Microseconds): Phases => ({
    forUs: written.forUs ?? faultPhaseUs(Math.max(usualUs('for'), demands.leastForUs, forUs), demands),
    settleUs: written.settleUs ?? Math.max(usualUs('settle'), settleUs, demands.longestWithinUs),
  });
  if (choice?.systems !== undefined) {
    // Real programs cost far more per second, so they get time for only one recovery after the last fault.
    const recoversInTime = written.forUs === undefined && faults.every(({ isScheduled }) => isScheduled);
    return atLeast(allowanceUs, recoversInTime ? 0 : allowanceUs);
  }
  const isDetector = choice?.protocol.isDetector === true;
  // A detector must also stay right after its deadline.
  const scaled = atLeast(2 * allowanceUs, isDetector ? 2 * allowanceUs : allowanceUs);
  if (choice?.preset !== undefined) return scaled;
  const usual = atLeast(0, 0);
  if (choice === null) return usual;
  const lacksSettle = written.settleUs === undefined && needsLongerSettle(choice, faults, usual);
  const firstLeaderUs = electsAfterTimeout(choice) ? leastTimeoutUs(choice) : 0;
  const startsTooLate = written.forUs === undefined && firstLeaderUs >= usual.forUs;
  return lacksSettle || startsTooLate ? scaled : usual;
}

/** Randomised timeouts start elections, including the first one. Otherwise, the first leader needs no timeout. */
function electsAfterTimeout(choice: ProtocolChoice): boolean {
  const { protocol } = choice;
  const isAppointed = protocol.singleLeader === true;
  if (isAppointed || !isContested(protocol)) return false;
  return recoveryTimeoutsOf(choice).some(({ name }) => protocol.options[name]!.kind === 'durations');
}

/**
 * Whether a correct protocol is expected to fail with the usual phases. A recovery that only might take longer does not
 * count, because the run is continued for it.
 */
function needsLongerSettle(choice: ProtocolChoice, faults: readonly PlannedFault[], usual: Phases): boolean {
  const { protocol } = choice;
  // Half of the allowance is about one timeout and the messages that follow it.
  const reactionUs = recoveryAllowanceUs(choice) / 2;
  if (protocol.waitsWithoutFaults) return reactionUs >= usual.settleUs;
  const stops = faults.filter(({ stopped }) => stopped !== null);
  if (protocol.isDetector) {
    const dueUs = usual.forUs + usualWithinUs(null);
    return stops.some(({ isPermanent, startUs }) => isPermanent && startUs + reactionUs > dueUs);
  }
  const timeoutUs = leastTimeoutUs(choice);
  if (!isContested(protocol) || timeoutUs < usual.settleUs) return false;
  const endUs = usual.forUs + usual.settleUs;
  return stops.some(({ stopped, isPermanent, isCrash, startUs }) => {
    if (stopped !== protocol.leaderRole) return false;
    if (!electsAfterTimeout(choice)) return isPermanent && startUs + timeoutUs >= endUs;
    // An elected leader that restarts is a leader no more, and the fault must wait for the first election.
    return (isPermanent || isCrash) && Math.max(startUs, longestTimeoutUs(choice)) + timeoutUs >= endUs;
  });
}

export function usualUs(phase: 'for' | 'settle'): Microseconds {
  return defaultOf(RUN_FIELDS[phase]) as number;
}

/** If a fault does not fit, a whole phase follows the last fault, so that its effects and the recovery are measured. */
function faultPhaseUs(lengthUs: Microseconds, { choice, faults }: Demands): Microseconds {
  const fits = ({ startUs, neededUs }: PlannedFault) => startUs <= lengthUs && neededUs <= lengthUs;
  if (choice?.systems === undefined && faults.every(fits)) return lengthUs;
  const afterEndsUs = lengthUs + faults.reduce((last, { endUs }) => Math.max(last, endUs), 0);
  const neededUs = faults.reduce((most, fault) => Math.max(most, fault.neededUs), 0);
  return neededUs <= afterEndsUs ? afterEndsUs : lengthUs + Math.floor(neededUs / 1000) * 1000;
}
