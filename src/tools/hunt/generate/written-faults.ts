// Derives the limits that the user's own faults set for every generated scenario.

import type { FaultEntry } from '../../../core/faults/fault.ts';
import { faultOf, stopsNodes, takesOut } from '../../../core/faults/traits.ts';
import { clock } from '../../../core/faults/verbs/clock.ts';
import { isolate } from '../../../core/faults/verbs/cuts.ts';
import { hasPermanentFault } from '../../../core/runner/liveness/permanent-faults.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { latest } from '../../../core/scenario/sections/faults/schedule.ts';
import type { Microseconds } from '../../../core/sim/message.ts';
import { probedNodes, repairsInTurn } from './profile.ts';

export interface WrittenLimits {
  /** The shortest fault phase in which every written fault runs as written. */
  readonly leastForUs: Microseconds;
  /** Whether the faults have their meaning only in a cluster of the scenario's own size. */
  readonly keepsCluster: boolean;
  /** Whether a fault is permanent. Only a check without a deadline compares the loss with what the protocol tolerates. */
  readonly arePermanent: boolean;
  /** Whether the recovery from a permanent fault may depend on the options, the hardware or the clients' patience. */
  readonly needOwnSettings: boolean;
  /** Whether a drawn option, such as a larger quorum, may need a lost node without the protocol declaring that. */
  readonly needOwnOptions: boolean;
  /** Whether any further fault may interrupt the repair after a permanent one, and rightly stop the service for good. */
  readonly mustActAlone: boolean;
  /** Whether the faults leave a healthy cluster, which still tolerates a generated permanent fault. */
  readonly leaveNoDamage: boolean;
  /** Whether the faults may make as many nodes faulty as the protocol's `tolerates` allows. */
  readonly useTolerance: boolean;
}

/** The fault phase continues for at least this long after the start of a fault that has no duration of its own. */
const LEAST_DURATION_US = 500_000;

/**
 * Returns null if the scenario lists no faults.
 *
 * @param accepts whether the scenario loads with some further fields, and without a new warning
 */
export function writtenLimitsOf(scenario: Scenario, accepts: (fields: Document) => boolean): WrittenLimits | null {
  const { faults, nemesis, protocol, run } = scenario;
  const entries = [...faults, ...(nemesis?.entries ?? [])];
  if (entries.length === 0) return null;
  // A clock that stays wrong takes no node away, so it needs no repair.
  const arePermanent = hasPermanentFault({ ...scenario, faults: faults.filter(({ verb }) => verb !== clock.verb) });
  const useTolerance =
    protocol.tolerates !== undefined &&
    entries.some((entry) => takesOut(entry) || faultOf(entry).cutsLinks || faultOf(entry).lies !== undefined);
  // `leastCluster` says all that a protocol needs, unless a view service or a master must also replace the lost node.
  const needsOnlyQuorum = protocol.leastCluster !== undefined && protocol.appointingRole === undefined;
  const mustActAlone = arePermanent && repairsInTurn(protocol) && !needsOnlyQuorum;
  const onlyLosesNodes = (entry: Pick<FaultEntry, 'verb' | 'modifiers'>) =>
    stopsNodes(entry) || entry.verb === isolate.verb || (protocol.isDetector && faultOf(entry).cutsLinks);
  const declaresNeeds = protocol.isDetector || protocol.leastCluster !== undefined || protocol.tolerates !== undefined;
  const endless = entries.filter(({ lasts }) => lasts === 'forever');
  const areTolerated = entries.every((entry) => protocol.survives.includes(entry.verb) && !changesMembers(entry));
  const neededUs = Math.min(run.forUs, lastEndUs(scenario));
  return {
    // The loader also knows what the other fields need, such as the phases of the clients.
    leastForUs: accepts({ run: { for: `${neededUs}us` } }) ? neededUs : run.forUs,
    keepsCluster:
      arePermanent || entries.some(changesMembers) || useTolerance || !accepts({ nodes: probedNodes(protocol) }),
    arePermanent,
    needOwnSettings: mustActAlone || (arePermanent && !endless.every(onlyLosesNodes)),
    needOwnOptions: arePermanent && !declaresNeeds,
    mustActAlone,
    leaveNoDamage: areTolerated && !arePermanent && endless.length === 0 && !repairsInTurn(protocol),
    useTolerance,
  };
}

export function changesMembers({ subject }: Pick<FaultEntry, 'subject'>): boolean {
  return subject.kind === 'membership' && subject.change !== 'transfer';
}

/** The time at which the last written fault has run for its whole duration. */
function lastEndUs({ faults, nemesis }: Scenario): Microseconds {
  const scripted = faults.map(({ timing, lasts }) => startUs(timing) + durationUs(lasts));
  const random = (nemesis?.entries ?? []).map(({ between, often, lasts }) => {
    const waitUs = often.kind === 'every' ? often.meanUs : 0;
    return between.firstUs + waitUs + durationUs(lasts);
  });
  return Math.ceil(Math.max(...scripted, ...random));
}

/** The last start of a fault. A fault that repeats until the settle phase must start twice. */
function startUs(timing: FaultEntry['timing']): Microseconds {
  if (timing.kind === 'drawn') return 0;
  if (timing.kind === 'when') return (timing.trigger.uptimeUs ?? 0) + timing.trigger.delayUs;
  const { at, repeatUs = 0, times = 2 } = timing;
  return latest(at) + (times - 1) * repeatUs;
}

function durationUs(lasts: FaultEntry['lasts']): Microseconds {
  return lasts === null || lasts === 'forever' ? LEAST_DURATION_US : latest(lasts);
}
