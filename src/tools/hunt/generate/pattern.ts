// The interface of a fault pattern, and the parts that several patterns share.
import type { ProtocolDefinition } from '../../../core/protocol/definition.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Draws } from '../../../core/sim/random/draws.ts';
import { isTolerated } from './fault-entries.ts';
import type { Occurrences, Profile } from './profile.ts';
import type { Timing } from './timing.ts';

export interface PatternContext {
  readonly draws: Draws;
  readonly time: Timing;
  readonly protocol: ProtocolDefinition;
  readonly profile: Profile;
  /** The servers that have the counted role. */
  readonly replicas: readonly string[];
  /** The servers of any role that are not tests. */
  readonly stoppable: readonly string[];
  /** The leader role, or null if no server reports it. */
  readonly leader: string | null;
  /** The interval in which faults start, in timeouts. */
  readonly from: number;
  readonly until: number;
}

/** Returns entries for `nemesis`, or for `faults` if they have an `at` field. */
export type Pattern = (context: PatternContext) => readonly Document[];

/** Makes a node unavailable for about as long as a failover takes. */
export function outage(context: PatternContext, target: string): Document {
  const fault = context.draws.weighted<Document>([
    [{ isolate: target }, 10],
    [{ crash: target, torn: true }, 5],
    [{ pause: target }, 2],
    [{ kill: target }, 1],
    [{ stop: target }, 1],
  ]);
  return { ...(isTolerated(fault, context.protocol) ? fault : { crash: target }), for: outageLength(context) };
}

export function outageLength({ draws, time }: PatternContext): string {
  return time.range(draws.logBetween(0.4, 1.2), draws.logBetween(1.2, 3.2));
}

export function quickRestart({ draws, time }: PatternContext, target: string): Document {
  return { crash: target, ...(draws.chance(0.5) && { torn: true }), for: time.range(0.002, draws.pick([0.02, 0.08])) };
}

/** If no election was observed, any message that is rare in a healthy cluster may be a vote. */
export function someVotes({ draws, profile: { votes, messages } }: PatternContext): readonly string[] {
  if (votes.length > 0)
    return votes.filter((_, index) => (index === votes.length - 1 ? draws.chance(0.85) : draws.chance(0.5)));
  return messages.rare.length === 0 ? [] : [draws.pick(messages.rare)];
}

/** The observed and the declared types of messages between servers. */
export function messageTypes(context: PatternContext): readonly string[] {
  const { frequent, rare } = context.profile.messages;
  return [...new Set([...frequent, ...rare, ...declaredMessages(context)])];
}

/** Requests of clients and operators are not messages between servers. */
export function declaredMessages({ protocol }: PatternContext): readonly string[] {
  return Object.keys(protocol.receives).filter((type) => !['Request', 'Reply', 'Reconfigure'].includes(type));
}

/**
 * Chooses a random name, and prefers names that the probe observed. A name that is only declared may never occur with
 * the current options.
 */
export function randomName(draws: Draws, { frequent, rare }: Occurrences, declared: readonly string[]) {
  const names = [...frequent, ...rare, ...rare, ...declared];
  if (names.length === 0) return null;
  const name = draws.pick(names);
  return { name, isRare: !frequent.includes(name) };
}

export function percent(draws: Draws, low: number, high: number): string {
  return `${Math.round(draws.logBetween(low, high))}%`;
}
