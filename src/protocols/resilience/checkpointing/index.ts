import { asSeconds } from '../../../core/base/text/written-durations.ts';
import { linearizable } from '../../../core/checkers/linearizable.ts';
import { progress } from '../../../core/checkers/liveness/progress.ts';
import type { Request } from '../../../core/models/client.ts';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import { crashRecovery } from '../../../core/protocol/crash-recovery.ts';
import type { Surroundings } from '../../../core/protocol/definition.ts';
import { checkpointingBugs } from './bugs.ts';
import type { CheckpointingMessage } from './messages.ts';
import { checkpointingMetrics } from './metrics.ts';
import { type CheckpointingOptions, checkpointingOptions, checkpointingTiming } from './options.ts';
import { paymentsWorkload } from './payments.ts';
import { checkpointingPicture } from './picture.ts';
import { consistentCut } from './properties/consistent-cut.ts';
import { moneyConserved } from './properties/money-conserved.ts';
import { outputOnce } from './properties/output-once.ts';
import { paymentsArrive } from './properties/payments-arrive.ts';
import { RecoveringProcess } from './recovery.ts';

/** With uncoordinated checkpoints, any work can be rolled back, so the protocol gives clients no guarantees. */
function promisesOf({ method }: Readonly<Record<string, unknown>>): readonly string[] {
  const always = [consistentCut.name, moneyConserved.name];
  return method === 'uncoordinated' ? always : [...always, outputOnce.name, linearizable.name];
}

/**
 * Each checkpoint costs four messages per ordered pair of processes: a Marker message, a Saved message and an
 * acknowledgement of each.
 */
function idleMessagesOf(options: Readonly<Record<string, unknown>>, nodes: number): number {
  const { method, interval, save } = options as CheckpointingOptions;
  return method === 'coordinated' ? (4 * nodes * (nodes - 1) * 1_000_000) / (interval.mean + save.mean) : 0;
}

/** A request that arrives while a checkpoint is being saved waits for both that checkpoint and the following one. */
function responseDelayUs(options: Readonly<Record<string, unknown>>): number {
  const { method, interval, save } = options as CheckpointingOptions;
  return method === 'logging' ? save.mean : interval.mean + 2 * save.mean;
}

function warningsFor(options: Readonly<Record<string, unknown>>, { eventually }: Surroundings): readonly string[] {
  const { method, interval, save } = options as CheckpointingOptions;
  const answerUs = responseDelayUs(options);
  const delays = [
    [progress.name, answerUs, method === 'logging' ? 'while a process saves a checkpoint' : 'for the next checkpoint'],
    [paymentsArrive.name, save.mean, 'while a process saves a checkpoint'],
  ] as const;
  const tooLate = delays.flatMap(([name, delayUs, what]) => {
    const withinUs = eventually[name];
    if (withinUs === undefined || delayUs < withinUs) return [];
    const [delay, within] = [delayUs, withinUs].map((us) => asSeconds(Math.ceil(us / 1000) * 1000));
    const remedy = `{ ${name}: true, within: ${Math.ceil((11 * delayUs) / 10_000_000)}s, after: settle }`;
    return `'${name}' must hold within ${within}, but may have to wait ${delay} ${what}; raise the limit, for example with '${remedy}' in 'expect.eventually'`;
  });
  if (save.mean < interval.mean) return tooLate;
  return ["'save' is not less than 'interval', so processes spend more time checkpointing than working", ...tooLate];
}

export const checkpointing = defineBuiltInProtocol<
  CheckpointingMessage | Request,
  'Checkpoint' | 'Save' | 'Load' | 'Retry'
>({
  name: 'checkpointing',
  about: 'Processes exchange payments and take checkpoints. After a crash, they roll back without losing any money.',
  source:
    'Chandy & Lamport, "Distributed Snapshots: Determining Global States of Distributed Systems", 1985; Elnozahy, Alvisi, Wang & Johnson, "A Survey of Rollback-Recovery Protocols in Message-Passing Systems", 2002',
  node: RecoveringProcess,
  nodes: 3,
  heldRoles: ['running', 'saving', 'recovering'],
  options: checkpointingOptions,
  timing: checkpointingTiming,
  warnings: warningsFor,
  receives: {
    Payment: true,
    Marker: true,
    Saved: true,
    Confirm: true,
    Recover: true,
    Stopped: true,
    Restore: true,
    Restored: true,
    Request: true,
  },
  timers: { Checkpoint: true, Save: true, Load: true, Retry: true },
  period: (options) => (options as CheckpointingOptions).interval.min,
  marks: {
    'payment-under-way': 'a checkpoint recorded a payment that was in flight',
    'unfinished-checkpoint-dropped':
      'a process discarded a checkpoint because other processes had not saved the corresponding checkpoint',
    domino: "a process rolled back past its latest checkpoint because of another process's rollback",
    'recovery-taken-over': 'a process abandoned the recovery that it was leading and joined a more recent recovery',
    'old-message-refused': 'a process rejected a message that was sent before the last rollback',
    'duplicate-suppressed': 'a retried payment was made only once',
  },
  disk: ['epoch', 'checkpoints', 'inputs'],
  idleMessages: idleMessagesOf,
  nodeFields: ['from', 'to'],
  properties: [consistentCut, moneyConserved, outputOnce, linearizable],
  promises: promisesOf,
  liveness: [progress, paymentsArrive],
  metrics: [checkpointingMetrics],
  // A rollback repeats the wait for a checkpoint.
  recoversWithinUs: (options) => 2 * responseDelayUs(options),
  waitsWithoutFaults: true,
  survives: crashRecovery,
  picture: checkpointingPicture,
  bugs: checkpointingBugs,
  workloads: [paymentsWorkload],
});
