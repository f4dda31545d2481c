import { linearizable } from '../../../core/checkers/linearizable.ts';
import { progress } from '../../../core/checkers/liveness/progress.ts';
import type { Request } from '../../../core/models/client.ts';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import { crashRecovery } from '../../../core/protocol/crash-recovery.ts';
import type { Surroundings } from '../../../core/protocol/definition.ts';
import type { Reconfigure } from '../../../core/sim/membership.ts';
import { trustedAgain } from '../../detection/shared/suspicions.ts';
import { LostWrites } from './acknowledged-writes.ts';
import { hashRingBugs } from './bugs.ts';
import { Coordinator } from './coordinator.ts';
import type { RingMessage } from './messages.ts';
import { moves } from './metrics.ts';
import { type HashRingOptions, hashRingOptions, hashRingTiming } from './options.ts';
import { hashRingPicture } from './picture.ts';
import { distinctReplicas } from './properties/distinct-replicas.ts';
import { fullyReplicated } from './properties/fully-replicated.ts';
import { handoverOrder } from './properties/handover-order.ts';
import { heldByMajority } from './properties/held-by-majority.ts';
import { monotone } from './properties/monotone.ts';
import { oneOwner } from './properties/one-owner.ts';
import { Replica } from './replica.ts';

const properties = [distinctReplicas, oneOwner, handoverOrder, heldByMajority, monotone, linearizable];

function warningsFor(options: Readonly<Record<string, unknown>>, { nodes }: Surroundings): readonly string[] {
  const { placement, virtualNodes, replicas, ranges, pingInterval, deadAfter } = options as Omit<
    HashRingOptions,
    'model'
  >;
  const cases: readonly (readonly [boolean, string])[] = [
    [nodes !== null && replicas > nodes, "'replicas' exceeds the number of nodes, so every node stores every key"],
    [
      placement === 'ring' && nodes !== null && ranges < nodes * virtualNodes,
      "there are fewer 'ranges' than virtual nodes, so some virtual nodes get no keys. " +
        'More virtual nodes will not improve the balance',
    ],
    [
      deadAfter <= pingInterval,
      "'deadAfter' is not greater than 'pingInterval', so nodes will be declared dead between pings",
    ],
  ];
  return cases.flatMap(([applies, piece]) => (applies ? [piece] : []));
}

export const hashRing = defineBuiltInProtocol<
  RingMessage | Request | Reconfigure,
  'Report' | 'Retry' | 'Copied' | 'Check'
>({
  name: 'hash-ring',
  about: 'Consistent hashing partitions keys across nodes and rebalances them when nodes join, leave or crash.',
  source:
    'Karger et al., "Consistent Hashing and Random Trees", 1997; DeCandia et al., "Dynamo: Amazon\'s Highly Available Key-value Store", 2007',
  node: { replica: Replica, coordinator: Coordinator },
  roles: { replica: 5, coordinator: 1 },
  countedRole: 'replica',
  singleRoles: ['coordinator'],
  nodes: 6,
  heldRoles: ['member'],
  retractsSuspicions: true,
  options: hashRingOptions,
  timing: hashRingTiming,
  receives: {
    Ping: true,
    News: true,
    Ready: true,
    Noted: true,
    Fetch: true,
    Fetched: true,
    Copy: true,
    Store: true,
    Stored: true,
    Forward: true,
    Request: true,
    Reconfigure: true,
  },
  timers: { Report: true, Retry: true, Copied: true, Check: true },
  period: ({ pingInterval }) => pingInterval as number,
  idleMessages: ({ pingInterval }, nodes) => (nodes * 1_000_000) / (pingInterval as number),
  isHeartbeat: ({ type }) => type === 'Ping',
  marks: {
    ...trustedAgain,
    'range-dropped': 'a node deleted a range after the range had moved to other nodes',
  },
  disk: ['layout', 'held'],
  nodeFields: ['holders', 'from', 'members', 'present', 'client', 'suspected', 'node'],
  properties,
  promises: ({ placement }) =>
    properties.map(({ name }) => name).filter((name) => placement !== 'modulo' || name !== monotone.name),
  liveness: [progress, fullyReplicated],
  stopsWithoutReplica: ({ replicas }) => replicas === 1,
  losses: (world) => new LostWrites(world),
  metrics: [moves],
  warnings: warningsFor,
  picture: hashRingPicture,
  bugs: hashRingBugs,
  survives: [...crashRecovery, 'reconfigure'],
  cooperates: ['reconfigure'],
  workloads: ['register', 'kv'],
});
