import type { ClusterScale } from '../protocol/definition.ts';
import type { Microseconds } from '../sim/message.ts';
import type { Distribution } from '../sim/random/distribution.ts';
import { withinBounds } from '../sim/random/distributions.ts';
import { optionsInUse } from './options-in-use.ts';
import type { Scenario } from './scenario.ts';
import type { ProtocolChoice } from './sections/topology.ts';

/**
 * The default recovery time allows for three timeouts: one to detect the failure, one for a failed attempt such as a
 * split vote, and one for the successful attempt.
 */
export const TIMEOUTS_PER_RECOVERY = 3;

/** A longer time is a retention or means "never", and is no step of a recovery. */
export const LONGEST_WAIT_US = 3_600_000_000;

/** How long a correct protocol may need to recover with its configured timeouts. The default phases allow for this time. */
export function recoveryAllowanceUs(choice: ProtocolChoice): Microseconds {
  if (choice.recoveryUs !== undefined) return choice.recoveryUs;
  return TIMEOUTS_PER_RECOVERY * longestTimeoutUs(choice);
}

/** Like `recoveryAllowanceUs`, but also covers a slow recovery, such as one that waits for a snapshot. */
export function deadlineAllowanceUs(choice: ProtocolChoice): Microseconds {
  return Math.max(recoveryAllowanceUs(choice), choice.slowestRecoveryUs ?? 0);
}

/** The time that the default limits allow for the servers, with the longest timeouts that any of them ever has. */
export function slowestAllowanceUs(choice: ProtocolChoice, cluster: Parameters<typeof optionsInUse>[1]): Microseconds {
  const allowancesUs = optionsInUse(choice, cluster).flatMap((options) => {
    const own = withOwnAllowance({ protocol: choice.protocol, options });
    const delays = timedOptions(own, ({ mayDelayRecovery }) => mayDelayRecovery === true);
    return [recoveryAllowanceUs(own), ...delays.map(({ timeUs }) => TIMEOUTS_PER_RECOVERY * timeUs)];
  });
  const slowestUs = Math.min(Math.max(deadlineAllowanceUs(choice), ...allowancesUs), LONGEST_WAIT_US);
  return Math.max(recoveryAllowanceUs(choice), slowestUs);
}

export function longestTimeoutUs(choice: ProtocolChoice): Microseconds {
  return Math.max(0, ...recoveryTimeoutsOf(choice).map(({ timeUs }) => timeUs));
}

interface TimedOption {
  readonly name: string;
  /** The option's longest value. */
  readonly timeUs: Microseconds;
}

/** The options that delay a recovery. */
export function recoveryTimeoutsOf(choice: ProtocolChoice): readonly TimedOption[] {
  return timedOptions(choice, ({ delaysRecovery }) => delaysRecovery === true);
}

export function durationOptionsOf(choice: ProtocolChoice): readonly TimedOption[] {
  return timedOptions(choice, ({ kind }) => kind === 'duration' || kind === 'durations');
}

function timedOptions(
  { protocol, options }: ProtocolChoice,
  isWanted: (option: ProtocolChoice['protocol']['options'][string]) => boolean,
): readonly TimedOption[] {
  const names = Object.keys(protocol.options).filter((name) => isWanted(protocol.options[name]!));
  return names.map((name) => {
    const timeout = (options[name] ?? 0) as number | Distribution;
    return { name, timeUs: typeof timeout === 'number' ? timeout : withinBounds(timeout).max };
  });
}

/** The time that passes at least before the longest timeout expires. */
export function leastTimeoutUs(choice: ProtocolChoice): Microseconds {
  const timeouts = recoveryTimeoutsOf(choice).map(({ name }) => (choice.options[name] ?? 0) as number | Distribution);
  return Math.max(0, ...timeouts.map((timeout) => (typeof timeout === 'number' ? timeout : timeout.min)));
}

/** Applies the protocol's own formula for its recovery time, if it has one. */
export function withOwnAllowance(choice: ProtocolChoice): ProtocolChoice {
  const ownUs = choice.protocol.recoversWithinUs?.(choice.options);
  if (ownUs === undefined) return choice;
  return { ...choice, recoveryUs: Math.max(Math.ceil(ownUs), recoveryAllowanceUs(choice)) };
}

type Cluster = Pick<Scenario, 'nodes' | 'network' | 'nodeOptions' | 'faults'>;

/** Applies the protocol's formula for its slowest recovery to the options of each node. */
export function slowestRecoveryOf(
  { protocol, options }: ProtocolChoice,
  cluster: Cluster,
): Pick<Scenario, 'slowestRecoveryUs'> {
  const { slowestRecoveryUs } = protocol;
  if (slowestRecoveryUs === undefined) return {};
  const nodes = [options, ...Object.values(cluster.nodeOptions ?? {}).map((own) => ({ ...options, ...own }))];
  const slowestUs = Math.ceil(slowestRecoveryUs(nodes, scaleOf(cluster)));
  return slowestUs > 0 ? { slowestRecoveryUs: slowestUs } : {};
}

/** Only a permanent fault can slow a link after the settle phase has begun. */
function scaleOf({ nodes, network, faults }: Cluster): ClusterScale {
  const slowed = faults
    .filter(({ subject, lasts }) => subject.kind === 'link' && lasts === 'forever')
    .map(({ modifiers }) => modifiers as { readonly delay?: Distribution; readonly rate?: number });
  const links = [network, ...network.links, ...(network.between ?? [])];
  const latencyUs = Math.max(...links.map(({ latency }) => latency?.mean ?? 0));
  const delayUs = Math.max(0, ...slowed.map(({ delay }) => delay?.mean ?? 0));
  return {
    servers: nodes.length,
    roundTripUs: 2 * (latencyUs + delayUs),
    bytesPerSecond: Math.min(
      network.bandwidth ?? Number.POSITIVE_INFINITY,
      ...slowed.flatMap(({ rate }) => rate ?? []),
    ),
  };
}
