import type { ProtocolDefinition } from '../../core/protocol/definition.js';

/**
 * Loads each built-in protocol separately. Most scenarios need only one protocol, and loading all of them would
 * increase the startup time by a third.
 */
const loaders: Readonly<Record<string, () => Promise<ProtocolDefinition>>> = {
  raft: async () => (await import('../../protocols/consensus/raft/index.js')).raft,
  paxos: async () => (await import('../../protocols/consensus/paxos/index.js')).paxos,
  'multi-paxos': async () => (await import('../../protocols/consensus/multi-paxos/index.js')).multiPaxos,
  zab: async () => (await import('../../protocols/consensus/zab/index.js')).zab,
  'two-phase-commit': async () => (await import('../../protocols/commit/two-phase-commit/index.js')).twoPhaseCommit,
  'three-phase-commit': async () =>
    (await import('../../protocols/commit/three-phase-commit/index.js')).threePhaseCommit,
  'primary-backup': async () => (await import('../../protocols/replication/primary-backup/index.js')).primaryBackup,
  'quorum-replication': async () =>
    (await import('../../protocols/replication/quorum-replication/index.js')).quorumReplication,
  'multi-primary': async () => (await import('../../protocols/replication/multi-primary/index.js')).multiPrimary,
  'hash-ring': async () => (await import('../../protocols/replication/hash-ring/index.js')).hashRing,
  pbft: async () => (await import('../../protocols/byzantine/pbft/index.js')).pbft,
  'chain-replication': async () =>
    (await import('../../protocols/replication/chain-replication/index.js')).chainReplication,
  'byzantine-generals': async () =>
    (await import('../../protocols/byzantine/byzantine-generals/index.js')).byzantineGenerals,
  diagnosis: async () => (await import('../../protocols/detection/diagnosis/index.js')).diagnosis,
  checkpointing: async () => (await import('../../protocols/resilience/checkpointing/index.js')).checkpointing,
  heartbeat: async () => (await import('../../protocols/detection/heartbeat/index.js')).heartbeat,
  'phi-accrual': async () => (await import('../../protocols/detection/phi-accrual/index.js')).phiAccrual,
  'load-balancer': async () => (await import('../../protocols/resilience/load-balancer/index.js')).loadBalancer,
  swim: async () => (await import('../../protocols/detection/swim/index.js')).swim,
};

/** The built-in protocols whose names occur as words in these strings. */
export function protocolsNamedIn(texts: readonly string[]): Promise<readonly ProtocolDefinition[]> {
  const words = new Set(texts.flatMap((text) => text.split(/[^a-z-]+/)));
  const named = Object.entries(loaders).filter(([name]) => words.has(name));
  return Promise.all(named.map(([, load]) => load()));
}

export async function allProtocols(): Promise<readonly ProtocolDefinition[]> {
  return (await import('../../protocols/registry.js')).protocols;
}
