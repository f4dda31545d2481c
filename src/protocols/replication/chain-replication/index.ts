import { exactlyOnce } from '../../../core/checkers/exactly-once.ts';
import { linearizable } from '../../../core/checkers/linearizable.ts';
import { converged } from '../../../core/checkers/liveness/converged.ts';
import { progress } from '../../../core/checkers/liveness/progress.ts';
import { stateMachineSafety } from '../../../core/checkers/state-machine-safety.ts';
import type { Request } from '../../../core/models/client.ts';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import { crashRecovery } from '../../../core/protocol/crash-recovery.ts';
import type { Message } from '../../../core/sim/message.ts';
import { trustedAgain } from '../../detection/shared/suspicions.ts';
import { chainBugs } from './bugs.ts';
import { Master } from './master.ts';
import type { ChainMessage, Update } from './messages.ts';
import { type ChainOptions, chainOptions, chainTiming } from './options.ts';
import { chainPicture } from './picture.ts';
import { decidedByMajority } from './properties/decided-by-majority.ts';
import { heldByAll } from './properties/held-by-all.ts';
import { oneChain } from './properties/one-chain.ts';
import { readLeaseSafety } from './properties/read-lease-safety.ts';
import { updatePropagation } from './properties/update-propagation.ts';
import { ChainServer } from './server.ts';

/** Warns about settings that are valid but rarely intended. */
function warningsFor(options: Readonly<Record<string, unknown>>): readonly string[] {
  const { pingInterval, deadAfter } = options as Pick<ChainOptions, 'pingInterval' | 'deadAfter'>;
  if (pingInterval < deadAfter) return [];
  return ["'deadAfter' is not greater than 'pingInterval', so servers will be declared dead between pings"];
}

const HEARTBEATS: readonly string[] = ['Ping', 'Membership', 'Decided', 'Position'];

export const chainReplication = defineBuiltInProtocol<ChainMessage | Request, 'Report' | 'Check'>({
  name: 'chain-replication',
  about: 'Updates flow from the head of a chain to the tail, which replies; a master repairs the chain after failures.',
  source:
    'van Renesse & Schneider, "Chain Replication for Supporting High Throughput and Availability", 2004; for reads from any server: ' +
    'Terrace & Freedman, "Object Storage on CRAQ", 2009',
  node: { replica: ChainServer, master: Master },
  roles: { replica: 3, master: 1 },
  countedRole: 'replica',
  scalableRoles: ['master'],
  nodes: 4,
  heldRoles: ['spare', 'head', 'middle', 'tail'],
  standingRoles: (_options, replicas) => ['head', 'tail', 'middle'].slice(0, replicas),
  leaderRole: 'head',
  retractsSuspicions: true,
  options: chainOptions,
  timing: chainTiming,
  receives: {
    Update: true,
    Position: true,
    Ack: true,
    Forward: true,
    VersionQuery: true,
    Version: true,
    Ping: true,
    Membership: true,
    Decided: true,
    Prepare: true,
    Prepared: true,
    Accept: true,
    Accepted: true,
    Request: true,
  },
  timers: { Report: true, Check: true },
  period: ({ pingInterval }) => pingInterval as number,
  idleMessages: ({ pingInterval }, nodes) => (3 * nodes * 1_000_000) / (pingInterval as number),
  isHeartbeat: (message: Message, type = message.type) =>
    HEARTBEATS.includes(type) || (type === 'Update' && (message as Update).entries.length === 0),
  marks: {
    ...trustedAgain,
    'server-removed': 'a master learned that an unresponsive server was removed from the chain',
    'chain-extended': 'a master learned that a server was added as the new tail',
    'nobody-left': 'no responsive server has the complete history, so the master left the chain unchanged',
    'history-passed-on': 'a server sent its successor the updates that the successor had missed',
    'history-truncated': 'a server that had been declared dead discarded updates that no other server has',
    'version-asked-for': 'a server asked the tail for the latest committed version',
    'duplicate-suppressed': 'a duplicated update was applied only once',
  },
  disk: ['configuration', 'history', 'promised', 'accepted', 'decided'],
  replicatedLog: 'history',
  viewOf: ({ configuration, chain }) =>
    Array.isArray(chain) ? { number: configuration as number, replicas: chain } : null,
  nodeFields: ['chain', 'client', 'node', 'suspected'],
  properties: [
    updatePropagation,
    heldByAll,
    oneChain,
    decidedByMajority,
    readLeaseSafety,
    stateMachineSafety,
    linearizable,
    exactlyOnce,
  ],
  liveness: [progress, converged],
  warnings: warningsFor,
  survives: crashRecovery,
  driftBound: () => 'clockBound',
  picture: chainPicture,
  bugs: chainBugs,
  workloads: ['register', 'kv', 'counter', 'log', 'lock', 'bank'],
});
