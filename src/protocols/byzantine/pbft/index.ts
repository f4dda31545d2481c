import { exactlyOnce } from '../../../core/checkers/exactly-once.ts';
import { linearizable } from '../../../core/checkers/linearizable.ts';
import { progress } from '../../../core/checkers/liveness/progress.ts';
import type { Request } from '../../../core/models/client.ts';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import { crashRecovery } from '../../../core/protocol/crash-recovery.ts';
import type { Surroundings } from '../../../core/protocol/definition.ts';
import { ReplicatedMachine } from '../../../core/protocol/replicated-machine.ts';
import type { Message } from '../../../core/sim/message.ts';
import { pbftBugs } from './bugs.ts';
import { liarsAmong } from './certificates.ts';
import { pbftLies } from './lies.ts';
import type { PbftMessage } from './messages.ts';
import { type PbftOptions, pbftOptions, pbftTiming } from './options.ts';
import { pbftPicture } from './picture.ts';
import { checkpointsAgree } from './properties/checkpoints-agree.ts';
import { committedIsPrepared } from './properties/committed-is-prepared.ts';
import { committedKeepsItsNumber } from './properties/committed-keeps-its-number.ts';
import { oneOrderPrepared } from './properties/one-order-prepared.ts';
import { sameOrder } from './properties/same-order.ts';
import { validCertificates } from './properties/valid-certificates.ts';
import { Replica } from './replica.ts';

function warningsFor(_options: Readonly<Record<string, unknown>>, { nodes }: Surroundings): readonly string[] {
  if (nodes === null || nodes % 3 === 1) return [];
  return [`${nodes} replicas tolerate no more Byzantine faults than ${3 * liarsAmong(nodes) + 1} replicas`];
}

function optionNotes(options: Readonly<Record<string, unknown>>, { latency }: Surroundings): readonly string[] {
  const { viewChangeTimeout } = options as Pick<PbftOptions, 'viewChangeTimeout'>;
  if (viewChangeTimeout >= 4 * latency.minUs) return [];
  return [
    "'viewChangeTimeout' is below four message delays, so views will keep changing until the timeout has grown enough",
  ];
}

export const pbft = defineBuiltInProtocol<PbftMessage | Request, 'Patience' | 'Progress'>({
  name: 'pbft',
  about: 'State machine replication that tolerates f Byzantine replicas out of 3f + 1.',
  source: 'Castro & Liskov, "Practical Byzantine Fault Tolerance", 1999',
  node: Replica,
  nodes: 4,
  heldRoles: ['backup', 'primary'],
  leaderRole: 'primary',
  options: pbftOptions,
  timing: pbftTiming,
  warnings: warningsFor,
  optionNotes,
  receives: {
    PrePrepare: true,
    Prepare: true,
    Commit: true,
    Forward: true,
    Checkpoint: true,
    ViewChange: true,
    NewView: true,
    Progress: true,
    Executed: true,
    State: true,
    Request: true,
  },
  timers: { Patience: true, Progress: true },
  period: ({ progress }) => progress as number,
  idleMessages: ({ progress: every }, nodes) => (nodes * (nodes - 1) * 1_000_000) / (every as number),
  isHeartbeat: ({ type }: Message) => type === 'Progress',
  marks: {
    ...ReplicatedMachine.marks,
    'equivocation-seen': 'a replica received conflicting pre-prepares for one sequence number',
    'forgery-refused': 'a replica rejected a certificate, new view or state that lacked valid signatures',
    'state-transferred':
      'a replica installed a stable checkpoint because the requests that it had missed were already discarded',
  },
  disk: ['view', 'accepted', 'prepared', 'executed', 'checkpoint', 'opening'],
  replicatedLog: 'executed',
  acceptedMap: 'accepted',
  nodeFields: ['by', 'client'],
  properties: [
    oneOrderPrepared,
    committedIsPrepared,
    committedKeepsItsNumber,
    sameOrder,
    checkpointsAgree,
    validCertificates,
    linearizable,
    exactlyOnce,
  ],
  liveness: [progress],
  lies: pbftLies,
  tolerates: liarsAmong,
  progressDespite: () => ['minority-down', 'link-cut', 'one-way-cut', 'slow-network'],
  replyQuorum: (servers) => liarsAmong(servers) + 1,
  survives: [...crashRecovery, 'byzantine'],
  picture: pbftPicture,
  bugs: pbftBugs,
  workloads: ['register', 'kv', 'counter', 'log', 'lock', 'bank', 'txn'],
});
