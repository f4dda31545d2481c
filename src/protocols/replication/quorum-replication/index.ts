import { linearizable } from '../../../core/checkers/linearizable.ts';
import { progress } from '../../../core/checkers/liveness/progress.ts';
import type { Request } from '../../../core/models/client.ts';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import { crashRecovery } from '../../../core/protocol/crash-recovery.ts';
import type { Surroundings } from '../../../core/protocol/definition.ts';
import { LostWrites } from './acknowledged-writes.ts';
import { quorumBugs } from './bugs.ts';
import type { QuorumMessage } from './messages.ts';
import { type QuorumOptions, quorumOptions, quorumTiming } from './options.ts';
import { quorumPicture } from './picture.ts';
import { handedOver } from './properties/handed-over.ts';
import { heldByQuorum } from './properties/held-by-quorum.ts';
import { hintedHandoffRetry } from './properties/hinted-handoff-retry.ts';
import { oneClaimPerWrite } from './properties/one-claim-per-write.ts';
import { oneVersionPerWrite } from './properties/one-version-per-write.ts';
import { realTimeVersionOrder } from './properties/real-time-version-order.ts';
import { repaired } from './properties/repaired.ts';
import { repliesAreDurable } from './properties/replies-are-durable.ts';
import { uniqueOperationIds } from './properties/unique-operation-ids.ts';
import { versionsOnlyGrow } from './properties/versions-only-grow.ts';
import { Replica } from './replica.ts';

/**
 * Sloppy quorums need not overlap, so they guarantee only that acknowledged writes are stored. Otherwise, a register is
 * linearizable if read and write quorums overlap and reads write back their results.
 */
function promisesOf(options: Readonly<Record<string, unknown>>): readonly string[] {
  const { replicas, read, write, writeBack, sloppy } = options as QuorumOptions;
  const meets = !sloppy && read + write > replicas;
  const atomic = meets && writeBack ? [linearizable.name] : [];
  return [
    uniqueOperationIds.name,
    oneClaimPerWrite.name,
    ...(meets ? [realTimeVersionOrder.name] : []),
    ...(sloppy ? [hintedHandoffRetry.name] : [oneVersionPerWrite.name]),
    repliesAreDurable.name,
    versionsOnlyGrow.name,
    heldByQuorum.name,
    ...atomic,
  ];
}

/** If read and write quorums overlap, every read finds the newest version and can repair stale replicas. */
function promisedInTime(options: Readonly<Record<string, unknown>>): readonly string[] {
  const { replicas, read, write, writeBack, sloppy } = options as QuorumOptions;
  if (sloppy) return [progress.name, handedOver.name];
  return read + write > replicas && !writeBack ? [progress.name, repaired.name] : [progress.name];
}

function ineffectiveOptions(options: Readonly<Record<string, unknown>>, { nodes }: Surroundings): readonly string[] {
  const { replicas, sloppy } = options as QuorumOptions;
  if (!sloppy || nodes === null || nodes > replicas) return [];
  return ["'sloppy' has no effect if every node is a replica, because there are no fallback nodes"];
}

/** A sloppy quorum can use any node in place of a replica. */
function stopsWithoutReplica(options: Readonly<Record<string, unknown>>, nodes: number): boolean {
  const { replicas, read, write, sloppy } = options as QuorumOptions;
  return Math.max(read, write) >= (sloppy ? nodes : Math.min(replicas, nodes));
}

function warningsFor(options: Readonly<Record<string, unknown>>): readonly string[] {
  const { replicas, read, write } = options as QuorumOptions;
  const cases: readonly (readonly [boolean, string])[] = [
    [read + write <= replicas, "'read' + 'write' is not greater than 'replicas', so a read may miss the latest write"],
    [Math.max(read, write) > replicas, "'read' or 'write' exceeds 'replicas', so operations wait for all replicas"],
  ];
  return cases.flatMap(([applies, piece]) => (applies ? [piece] : []));
}

export const quorumReplication = defineBuiltInProtocol<QuorumMessage | Request, 'Patience' | 'HandOff'>({
  name: 'quorum-replication',
  about:
    'Leaderless registers: any node coordinates an operation by querying a read quorum and updating a write quorum.',
  source:
    'Attiya, Bar-Noy & Dolev, "Sharing Memory Robustly in Message-Passing Systems", 1995; Lynch & Shvartsman 1997; Gifford 1979; DeCandia et al., "Dynamo", 2007',
  node: Replica,
  nodes: 5,
  heldRoles: ['replica'],
  options: quorumOptions,
  timing: quorumTiming,
  receives: { Query: true, Held: true, Store: true, Stored: true, HandOff: true, HandedOff: true, Request: true },
  timers: { Patience: true, HandOff: true },
  marks: {
    'written-back': 'a read wrote its result back to a write quorum before returning it',
    repaired: 'a completed read sent a newer version to a stale replica',
    'write-finished': 'a node completed a write that a different coordinator had started',
    'outcome-unknown':
      'a node reported an unknown outcome for a write because its original coordinator had crashed or was unreachable',
    'stood-in': 'a fallback node stored a hint for an unresponsive replica',
    'handed-off': 'a replica received a hinted write from a fallback node',
  },
  disk: ['registers', 'claims', 'hints'],
  nodeFields: ['coordinator', 'inPlaceOf', 'replica'],
  properties: [
    uniqueOperationIds,
    oneClaimPerWrite,
    realTimeVersionOrder,
    oneVersionPerWrite,
    repliesAreDurable,
    versionsOnlyGrow,
    heldByQuorum,
    hintedHandoffRetry,
    linearizable,
  ],
  promises: promisesOf,
  liveness: [progress, handedOver, repaired],
  stopsWithoutReplica,
  promisesEventually: promisedInTime,
  warnings: warningsFor,
  ineffectiveOptions,
  losses: (world) => new LostWrites(world),
  survives: crashRecovery,
  picture: quorumPicture,
  bugs: quorumBugs,
  workloads: ['register'],
  unsupportedOperations: ['cas'],
});
