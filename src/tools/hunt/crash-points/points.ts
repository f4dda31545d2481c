import { eventOf, isChangeOf } from '../../../core/faults/trigger-watch.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Microseconds } from '../../../core/sim/message.ts';
import { tearingPointOf } from '../../../programs/index.ts';
import type { Activity, FileOperation } from './activity.ts';
import type { FileNames } from './file-names.ts';

type Call = FileOperation['record']['op'];

/** The calls that give up data. */
export const DISCARDING: readonly Call[] = ['rename', 'remove', 'truncate'];

/** A file operation, with what a scenario needs to inject a fault there. */
export interface CrashPoint
  extends Pick<FileOperation, 'timeUs' | 'isStore' | 'error' | 'unsynced' | 'restartedUs' | 'isUnreached'> {
  readonly node: string;
  /** The position among the node's operations. */
  readonly index: number;
  readonly call: Call;
  /** A pattern for the file's path. */
  readonly file: string;
  /** The previous and the next call since the node's start. */
  readonly neighbours: readonly [Call | null, Call | null];
  readonly canTear: boolean;
  /** Whether there may be nothing to lose yet: no update is acknowledged or, without updates, under half the work is done. */
  readonly isEarly: boolean;
  /** Whether an update has succeeded since the node's last start, so that its recovery is over. */
  readonly isServing: boolean;
  /** The timing of a fault that directly follows the operation. */
  readonly after: Document;
  /** The timing of a disk fault whose first failing call is this operation. */
  readonly before: Document;
  /** When a client next got an acknowledgement. Without one, when the node's next operation came. */
  readonly answeredUs: Microseconds;
}

/** Lists the crash points of one node, in order. */
export function pointsOf(node: string, activity: Activity, names: FileNames): readonly CrashPoint[] {
  const operations = activity.operations.get(node) ?? [];
  const triggerOf = triggersFor(node, operations);
  const lastThatCanFail = new Map<FileOperation['error'], Document>();
  let answered = 0;
  return operations.map(({ record, written, ...operation }, index): CrashPoint => {
    const { timeUs, error } = operation;
    const next = operations[index + 1];
    const callOf = (other?: FileOperation) => (other?.restartedUs === operation.restartedUs ? other.record.op : null);
    const file = names.patternOf(record.path);
    const after = { when: triggerOf(index, file) };
    const before = lastThatCanFail.get(error) ?? { at: '0s' };
    lastThatCanFail.set(error, after);
    while ((activity.updates[answered]?.answeredUs ?? timeUs) < timeUs) answered += 1;
    return {
      ...operation,
      node,
      index,
      call: record.op,
      file,
      neighbours: [callOf(callBeside(operations, index, -1)), callOf(callBeside(operations, index, 1))],
      canTear: written !== null && tearingPointOf(written) !== null,
      isEarly: activity.updates.length > 0 ? answered === 0 : index < operations.length / 2,
      isServing: (activity.updates[answered - 1]?.invokedUs ?? 0) > (operation.restartedUs ?? 0),
      after,
      before,
      answeredUs: activity.updates[answered]?.answeredUs ?? (next ?? operation).reachedUs,
    };
  });
}

/** Stores do not count as neighbours, because they would multiply the kinds of all calls. */
function callBeside(operations: readonly FileOperation[], index: number, step: 1 | -1): FileOperation | undefined {
  let at = index + step;
  while (operations[at]?.isStore) at += step;
  return operations[at];
}

/** Returns a function that gives the trigger of an operation. It must be called for the operations in order. */
function triggersFor(node: string, operations: readonly FileOperation[]): (index: number, file: string) => Document {
  const counts = new Map<string, { examined: number; matches: number }>();
  return (index, subject) => {
    const event = eventOf(operations[index]!.record.op);
    const count = counts.getOrInsertComputed(`${event} ${subject}`, () => ({ examined: 0, matches: 0 }));
    const added = operations.slice(count.examined, index + 1);
    count.matches += added.filter(({ record }) => isChangeOf({ event, subject }, record)).length;
    count.examined = index + 1;
    return { [event]: subject, node, nth: count.matches };
  };
}
