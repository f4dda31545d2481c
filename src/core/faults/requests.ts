// A test that runs as a node starts and ends faults by reporting observations.
import type { NodeId } from '../sim/message.ts';
import type { Episode } from './episode.ts';
import type { FaultEntry, Target } from './fault.ts';

/** Starts a fault that lasts until a `FaultRecovery` ends it. */
export interface FaultRequest {
  readonly kind: 'test:fault';
  readonly verb: string;
  /** The names of the target nodes. If there are several groups, each group is one side of a partition. */
  readonly groups: readonly (readonly string[])[];
}

/** Ends each requested fault that has one of these verbs and targets one of these nodes. */
export interface FaultRecovery {
  readonly kind: 'test:recovery';
  readonly verbs: readonly string[];
  readonly nodes: readonly string[];
}

const PATH = 'the test';

export function requestedEntry({ verb, groups: names }: FaultRequest): FaultEntry {
  const groups = names.map((group) => group.map((name): Target => ({ kind: 'node', name })));
  const subject: FaultEntry['subject'] =
    groups.length > 1
      ? { kind: 'groups', groups: { kind: 'groups', groups } }
      : { kind: 'target', target: { kind: 'list', targets: groups[0]! } };
  return { path: PATH, verb, subject, modifiers: {}, timing: { kind: 'drawn' }, lasts: 'forever' };
}

export function isRequested({ entry }: Episode): boolean {
  return entry.path === PATH;
}

export function isRecovered(
  { entry, nodes }: Episode,
  recovery: FaultRecovery,
  nameOf: (node: NodeId) => string,
): boolean {
  if (entry.path !== PATH || !recovery.verbs.includes(entry.verb)) return false;
  return entry.subject.kind === 'groups' || nodes.some((node) => recovery.nodes.includes(nameOf(node)));
}
