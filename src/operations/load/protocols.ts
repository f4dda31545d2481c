import type { ProtocolDefinition } from '../../core/protocol/definition.ts';

/**
 * Loads each built-in protocol separately. Most scenarios need only one protocol, and loading all of them would
 * increase the startup time by a third.
 */
const loaders: Readonly<Record<string, () => Promise<ProtocolDefinition>>> = {
  raft: async () => (await import('../../protocols/consensus/raft/index.ts')).raft,
  paxos: async () => (await import('../../protocols/consensus/paxos/index.ts')).paxos,
  'multi-paxos': async () => (await import('../../protocols/consensus/multi-paxos/index.ts')).multiPaxos,
  zab: async () => (await import('../../protocols/consensus/zab/index.ts')).zab,
  'two-phase-commit': async () => (await import('../../protocols/commit/two-phase-commit/index.ts')).twoPhaseCommit,
  'three-phase-commit': async () =>
    (await import('../../protocols/commit/three-phase-commit/index.ts')).threePhaseCommit,
  'primary-backup': async () => (await import('../../protocols/replication/primary-backup/index.ts')).primaryBackup,
  'quorum-replication': async () =>
    (await import('../../protocols/replication/quorum-replication/index.ts')).quorumReplication,
  'multi-primary': async () => (await import('../../protocols/replication/multi-primary/index.ts')).multiPrimary,
  'hash-ring': async () => (await import('../../protocols/replication/hash-ring/index.ts')).hashRing,
  pbft: async () => (await import('../../protocols/byzantine/pbft/index.ts')).pbft,
  'chain-replication': async () =>
    (await import('../../protocols/replication/chain-replication/index.ts')).chainReplication,
  'byzantine-generals': async () =>
    (await import('../../protocols/byzantine/byzantine-generals/index.ts')).byzantineGenerals,
  diagnosis: async () => (await import('../../protocols/detection/diagnosis/index.ts')).diagnosis,
  checkpointing: async () => (await import('../../protocols/resilience/checkpointing/index.ts')).checkpointing,
  heartbeat: async () => (await import('../../protocols/detection/heartbeat/index.ts')).heartbeat,
  'phi-accrual': async () => (await import('../../protocols/detection/phi-accrual/index.ts')).phiAccrual,
  'load-balancer': async () => (await import('../../protocols/resilience/load-balancer/index.ts')).loadBalancer,
  swim: async () => (await import('../../protocols/detection/swim/index.ts')).swim,
};

/** The built-in protocols whose names occur as words in these strings. */
export function protocolsNamedIn(texts: readonly string[]): Promise<readonly ProtocolDefinition[]> {
  const words = new Set(texts.flatMap((text) => text.split(/[^a-z-]+/)));
  const named = Object.entries(loaders).filter(([name]) => words.has(name));
  return Promise.all(named.map(([, load]) => load()));
}

export async function allProtocols(): Promise<readonly ProtocolDefinition[]> {
  return (await import('../../protocols/registry.ts')).protocols;
}
