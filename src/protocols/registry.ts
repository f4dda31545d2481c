import type { ProtocolDefinition } from '../core/protocol/definition.js';
import { byzantineGenerals } from './byzantine/byzantine-generals/index.js';
import { pbft } from './byzantine/pbft/index.js';
import { threePhaseCommit } from './commit/three-phase-commit/index.js';
import { twoPhaseCommit } from './commit/two-phase-commit/index.js';
import { multiPaxos } from './consensus/multi-paxos/index.js';
import { paxos } from './consensus/paxos/index.js';
import { raft } from './consensus/raft/index.js';
import { zab } from './consensus/zab/index.js';
import { diagnosis } from './detection/diagnosis/index.js';
import { heartbeat } from './detection/heartbeat/index.js';
import { phiAccrual } from './detection/phi-accrual/index.js';
import { swim } from './detection/swim/index.js';
import { chainReplication } from './replication/chain-replication/index.js';
import { hashRing } from './replication/hash-ring/index.js';
import { multiPrimary } from './replication/multi-primary/index.js';
import { primaryBackup } from './replication/primary-backup/index.js';
import { quorumReplication } from './replication/quorum-replication/index.js';
import { checkpointing } from './resilience/checkpointing/index.js';
import { loadBalancer } from './resilience/load-balancer/index.js';

/** The protocols that come with splitbrain, in the order of `splitbrain list protocols`. */
export const protocols: readonly ProtocolDefinition[] = [
  raft,
  paxos,
  multiPaxos,
  zab,
  twoPhaseCommit,
  threePhaseCommit,
  primaryBackup,
  chainReplication,
  quorumReplication,
  multiPrimary,
  hashRing,
  pbft,
  byzantineGenerals,
  diagnosis,
  checkpointing,
  heartbeat,
  phiAccrual,
  swim,
  loadBalancer,
];
