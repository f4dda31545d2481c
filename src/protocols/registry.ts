import type { ProtocolDefinition } from '../core/protocol/definition.ts';
import { byzantineGenerals } from './byzantine/byzantine-generals/index.ts';
import { pbft } from './byzantine/pbft/index.ts';
import { threePhaseCommit } from './commit/three-phase-commit/index.ts';
import { twoPhaseCommit } from './commit/two-phase-commit/index.ts';
import { multiPaxos } from './consensus/multi-paxos/index.ts';
import { paxos } from './consensus/paxos/index.ts';
import { raft } from './consensus/raft/index.ts';
import { zab } from './consensus/zab/index.ts';
import { diagnosis } from './detection/diagnosis/index.ts';
import { heartbeat } from './detection/heartbeat/index.ts';
import { phiAccrual } from './detection/phi-accrual/index.ts';
import { swim } from './detection/swim/index.ts';
import { chainReplication } from './replication/chain-replication/index.ts';
import { hashRing } from './replication/hash-ring/index.ts';
import { multiPrimary } from './replication/multi-primary/index.ts';
import { primaryBackup } from './replication/primary-backup/index.ts';
import { quorumReplication } from './replication/quorum-replication/index.ts';
import { checkpointing } from './resilience/checkpointing/index.ts';
import { loadBalancer } from './resilience/load-balancer/index.ts';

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
