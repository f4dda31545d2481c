import { linearizable } from '../../../core/checkers/linearizable.js';
import { progress } from '../../../core/checkers/liveness/progress.js';
import type { Request } from '../../../core/models/client.js';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.js';
import { crashRecovery } from '../../../core/protocol/crash-recovery.js';
import type { Surroundings } from '../../../core/protocol/definition.js';
import type { Reconfigure } from '../../../core/sim/membership.js';
import { trustedAgain } from '../../detection/shared/suspicions.js';
import { LostWrites } from './acknowledged-writes.js';
import { hashRingBugs } from './bugs.js';
import { Coordinator } from './coordinator.js';
import type { RingMessage } from './messages.js';
import { moves } from './metrics.js';
import { type HashRingOptions, hashRingOptions, hashRingTiming } from './options.js';
import { hashRingPicture } from './picture.js';
import { distinctReplicas } from './properties/distinct-replicas.js';
import { fullyReplicated } from './properties/fully-replicated.js';
import { handoverOrder } from './properties/handover-order.js';
import { heldByMajority } from './properties/held-by-majority.js';
import { monotone } from './properties/monotone.js';
import { oneOwner } from './properties/one-owner.js';
import { Replica } from './replica.js';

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
  losses: (world) => new LostWrites(world),
  metrics: [moves],
  warnings: warningsFor,
  picture: hashRingPicture,
  bugs: hashRingBugs,
  survives: [...crashRecovery, 'reconfigure'],
  cooperates: ['reconfigure'],
  workloads: ['register', 'kv'],
});
