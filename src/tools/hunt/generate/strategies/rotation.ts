// The kinds of scenario take turns, so that even a short hunt tries all of them. The first kind is the cheapest to run.

import { capabilitiesOf } from '../../../../core/plugin/capabilities-of.ts';
import type { ProtocolDefinition } from '../../../../core/protocol/definition.ts';
import type { Draws } from '../../../../core/sim/random/draws.ts';
import { isAsynchronousByzantine } from '../fault-entries.ts';
import { survives } from '../one-off-scenario.ts';
import type { Profile } from '../profile.ts';
import * as strategies from './index.ts';

const TURNS_PER_ROUND = 4;
/** Each row is one round. Null stands for a scenario with one-off faults. */
const ROTATION = [
  [strategies.unsyncedWrites, null, strategies.handover, strategies.rivals],
  [strategies.lateMessages, null, strategies.neededReplica, strategies.staleVotes],
  [strategies.degraded, null, strategies.churn, strategies.staleLeader],
  [strategies.rivals, null, strategies.restarts, strategies.recovery],
  [strategies.handover, null, strategies.reordering, strategies.tornWrites],
  [strategies.firstElection, null, strategies.lossy, strategies.operations],
  [strategies.splits, null, strategies.compoundWhileIdle, strategies.reconfiguration],
  [strategies.staleMessages, null, strategies.unsyncedPromises, strategies.catchUp],
  [strategies.secondFailure, null, strategies.cascade, strategies.unsyncedFailover],
  [strategies.shortTerms, null, strategies.restarts, strategies.degraded],
  [strategies.staleLeader, null, strategies.recovery, strategies.changedMembers],
  [strategies.catchUp, null, strategies.rivals, strategies.tornWrites],
  [strategies.shortTerms, null, strategies.staleMessages, strategies.compoundWhileIdle],
].flat();
/** The kinds of scenario that run instead when the rotation reaches a kind that the protocol does not support. */
const SUBSTITUTES = [strategies.tornWrites, strategies.staleMessages, strategies.unsyncedFailover, strategies.lossy];
const SUBSTITUTES_WITHOUT_CLIENTS = [strategies.staleVotes, null, null];
/**
 * For external programs, these kinds of scenario replace most of the one-off scenarios in the rotation. Programs
 * declare no messages or files that one-off faults could target.
 */
const FOR_PROGRAMS = [
  strategies.lateMessages,
  null,
  strategies.restarts,
  null,
  strategies.lateMessages,
  strategies.handover,
  strategies.lateMessages,
  strategies.catchUp,
  strategies.rivals,
  strategies.handover,
  strategies.lateMessages,
  null,
  strategies.lateMessages,
];
/**
 * The rotation for a single server, which tests durability, recovery and load. Most other kinds of scenario need
 * several replicas.
 */
const FOR_ONE_SERVER = [
  [strategies.unsyncedWrites, strategies.restarts, strategies.unsyncedWrites, strategies.recovery],
  [strategies.unsyncedWrites, strategies.restarts, strategies.unsyncedWrites, strategies.reordering],
].flat();

/** The kinds of scenario that are inserted between those of the rotation. */
const INSERTED = [strategies.readOnlyPhases, strategies.contendedKey, strategies.compound, strategies.idlePeriods];
/** The last of this many scenarios is an inserted one. */
const INSERTION_PERIOD = 6;

/** Maps the index of a scenario to an inserted kind of scenario, or to a turn of the rotation. */
export function withInsertions(index: number, protocol: ProtocolDefinition): strategies.Strategy | number {
  const supported = INSERTED.filter(({ disturbsNetwork }) => !disturbsNetwork || survives(protocol, 'network'));
  return inserted(index, INSERTION_PERIOD, supported);
}

const UNEQUAL = [strategies.unequalFailover, strategies.unequalChurn];
/** The period shares no factor with the other periods, so every kind of scenario still gets its turns. */
const UNEQUAL_PERIOD = 11;

/** Returns the kind of scenario that replaces a turn, or null if the turn is not replaced. */
export function withUnequalReplicas(index: number): strategies.Strategy | null {
  const isReplaced = (index + 1) % UNEQUAL_PERIOD === 0;
  return isReplaced ? UNEQUAL[Math.floor(index / UNEQUAL_PERIOD) % UNEQUAL.length]! : null;
}

/** Gives the last turn of each period to the next of some kinds of scenario, and renumbers the other turns. */
export function inserted(
  index: number,
  period: number,
  kinds: readonly strategies.Strategy[],
): strategies.Strategy | number {
  const earlier = Math.floor(index / period);
  return (index + 1) % period === 0 ? kinds[earlier % kinds.length]! : index - earlier;
}

/**
 * Whether a turn tests changes to files instead of following the rotation. The periods share no factor with the length
 * of a rotation, so every other kind of scenario still gets its turns.
 */
export function isTurnOfFiles(
  index: number,
  protocol: ProtocolDefinition,
  { writes, programs }: Profile,
  isAlone: boolean,
) {
  // For these programs, `turnForPrograms` decides.
  if (programs !== undefined) return false;
  const hasFiles = capabilitiesOf(protocol).files !== 'never';
  return hasFiles && [...writes.frequent, ...writes.rare].includes('files') && index % (isAlone ? 3 : 7) === 2;
}

export function rotatedForOneServer(index: number): strategies.Strategy {
  return FOR_ONE_SERVER[index % FOR_ONE_SERVER.length]!;
}

/** Returns the kind of scenario for a turn of the rotation, or null for one-off faults. */
export function rotated(
  index: number,
  draws: Draws,
  protocol: ProtocolDefinition,
  profile: Profile,
): strategies.Strategy | null {
  const turn = index % ROTATION.length;
  const clients = protocol.workloads.length > 0;
  const supports = {
    clients,
    leadership: clients && profile.hasLeader,
    operator: protocol.cooperates.some((verb) => protocol.survives.includes(verb)),
  };
  const planned = ROTATION[turn] ?? insteadOfOneOff(Math.floor(turn / TURNS_PER_ROUND), protocol);
  const isSupported = planned?.needs === undefined || supports[planned.needs];
  const strategy = isSupported ? planned : draws.pick(clients ? SUBSTITUTES : SUBSTITUTES_WITHOUT_CLIENTS);
  return strategy?.disturbsNetwork && !survives(protocol, 'network') ? strategies.cascade : strategy;
}

function insteadOfOneOff(round: number, protocol: ProtocolDefinition): strategies.Strategy | null {
  if (capabilitiesOf(protocol).runsExecutables) return FOR_PROGRAMS[round] ?? null;
  // For Byzantine protocols, half of the one-off scenarios are replaced by lossy ones, because honest nodes outvote a
  // lie unless some of their messages are lost.
  return isAsynchronousByzantine(protocol) && round % 2 === 0 ? strategies.lossy : null;
}
