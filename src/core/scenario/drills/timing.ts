// When a drill strikes, and for how long. The times follow from the timeouts and the clients' pace, and never from a
// bound or another drill.

import { decidesOneValue } from '../../checkers/liveness/all-decided.ts';
import { usualWithinUs } from '../../checkers/liveness/property.ts';
import type { Microseconds } from '../../sim/message.ts';
import { withinBounds } from '../../sim/random/distributions.ts';
import type { ClientsPlan } from '../../workloads/workload.ts';
import { LONGEST_WAIT_US, longestTimeoutUs } from '../recovery-allowance.ts';
import type { Scenario } from '../scenario.ts';
import { latest } from '../sections/faults/schedule.ts';

export interface Timing {
  /** The range from which each seed draws the start of the fault. */
  readonly earliestUs: Microseconds;
  readonly latestUs: Microseconds;
  /** The time in which the system should recover from a fault, or from the return of a node. */
  readonly recoveryUs: Microseconds;
  readonly lastsUs: Microseconds;
}

const SECOND_US = 1_000_000;
/** A wait for the end of a shorter fault would meet a usual bound on the recovery time. */
const LEAST_LENGTH_US = 10 * SECOND_US;
/** A correct system sometimes needs a second attempt to recover. */
const RECOVERIES_PER_FAULT = 2;
/** A client may try several servers before one responds, and a few requests do not show which of them are served. */
const PAUSES_PER_FAULT = 10;
/** Each client must also be served before the fault and after it, or its wait has no beginning or no end. */
const PAUSES_PER_RECOVERY = 2;
/** No node can learn a decision before a prepare, a promise and an accept have arrived. */
const HOPS_BEFORE_DECISION = 3;

export function timingOf(healthy: Scenario): Timing {
  const { protocol, network, clients, run, slowestAllowanceUs = 0 } = healthy;
  const serversUs = Math.max(usualWithinUs(null), slowestAllowanceUs);
  const pauseUs = Math.min(longestPauseUs(clients, serversUs), LONGEST_WAIT_US / PAUSES_PER_FAULT);
  const allowanceUs = Math.max(serversUs, PAUSES_PER_RECOVERY * pauseUs);
  const recoveryUs = wholeSeconds(allowanceUs + (clients.count > 0 ? clients.timeoutUs : 0));
  const lastsUs = Math.max(LEAST_LENGTH_US, RECOVERIES_PER_FAULT * recoveryUs, PAUSES_PER_FAULT * pauseUs);
  const lengths = { recoveryUs, lastsUs: wholeSeconds(lastsUs) };
  if (decidesOneValue(protocol)) {
    const links = [network, ...network.links, ...(network.between ?? [])];
    const latencyUs = Math.min(...links.flatMap(({ latency }) => latency?.min ?? []));
    return { ...lengths, earliestUs: 0, latestUs: HOPS_BEFORE_DECISION * latencyUs };
  }
  const earliestUs = wholeSeconds(latest(run.start) + allowanceUs);
  // The longest timeout spans several heartbeats, so the seeds meet every phase of them.
  const spreadUs = wholeSeconds(Math.max(SECOND_US, longestTimeoutUs(healthy)));
  return { ...lengths, earliestUs, latestUs: earliestUs + spreadUs };
}

/** The longest time between two messages of a client, if the servers recover within `serversUs`. */
function longestPauseUs(clients: ClientsPlan, serversUs: Microseconds): Microseconds {
  const { count, ratePerSecond, think, timeoutUs, retry } = clients;
  if (count === 0) return 0;
  const intervalUs = ratePerSecond === null ? 0 : Math.round(SECOND_US / ratePerSecond);
  // A growing backoff is proportional to the time for which the client has already waited.
  const backoffUs = Math.min(withinBounds(retry.backoff).max + (retry.growth - 1) * serversUs, retry.longestUs);
  return Math.max(intervalUs, think?.mean ?? 0, timeoutUs, backoffUs, retry.breaker?.pauseUs ?? 0);
}

export function wholeSeconds(timeUs: Microseconds): Microseconds {
  return SECOND_US * Math.ceil(timeUs / SECOND_US);
}
