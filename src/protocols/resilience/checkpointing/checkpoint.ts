import type { NodeId } from '../../../core/sim/message.ts';
import type { Position } from './channels.ts';
import type { ChannelMessage } from './messages.ts';
import { initialWallet, type Wallet } from './payments.ts';

/** The state that a process needs in order to resume. */
export interface Checkpoint {
  readonly till: Wallet;
  readonly position: Position;
  /**
   * The messages that were in flight from each process when the checkpoint was taken. Only coordinated checkpoints
   * record these messages.
   */
  readonly underWay: readonly (readonly ChannelMessage[])[];
  /** The index of the last log entry that this checkpoint includes. */
  readonly logged: number;
}

/** Returns the initial state, which serves as checkpoint 0. */
export function startOf(processes: number): Checkpoint {
  const each = <Value>(value: Value) => Array.from({ length: processes }, () => value);
  const position: Position = { sent: each(0), received: each(0), unconfirmed: each([]) };
  return { till: initialWallet, position, underWay: each([]), logged: 0 };
}

/** The checkpoint metadata needed to compute a recovery line. */
export interface Outline {
  readonly number: number;
  /**
   * Per-peer message counts: how many messages this process has sent, how many of those the peer has acknowledged, and
   * how many this process has received.
   */
  readonly sent: readonly number[];
  readonly confirmed: readonly number[];
  readonly received: readonly number[];
}

export function outlineOf(number: number, { position }: Checkpoint): Outline {
  const { sent, received, unconfirmed } = position;
  return { number, sent, received, confirmed: sent.map((count, to) => count - unconfirmed[to]!.length) };
}

/**
 * Returns the latest consistent set of checkpoints, one per process. `outlines` lists each process's checkpoints,
 * oldest first.
 *
 * For coordinated checkpoints, this is the highest number that all processes have saved. Otherwise, a process rolls
 * back to its previous checkpoint if the current checkpoint records an orphan message, or an acknowledgement of a
 * message that was not received. Each rollback may force further rollbacks, which is known as the domino effect
 * (Randell 1975).
 */
export function recoveryLine(
  outlines: readonly (readonly Outline[])[],
  method: 'coordinated' | 'uncoordinated',
): readonly number[] {
  if (method === 'coordinated') {
    const [first, ...others] = outlines.map((own) => own.map(({ number }) => number)) as [number[], ...number[][]];
    const common = first.filter((number) => others.every((numbers) => numbers.includes(number)));
    return outlines.map(() => common.at(-1)!);
  }
  const line = outlines.map((own) => own.length - 1);
  const at = (process: number) => outlines[process]![line[process]!]!;
  for (;;) {
    const tooLate = line.findIndex((_, one) =>
      line.some(
        (_, other) =>
          at(one).received[other]! > at(other).sent[one]! || at(one).confirmed[other]! > at(other).received[one]!,
      ),
    );
    if (tooLate === -1) return line.map((_, process) => at(process).number);
    line[tooLate]! -= 1;
  }
}

/** An epoch number encodes the process that started the recovery, so concurrent recoveries get different epochs. */
export function nextEpoch(epoch: number, process: NodeId, processes: number): number {
  return (Math.floor(epoch / processes) + 1) * processes + process;
}

export function leaderOf(epoch: number, processes: readonly NodeId[]): NodeId {
  return processes[epoch % processes.length]!;
}
