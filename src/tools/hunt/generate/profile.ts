import type { PersistentFault, ProtocolDefinition } from '../../../core/protocol/definition.ts';
import type { Microseconds } from '../../../core/sim/message.ts';
import type { ProgramProfile } from './programs/observations.ts';

/** The observed behaviour of a protocol, from which the timing and the triggers of generated faults are derived. */
export interface Profile {
  /** How long the protocol takes to react to a crash, such as its election timeout. */
  readonly timeoutUs: Microseconds;
  /** Set if the probe saw no reaction, so that `timeoutUs` is a default or an estimate from the protocol's timers. */
  readonly isAssumed?: boolean;
  /** The reaction for which the probe waited in vain, although the nodes' behaviour calls for it. */
  readonly missing?: 'start' | 'successor' | 'service' | 'suspicion' | 'recovery';
  /** The time from the start of a run to the first completed operation. */
  readonly startupUs: Microseconds;
  /** The median response time without faults. */
  readonly responseUs: Microseconds;
  /** The most syncs that a server made while it recovered from a crash. */
  readonly restartSyncs: number;
  /** Whether any server reported the leader role. */
  readonly hasLeader: boolean;
  /** The types of the messages between servers. */
  readonly messages: Occurrences;
  /**
   * The message types that are probably votes: rare types that a node received, but did not send, before it became
   * leader. The type that completed the election comes last.
   */
  readonly votes: readonly string[];
  /** The names of the cells, logs and maps that servers wrote. */
  readonly writes: Occurrences;
  /** Whether every replica appended to the replicated log while the cluster was healthy. */
  readonly replicatesToAll: boolean;
  /** Whether every replica completed operations for clients while the cluster was healthy. */
  readonly allServe: boolean;
  /** The faults during which clients continued to get responses. */
  readonly progressDespite: readonly PersistentFault[];
  /** Set if the nodes are programs with sockets or files. */
  readonly programs?: ProgramProfile;
  /** Set if the nodes are costly: the work of the cluster for each client operation. */
  readonly cost?: { readonly operationWork: number };
}

export interface Occurrences {
  /** Names that occurred while the cluster was healthy. */
  readonly frequent: readonly string[];
  /** Names that occurred only at startup or after a fault. */
  readonly rare: readonly string[];
}

/** The profile of a protocol that could not be observed. */
export const DEFAULT_PROFILE: Profile = {
  timeoutUs: 250_000,
  isAssumed: true,
  startupUs: 250_000,
  responseUs: 20_000,
  restartSyncs: 0,
  hasLeader: false,
  messages: { frequent: [], rare: [] },
  votes: [],
  writes: { frequent: [], rare: [] },
  replicatesToAll: false,
  allServe: false,
  progressDespite: [],
};

/** The smallest cluster size that tolerates a failure. */
export function probedNodes({ tolerates, nodes }: ProtocolDefinition): number {
  return tolerates === undefined ? 3 : nodes;
}

/** A protocol that replaces failed nodes instead of outvoting them must finish one repair before the next failure. */
export function repairsInTurn({ roles, tolerates }: ProtocolDefinition): boolean {
  return roles !== undefined || tolerates !== undefined;
}

/** Omits the messages and stored values that a trigger cannot name, because the definition does not list them. */
export function withDeclaredNames(profile: Profile, { receives, disk }: ProtocolDefinition): Profile {
  const types = Object.keys(receives);
  const among = ({ frequent, rare }: Occurrences, declared: readonly string[]): Occurrences => ({
    frequent: frequent.filter((name) => declared.includes(name)),
    rare: rare.filter((name) => declared.includes(name)),
  });
  return {
    ...profile,
    messages: among(profile.messages, types),
    votes: profile.votes.filter((type) => types.includes(type)),
    writes: among(profile.writes, disk),
  };
}
