import type { ProtocolDefinition } from '../../protocols/kit/definition.js';

/**
 * Loads each built-in protocol separately. Most scenarios need only one protocol, and loading all of them would
 * increase the startup time by a third.
 */
const loaders: Readonly<Record<string, () => Promise<ProtocolDefinition>>> = {
  raft: async () => (await import('../../protocols/raft/index.js')).raft,
  paxos: async () => (await import('../../protocols/paxos/index.js')).paxos,
  'multi-paxos': async () => (await import('../../protocols/multi-paxos/index.js')).multiPaxos,
  zab: async () => (await import('../../protocols/zab/index.js')).zab,
  'two-phase-commit': async () => (await import('../../protocols/two-phase-commit/index.js')).twoPhaseCommit,
  'three-phase-commit': async () => (await import('../../protocols/three-phase-commit/index.js')).threePhaseCommit,
  'primary-backup': async () => (await import('../../protocols/primary-backup/index.js')).primaryBackup,
  'quorum-replication': async () => (await import('../../protocols/quorum-replication/index.js')).quorumReplication,
  'multi-primary': async () => (await import('../../protocols/multi-primary/index.js')).multiPrimary,
  'hash-ring': async () => (await import('../../protocols/hash-ring/index.js')).hashRing,
  pbft: async () => (await import('../../protocols/pbft/index.js')).pbft,
  'chain-replication': async () => (await import('../../protocols/chain-replication/index.js')).chainReplication,
  'byzantine-generals': async () => (await import('../../protocols/byzantine-generals/index.js')).byzantineGenerals,
  diagnosis: async () => (await import('../../protocols/diagnosis/index.js')).diagnosis,
  checkpointing: async () => (await import('../../protocols/checkpointing/index.js')).checkpointing,
  heartbeat: async () => (await import('../../protocols/heartbeat/index.js')).heartbeat,
  'phi-accrual': async () => (await import('../../protocols/phi-accrual/index.js')).phiAccrual,
  'load-balancer': async () => (await import('../../protocols/load-balancer/index.js')).loadBalancer,
  swim: async () => (await import('../../protocols/swim/index.js')).swim,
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
