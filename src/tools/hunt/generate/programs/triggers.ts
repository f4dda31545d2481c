// A fault that never takes effect wastes a seed. These rules fit generated faults to the programs that the probe saw.
import type { ProtocolDefinition } from '../../../../core/protocol/definition.ts';
import type { Document } from '../../../../core/scenario/index.ts';
import { faultOfEntry, isTolerated } from '../fault-entries.ts';
import { outageLength, type PatternContext } from '../pattern.ts';
import type { Profile } from '../profile.ts';

/** A plugin declares every role and every kind of storage that any of its programs might use. */
export function asObserved(protocol: ProtocolDefinition, { programs, writes, hasLeader }: Profile): ProtocolDefinition {
  if (programs === undefined) return protocol;
  const disk = protocol.disk.filter((name) => [...writes.frequent, ...writes.rare].includes(name));
  return { ...protocol, disk, ...(!hasLeader && { leaderRole: null, heldRoles: [] }) };
}

/** A program may promise to survive the end of its process, but not a power failure. It is then killed instead. */
export function withToleratedEnd(entry: Document, { protocol, profile }: PatternContext): Document {
  if (profile.programs === undefined || entry.crash === undefined || isTolerated(entry, protocol)) return entry;
  const { crash: target, torn: _torn, ...rest } = entry;
  return { kill: target, ...rest };
}

/** Cuts affect only the links between servers, and a single server has none. */
export function canTakeEffect(entry: Document, { programs }: Profile, servers: number): boolean {
  return programs === undefined || servers > 1 || !faultOfEntry(entry).cutsLinks;
}

/** If every server responds to clients, they may never ask the leader. Any server's request or response then counts. */
export function throughAnyServer(entry: Document, { profile, leader }: PatternContext): Document {
  const { from, to, ...when } = (entry.when ?? {}) as Document;
  const isAtLeader = (when.send === 'Reply' && from === leader) || (when.deliver === 'Request' && to === leader);
  if (!profile.allServe || !isAtLeader) return entry;
  const { verb } = faultOfEntry(entry);
  return { ...entry, when, ...(['sender', 'receiver'].includes(entry[verb] as string) && { [verb]: leader }) };
}

/** If every entry waits for an event that only a fault causes, such as an election, adds a crash, as in the probe. */
export function withFirstFault(entries: readonly Document[], context: PatternContext): readonly Document[] {
  const { draws, time, protocol, profile, leader, stoppable, from, until } = context;
  const routine: readonly unknown[] = [...profile.messages.frequent, ...profile.writes.frequent, 'Request', 'Reply'];
  const firesAnyway = (entry: Document) => {
    if (entry.when === undefined) return true;
    const { send, deliver, write, durable, unsynced } = entry.when as Document;
    return unsynced === undefined && routine.includes(send ?? deliver ?? write ?? durable);
  };
  if (entries.some(firesAnyway)) return entries;
  const between = [time.exactly(Math.min(from, until / 4)), time.exactly(until / 2)];
  const crash = { crash: leader ?? draws.pick(stoppable), for: outageLength(context), times: 1, between };
  const first = withToleratedEnd(crash, context);
  return isTolerated(first, protocol) ? [...entries, first] : entries;
}
