import { eventualStrongAccuracy } from '../../checkers/liveness/eventual-strong-accuracy.ts';
import { progress } from '../../checkers/liveness/progress.ts';
import { usualWithinUs } from '../../checkers/liveness/property.ts';
import { strongCompleteness } from '../../checkers/liveness/strong-completeness.ts';
import {
  durationOptionsOf,
  LONGEST_WAIT_US,
  recoveryAllowanceUs,
  TIMEOUTS_PER_RECOVERY,
} from '../../scenario/recovery-allowance.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { replicasOf } from '../replicas.ts';

/** The virtual time that the goals of one seed may take. */
export interface TimeLimits {
  /** The time that the protocol's timeouts need for a recovery, or 0 if they are unknown. */
  readonly allowanceUs: Microseconds;
  /** The time in which a system should recover. */
  readonly recoveryPeriodUs: Microseconds;
  /** The longest time between two looks at a goal. */
  readonly stepUs: Microseconds;
  /** The time for which a detector must be right without a break. */
  readonly quietUs: Microseconds;
  /** Set if an unmarked option of a detector suggests a longer quiet time. */
  readonly guessedTimeout: { readonly option: string; readonly quietUs: Microseconds } | null;
  /** The time after which something counts as stopped, if that rests on a written limit or cannot fail the seed. */
  readonly giveUpUs: Microseconds;
  /** The same in every other case. */
  readonly horizonUs: Microseconds;
}

const STEPS_PER_RECOVERY_PERIOD = 8;
/** A correct system sometimes needs several attempts, for example after split votes. */
const ATTEMPTS = 10;
/** Repairs that run once a minute are common, and TCP waits for up to two minutes between retransmissions. */
export const LEAST_HORIZON_US = 150_000_000;
/** A server may wait once to notice a fault, and once more before it serves again. */
const OWN_WAITS = 2;
/** Two round trips, since the log goes on growing during a transfer. */
const STEPS_PER_ENTRY = 4;
/** A detector's allowance is at least two heartbeats, so this covers a mistake that it makes in one period of eight. */
const QUIET_ALLOWANCES = 4;
/** A detector's timeout spans at least a few heartbeats. A far longer duration is something else, such as a retention. */
const HEARTBEATS_PER_TIMEOUT = { least: 3, most: 2000 };

/** @param simulation the run at its end, which shows the timers and heartbeats of the servers */
export function timeLimitsOf(scenario: Scenario, simulation?: Simulation): TimeLimits {
  const { expect, clients, run, slowestAllowanceUs = 0 } = scenario;
  const { allowanceUs, guessedTimeout } = allowanceOf(scenario, simulation);
  const written = expect.eventually.filter((each) => each.property === progress.name && each.hasWrittenLimit);
  const recoveryPeriodUs = Math.max(
    usualWithinUs(progress),
    allowanceUs,
    clients.count === 0 ? 0 : clients.timeoutUs,
    ...written.map(({ withinUs }) => withinUs),
  );
  // A slow recovery happens once. As part of the period, it would also lengthen every wait for a retry.
  const giveUpUs = ATTEMPTS * recoveryPeriodUs + (slowestAllowanceUs > allowanceUs ? slowestAllowanceUs : 0);
  const horizonUs = Math.max(
    LEAST_HORIZON_US,
    ATTEMPTS * Math.max(recoveryPeriodUs + clients.timeoutUs, slowestAllowanceUs + clients.timeoutUs, run.settleUs),
    giveUpUs,
    OWN_WAITS * longestOwnWaitUs(scenario, simulation),
    simulation === undefined ? 0 : slowestCatchUpUs(scenario, simulation),
    expect.leastWaitUs ?? 0,
  );
  const stepUs = Math.ceil(recoveryPeriodUs / STEPS_PER_RECOVERY_PERIOD);
  const quietUs = QUIET_ALLOWANCES * allowanceUs || recoveryPeriodUs;
  return { allowanceUs, recoveryPeriodUs, stepUs, quietUs, guessedTimeout, giveUpUs, horizonUs };
}

/** The longest time for which a server may be waiting on purpose, to judge by its options and its timers. */
function longestOwnWaitUs(scenario: Scenario, simulation: Simulation | undefined): Microseconds {
  const timersUs = simulation?.servers.flatMap((node) =>
    simulation.pendingTimersOf(node).map(({ deadline }) => deadline - simulation.now()),
  );
  const waitsUs = [...(timersUs ?? []), ...durationOptionsOf(scenario).map(({ timeUs }) => timeUs)];
  return waitsUs.reduce((longest, each) => (each <= LONGEST_WAIT_US ? Math.max(longest, each) : longest), 0);
}

/** A replica may receive one entry at a time, and store none of them before it has the last one. */
function slowestCatchUpUs(scenario: Scenario, simulation: Simulation): Microseconds {
  const { protocol, network, disk } = scenario;
  if (protocol.replicatedLog === null) return 0;
  const name = protocol.replicatedLog;
  const lengths = replicasOf(scenario, simulation).map((node) => simulation.diskOf(node).log(name).length);
  const delaysUs = [network, ...network.links, ...(network.between ?? [])].map(({ latency }) => latency?.mean ?? 0);
  const entryUs = STEPS_PER_ENTRY * (Math.max(...delaysUs) + disk.sync.mean);
  return Math.min(LONGEST_WAIT_US, Math.ceil((Math.max(...lengths) - Math.min(...lengths)) * entryUs));
}

/** The allowance of a detector that marks no timeout is estimated from its messages and its options. */
function allowanceOf(
  scenario: Scenario,
  simulation: Simulation | undefined,
): Pick<TimeLimits, 'allowanceUs' | 'guessedTimeout'> {
  const { isDetector, liveness } = scenario.protocol;
  const suspects = [strongCompleteness, eventualStrongAccuracy].some(({ name }) => liveness.includes(name));
  const declaredUs = recoveryAllowanceUs(scenario);
  if (simulation === undefined || declaredUs > 0 || !(isDetector || suspects))
    return { allowanceUs: declaredUs, guessedTimeout: null };
  const heartbeatUs = meanHeartbeatUs(simulation);
  const { least, most } = HEARTBEATS_PER_TIMEOUT;
  const [longest] = durationOptionsOf(scenario)
    .filter(({ timeUs }) => timeUs <= most * heartbeatUs)
    .sort((one, other) => other.timeUs - one.timeUs);
  const leastUs = Math.ceil(TIMEOUTS_PER_RECOVERY * least * heartbeatUs);
  const guessedUs = Math.max(leastUs, TIMEOUTS_PER_RECOVERY * (longest?.timeUs ?? 0));
  // A guess must not make the quiet time that can fail a seed longer than the run.
  const allowanceUs = Math.min(guessedUs, Math.max(leastUs, Math.ceil(simulation.now() / QUIET_ALLOWANCES)));
  if (allowanceUs === guessedUs) return { allowanceUs, guessedTimeout: null };
  return { allowanceUs, guessedTimeout: { option: longest!.name, quietUs: QUIET_ALLOWANCES * guessedUs } };
}

function meanHeartbeatUs(simulation: Simulation): Microseconds {
  const servers = simulation.servers.length;
  const links = Math.max(1, servers * (servers - 1));
  const messagesPerLink = Math.max(1, (simulation.eventCounts().get('onSend') ?? 0) / links);
  return simulation.now() / messagesPerLink;
}
